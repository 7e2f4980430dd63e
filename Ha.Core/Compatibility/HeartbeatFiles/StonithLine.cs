namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>A <c>stonith</c> or <c>stonith_host</c> line of ha.cf.</summary>
/// <param name="From">The node that the device is attached to; null: every node reaches it.</param>
/// <param name="Plugin">Type of the device, as <c>stonith -L</c> lists it.</param>
/// <param name="File">File with its parameters; null: they are in the line.</param>
/// <param name="Parameters">The inline parameters, which contain secrets. Empty if a file is given.</param>
public sealed record StonithLine(string? From, string Plugin, string? File, string Parameters);

/// <summary>
/// Converts the stonith lines of ha.cf to fence devices for version 1.0 of the cluster configuration. Like haresources,
/// they apply until a configuration is stored. The result is the same on every node.
/// </summary>
public static class StonithDevices
{
    /// <summary>The pseudo-agent for Debian's <c>stonith</c> command (cluster-glue). No such file exists.</summary>
    public const string Agent = "fence_stonith";

    /// <summary>Parameter: type of the device, for example <c>external/ipmi</c>.</summary>
    public const string Plugin = "plugin";

    /// <summary>Parameter: a file with the device's parameters.</summary>
    public const string File = "file";

    /// <summary>
    /// Parameter: the device's values, ordered as by <c>stonith -t TYPE -n</c>. The name marks it as secret.
    /// </summary>
    public const string Values = "secretValues";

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

    // Most types list their hosts in the parameters; otherwise the device is queried before use. A device never fences
    // the node that it is attached to.
    private static List<string> Targets(StonithLine line, ImmutableArray<string> nodes)
    {
        var others = nodes.Where(node => node != line.From).ToList();
        var words = line.Parameters.Split([' ', '\t', ','], StringSplitOptions.RemoveEmptyEntries);
        var named = others.Where(node => words.Contains(node, StringComparer.OrdinalIgnoreCase)).ToList();
        return named.Count > 0 ? named : others;
    }
}
