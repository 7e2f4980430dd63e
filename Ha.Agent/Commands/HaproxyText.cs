using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Formats where each HAProxy runs and its files, then its local frontends, backends and servers.</summary>
internal static class HaproxyText
{
    private const int ShortHash = 8;

    public static string Of(HaproxyOverview overview, string node)
    {
        if (overview.Resources.IsEmpty) return "No resource of type builtin:haproxy is configured\n";
        var text = new StringBuilder();
        foreach (var resource in overview.Resources)
        {
            if (text.Length > 0) text.AppendLine();
            var live = overview.Live.FirstOrDefault(status => status.Resource == resource.Id);
            Head(text, resource);
            Here(text, live, node);
            if (live is not null)
            {
                foreach (var frontend in live.Frontends) Frontend(text, frontend);
                foreach (var backend in live.Backends) Backend(text, backend, resource);
            }

            foreach (var intent in Intents(resource).Where(other => !IsShown(other, live)))
                text.AppendLine($"  override for {intent.Backend}/{intent.Server}: {Wanted(intent)}");
        }

        return text.ToString();
    }

    private static void Head(StringBuilder text, ResourceSnapshot resource)
    {
        text.AppendLine($"HAProxy {resource.Id}");
        foreach (var on in resource.Nodes)
        {
            var known = on.Configuration;
            var hash = known is { Hash.Length: > 0 } ? known.Hash[..Math.Min(ShortHash, known.Hash.Length)] : "unknown";
            var verdict = known is null ? "" : known.Problem.Length > 0 ? $", invalid: {known.Problem}"
                : ", valid";
            text.AppendLine($"  {on.Node}  {ValueText.Of(on.State)}, configuration {hash}{verdict}");
        }

        if (resource.ConfigurationDrift is { } drift)
        {
            text.AppendLine($"  DRIFT: {drift}. A switchover between these nodes requires --force; "
                + "failover is not affected");
        }
    }

    private static void Here(StringBuilder text, HaproxyStatus? live, string node)
    {
        switch (live)
        {
            case null:
                text.AppendLine($"  no status available from {node}");
                break;
            case { IsRunning: false }:
                text.AppendLine($"  not running on {node}; run this command on a node where it is running");
                break;
            case { Problem: { } problem }:
                text.AppendLine($"  on {node}: {problem}");
                break;
            case { Process: { } process }:
                text.AppendLine($"  on {node}: version {process.Version}, up {ValueText.Duration(
                    TimeSpan.FromSeconds(process.UptimeSeconds))}, {process.Connections} connections, "
                    + $"{process.ConnectionRate} new/s, {process.IdlePercent} % idle");
                break;
            default:
                text.AppendLine($"  on {node}: running");
                break;
        }

        if (live?.Configuration.IsLoaded == false)
            text.AppendLine("  the configuration on disk has changed; reload HAProxy to apply it");
        foreach (var certificate in live?.Configuration.EndingCertificates ?? [])
        {
            text.AppendLine($"  certificate {certificate.Path} ({certificate.Name}) "
                + $"{CertificateEnds.Validity(certificate, live!.At)}: renew it");
        }

        foreach (var finding in live is null ? [] : HaproxyFindings.Of(live))
        {
            if (finding.Kind != ServiceFinding.CertificateExpiry)
                text.AppendLine($"  {finding.Sentence}: {finding.Remedy}");
        }
    }

    private static void Frontend(StringBuilder text, HaproxyFrontend frontend)
    {
        var traffic = frontend.Traffic;
        text.AppendLine($"  frontend {frontend.Name}  {frontend.Status}, {traffic.Sessions} sessions, "
            + $"{traffic.SessionRate} new/s, {traffic.SessionsTotal} total");
    }

    /// <summary>HAProxy's status text, unless it would mislead.</summary>
    public static string StateOf(HaproxyServer server) => server switch
    {
        { IsReplica: true } => "REPLICA",
        { Check.Result: HaproxyServerCheck.Unresolved } => "DOWN (no address)",
        _ => server.Status,
    };

    private static void Backend(StringBuilder text, HaproxyBackend backend, ResourceSnapshot resource)
    {
        text.AppendLine($"  backend {backend.Name}  {(backend.IsUp ? "UP" : "DOWN")}, "
            + $"{backend.ActiveServers} of {backend.Servers.Length} servers in use, {backend.Queued} queued");
        if (backend.Servers.IsEmpty) return;
        text.AppendLine($"    {"server",-20} {"state",-22} {"weight",6} {"sessions",9} {"total",8}  check");
        foreach (var server in backend.Servers)
        {
            var intent = Intents(resource)
                .FirstOrDefault(other => other.Backend == backend.Name && other.Server == server.Name);
            var traffic = server.Traffic;
            text.Append($"    {server.Name,-20} {StateOf(server),-22} {server.Weight,6} {traffic.Sessions,9} ");
            text.Append($"{traffic.SessionsTotal,8}  {server.Check?.Result ?? "none",-10}");
            text.AppendLine(intent is null ? "" : $" override: {Wanted(intent)}");
        }
    }

    private static IEnumerable<ServerIntent> Intents(ResourceSnapshot resource) => resource.ServerIntents ?? [];

    private static bool IsShown(ServerIntent intent, HaproxyStatus? live) => live is not null && live.Backends.Any(
        backend => backend.Name == intent.Backend && backend.Servers.Any(server => server.Name == intent.Server));

    private static string Wanted(ServerIntent intent)
    {
        var state = intent.State switch
        {
            HaproxyServerAdmin.Ready => "ready",
            HaproxyServerAdmin.Drain => "drain",
            HaproxyServerAdmin.Maintenance => "maint",
            null => null,
        };
        var weight = intent.Weight is { } value ? $"weight {value}{Until(intent.WeightUntil)}" : null;
        var what = string.Join(", ", new[] { state is null ? null : state + Until(intent.Until), weight }
            .Where(static one => one is not null));
        return $"{what}, by {intent.Actor} at {ValueText.LocalTime(intent.At)}"
            + (intent.Reason.Length > 0 ? $": {intent.Reason}" : "");
    }

    private static string Until(DateTimeOffset? end) => end is { } at ? $" until {ValueText.LocalTime(at)}" : "";
}
