using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.Node.Configuration;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Setup;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Setup;

/// <summary>Turns the command line of <c>setup</c> into a layout, with what is installed on this host.</summary>
/// <param name="notes">Receives what the operator should know about the result.</param>
internal sealed class RequestedLayout(AgentPaths paths, TextWriter notes)
{
    public static bool IsHaproxy(string service) => UnitName.Complete(service) == HaproxyParameters.DistributionUnit;

    /// <summary>Reads the values of <c>--address</c>, which have the syntax of haresources.</summary>
    public ImmutableArray<ConfiguredResource> Addresses(ImmutableArray<string> addresses)
    {
        if (addresses.FirstOrDefault(static text => text.Length == 0 || text.Any(char.IsWhiteSpace)) is { } bad)
            throw new SetupException($"--address '{bad}' is not an address; use the form 192.168.1.100/24");
        var words = addresses.Select(static text =>
            text.Split('/')[0].Contains(':', StringComparison.Ordinal) ? $"IPv6addr::{text}" : $"IPaddr2::{text}");
        var findings = new List<ConfigurationFinding>();
        var groups = HaResourcesParser.Parse("--address", $"node {string.Join(' ', words)}\n", ["node"],
            HostFactsReader.Read(paths.ConfigDirectory), findings);
        foreach (var finding in findings)
        {
            var message = $"--address {finding.Directive.Split("::", 2)[^1]}: {finding.Problem}; {finding.Advice}";
            if (finding.Severity == FindingSeverity.Error) throw new SetupException(message);
            notes.WriteLine(message);
        }

        return HaresourcesImport.Import(groups, [], AutoFailback.Off).Resources;
    }

    /// <exception cref="SetupException">An address is not valid, or a service is not installed.</exception>
    public ClusterLayout Of(SetupRequest request)
    {
        var addresses = request.IsRouted ? [.. request.Addresses.Select(RoutedAddress)] : Addresses(request.Addresses);
        var names = request.Services.Distinct(StringComparer.Ordinal).ToList();
        var haproxy = names.Exists(IsHaproxy) ? Haproxy(request) : null;
        var others = names.FindAll(name => haproxy is null || !IsHaproxy(name));
        // With other services the flags are about those.
        var isWarm = haproxy is not null && (others.Count > 0 || request.OnAllNodes != false);
        if (isWarm && HaproxySetup.Of(haproxy!).FindExclusiveBind(addresses.Select(ClusterLayout.AddressOf)) is { } why)
        {
            if (request.OnAllNodes == true) throw new SetupException(why);
            notes.WriteLine($"HAProxy will run on one node at a time, and a switchover drops its connections: {why}");
            isWarm = false;
        }

        return new ClusterLayout
        {
            Addresses = addresses,
            Lease = SetupTimers.Lease,
            Bgp = BgpSetup.Read(request),
            Cloud = request.CloudFile is { } file ? CloudSetup.Read(file) : null,
            WarmHaproxy = isWarm ? haproxy : null,
            Services = [.. names.Where(name => !isWarm || !IsHaproxy(name))
                .Select(name => haproxy is not null && IsHaproxy(name) ? haproxy : Service(name, request))],
            OnAllNodes = request.OnAllNodes == true,
            CheckPorts = request.CheckPort is { } port ? port == 0 ? [] : [port]
                : [.. others.Select(ServicePort.Find).OfType<int>().Distinct()],
        };
    }

    private static ConfiguredResource RoutedAddress(string text)
    {
        var parts = text.Split('/', 2);
        var prefix = parts[0].Contains(':', StringComparison.Ordinal) ? 128 : 32;
        return IPAddress.TryParse(parts[0], out var address) && (parts.Length == 1 || parts[1] == $"{prefix}")
            ? ClusterLayout.RoutedAddress(address, prefix)
            : throw new SetupException($"--address {text}: a routed address is a single one, such as 203.0.113.10/32");
    }

    // Null: only an operator's script in resource.d can run it.
    private ConfiguredResource? Haproxy(SetupRequest request)
    {
        var isInstalled = HostServices.HasSystemd ? HostServices.Exists(HaproxyParameters.DistributionUnit)
            : File.Exists(HaproxyParameters.DefaultBinary);
        var script = Path.Combine(paths.ConfigDirectory, "resource.d", "haproxy");
        if (File.Exists(script))
        {
            if (!isInstalled) return null;
            notes.WriteLine($"{script} is not used: the cluster controls HAProxy itself. To use the script, change the "
                + "resource's type to heartbeat:haproxy with `ha-agent config edit`.");
        }

        return isInstalled || request.Print
            ? ClusterLayout.Haproxy(HostServices.HasSystemd ? HaproxyParameters.DistributionUnit : null)
            : throw NotInstalled("haproxy");
    }

    // A script in resource.d was put there for the cluster. Otherwise systemd knows best how the service runs, unless
    // it has only generated the unit from an init script.
    private ConfiguredResource Service(string name, SetupRequest request)
    {
        if (name.Length == 0 || name[0] is '.' or '-' || name.Contains('/', StringComparison.Ordinal))
            throw new SetupException($"--service '{name}' is not the name of a systemd unit or an init script");
        var isUnit = !File.Exists($"/run/systemd/generator.late/{name}.service")
            && HostServices.Exists(UnitName.Complete(name));
        var isScript = File.Exists(Path.Combine(paths.ConfigDirectory, "resource.d", name))
            || (!isUnit && File.Exists(Path.Combine("/etc/init.d", name)));
        if (!isUnit && !isScript && !request.Print) throw NotInstalled(name);
        return new ConfiguredResource
        {
            Id = UnitName.IsService(name) ? name[..^UnitName.Service.Length] : name,
            Type = $"{(isScript ? "heartbeat" : "systemd")}:{name}",
        };
    }

    private static SetupException NotInstalled(string name) =>
        new($"--service {name}: no such service on this host; install it on all nodes first");
}
