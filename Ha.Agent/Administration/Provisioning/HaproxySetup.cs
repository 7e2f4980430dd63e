using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.Documents;
using Ha.Core.Model;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>The configuration of an HAProxy on this host, as far as <c>setup</c> depends on it.</summary>
/// <param name="Config">Its files and directories, separated by spaces.</param>
/// <param name="Environment">NAME=value entries that HAProxy gets.</param>
internal sealed record HaproxySetup(string Config, ImmutableArray<string> Environment)
{
    /// <summary>Whether a resource is an HAProxy: the built-in type, or the distribution's unit or script.</summary>
    public static bool IsHaproxy(ConfiguredResource resource) => resource.Type
        is HaproxyParameters.Type or "systemd:haproxy" or "systemd:haproxy.service" or "heartbeat:haproxy"
        or "lsb:haproxy";

    /// <summary>The configuration of a resource that <see cref="IsHaproxy"/> accepts.</summary>
    public static HaproxySetup Of(ConfiguredResource resource) =>
        Of(resource.Type.StartsWith("systemd:", StringComparison.Ordinal), resource.Parameters);

    /// <summary>The configuration that the unit names, or else the one in the parameters.</summary>
    /// <param name="isSystemdResource">Whether the resource is the distribution's unit itself.</param>
    public static HaproxySetup Of(bool isSystemdResource, ImmutableSortedDictionary<string, string> parameters)
    {
        var unit = isSystemdResource ? HaproxyParameters.DistributionUnit
            : parameters.GetValueOrDefault(HaproxyParameters.Unit);
        if (unit is null || HaproxyUnit.CommandOf(unit) is not { } command)
            return new(parameters.GetValueOrDefault(HaproxyParameters.Config, HaproxyParameters.DefaultConfig), []);
        var generated = GeneratedLayout.Beside(command.ConfigPaths.First());
        var paths = command.ConfigPaths
            .Where(path => path != generated.Directory || File.Exists(generated.ServicesFile));
        return new(string.Join(' ', paths), command.Environment);
    }

    /// <summary>Where the agent installs the files of services and certificates.</summary>
    public GeneratedLayout Generated => GeneratedLayout.Beside(HaproxyParameters.ConfigPaths(Config)[0]);

    /// <summary>Whether it has a section that accepts clients.</summary>
    public bool HasFrontend => Lines().Any(static words => words[0] is "frontend" or "listen");

    /// <summary>Why HAProxy starts only on the node that has a virtual IP, with the remedy; null if it starts on all.
    /// </summary>
    public string? FindExclusiveBind(IEnumerable<IPAddress> virtualIps) => Lines()
        .Where(static words => words is ["bind", _, ..] && !words.Contains("transparent", StringComparer.Ordinal))
        .SelectMany(static words => words[1].Split(',')).Select(BindAddress.Read)
        .FirstOrDefault(bind => bind is not null && virtualIps.Contains(bind.Address) && !MayBindNonLocal(bind.Address))
        is { } found
        ? $"{Config} binds to {found.Address}, so HAProxy cannot start on a node without that address; write "
            + $"`bind *:{found.Port}`, or add `transparent` to the line"
        : null;

    public IEnumerable<IPEndPoint> Binds() => BindProbe
        .Binds(HaproxyFiles.Lines(HaproxyFiles.Parsed(Config)), Environment).Select(static bind => bind.Place);

    /// <summary>Whether it still has the sample site of Red Hat's package, whose servers do not exist.</summary>
    public bool HasSample => Lines().Any(static words => words is ["server", "static", "127.0.0.1:4331", ..]);

    private static bool MayBindNonLocal(IPAddress address)
    {
        var family = address.AddressFamily == AddressFamily.InterNetworkV6 ? "ipv6" : "ipv4";
        var setting = $"/proc/sys/net/{family}/ip_nonlocal_bind";
        return File.Exists(setting) && File.ReadAllText(setting).Trim() == "1";
    }

    private IEnumerable<List<string>> Lines()
    {
        var language = new ConfigurationTokenizer(Environment);
        return HaproxyFiles.Lines(HaproxyFiles.Parsed(Config)).Select(language.Cut)
            .Where(words => words.Count > 0 && !language.Change(words));
    }
}
