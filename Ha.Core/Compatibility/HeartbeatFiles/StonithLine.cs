using Ha.Core.Configuration.Documents;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>A <c>stonith</c> or <c>stonith_host</c> line of ha.cf.</summary>
/// <param name="From">The node that the device is attached to; null: every node reaches it.</param>
/// <param name="Plugin">Type of the device, as <c>stonith -L</c> lists it.</param>
/// <param name="File">File with its parameters; null: they are in the line.</param>
/// <param name="Parameters">Its parameters as the line has them; holds secrets. Empty with a file.</param>
public sealed record StonithLine(string? From, string Plugin, string? File, string Parameters);

/// <summary>
/// Makes fence devices of ha.cf's stonith lines, for version 1.0 of the cluster configuration: as haresources, they
/// count until there is a document. Every node makes the same ones from the same file.
/// </summary>
public static class StonithDevices
{
    /// <summary>
    /// The fence agent that stands for Debian's program <c>stonith</c> (package cluster-glue). No file has this name.
    /// </summary>
    public const string Agent = "fence_stonith";

    /// <summary>Parameter: type of the device, for example <c>external/ipmi</c>.</summary>
    public const string Plugin = "plugin";

    /// <summary>Parameter: a file with the device's parameters.</summary>
    public const string File = "file";

    /// <summary>
    /// Parameter: the device's parameters in the order of <c>stonith -t TYPE -n</c>. Its name says that it is secret.
    /// </summary>
    public const string Values = "secretValues";

    /// <summary>Adds the devices to a document; one without lines stays as it is.</summary>
    /// <param name="document">What haresources says.</param>
    /// <param name="lines">The lines, in the order of the file.</param>
    /// <param name="nodes">Nodes of ha.cf.</param>
    public static ConfigurationDocument AddTo(
        ConfigurationDocument document, ImmutableArray<StonithLine> lines, ImmutableArray<string> nodes)
    {
        ArgumentNullException.ThrowIfNull(document);
        return lines.IsDefaultOrEmpty ? document : document with
        {
            Fencing = new ConfiguredFencing
            {
                Devices = [.. lines.Select((line, place) => Device(line, place, nodes))],
            },
        };
    }

    private static ConfiguredDevice Device(StonithLine line, int place, ImmutableArray<string> nodes)
    {
        var parameters = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        parameters[Plugin] = line.Plugin;
        if (line.File is not null) parameters[File] = line.File;
        else if (line.Parameters.Length > 0) parameters[Values] = line.Parameters;
        return new ConfiguredDevice
        {
            Id = $"stonith-{place + 1}", Agent = Agent, Parameters = parameters.ToImmutable(),
            Plugs = Targets(line, nodes).ToImmutableSortedDictionary(
                node => node, node => node, StringComparer.Ordinal),
        };
    }

    // Most types are told the names of the hosts that they control. Where none is, the device itself is asked before it
    // is used. Nobody is fenced by what is attached to himself.
    private static List<string> Targets(StonithLine line, ImmutableArray<string> nodes)
    {
        var others = nodes.Where(node => node != line.From).ToList();
        var words = line.Parameters.Split([' ', '\t', ','], StringSplitOptions.RemoveEmptyEntries);
        var named = others.Where(node => words.Contains(node, StringComparer.OrdinalIgnoreCase)).ToList();
        return named.Count > 0 ? named : others;
    }
}
