using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Finds what a change of the user's own HAProxy files takes from clients.</summary>
internal sealed class FileReview(ServiceHost host)
{
    private const int MaxWarnings = 20;

    /// <param name="next">The configuration after the change, whose services may take over a port.</param>
    public IEnumerable<string> Of(FileChange change, ConfigurationDocument next) =>
        change.Edits.Any(static edit => edit.File?.Origin == FileOrigin.User)
            ? FileErrors.OrDefault(() => Find(change, next).Distinct().Take(MaxWarnings).ToList()) ?? [] : [];

    private static bool IsBound(HostPort port, UserConfiguration files, ConfigurationDocument next) =>
        files.FindBind(port) is not null || next.Services.SelectMany(ServiceListener.OnTcp)
            .Any(listener => listener.Covers(IsWildcard(port) ? port with { Host = listener.Address.Host } : port));

    private static bool IsWildcard(HostPort port) => port.Host is "0.0.0.0" or "::";

    private static HostPort FirstOf(BindAddress bind) => new($"{bind.Address}", bind.Port);

    private IEnumerable<string> Find(FileChange change, ConfigurationDocument next)
    {
        if (host.Haproxy(change.Set) is not { } haproxy || host.Committed(change.Set) is not { } content) yield break;
        var before = UserConfiguration.Read(haproxy, content.Files, host.Blobs);
        var after = UserConfiguration.Read(haproxy, FileEdits.Apply(content, change.Edits).Files, host.Blobs);
        if (after.MaxConnections is { } limit && limit < (before.MaxConnections ?? int.MaxValue))
        {
            yield return $"The global maxconn {limit} limits all sites of {change.Set} together to {limit} "
                + "connections, so one busy site can block the others. Without that line, HAProxy derives the limit "
                + "from the host.";
        }

        foreach (var bind in before.Binds.Where(bind => !IsBound(FirstOf(bind.Address), after, next)))
            yield return $"{FirstOf(bind.Address)}, which {bind.Path} binds, will no longer be served.";
    }
}
