using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node.Loop;

/// <summary>The current configuration and snapshot, for a feature on its own thread. No member blocks.</summary>
internal sealed record NodeView(string Node, Func<ActiveConfiguration> Configuration, Func<ClusterSnapshot?> Cluster,
    Func<ClusterInput, bool> Post, Action<string> Warn)
{
    public void Report(EventKind kind, EventSeverity severity, string subject, Message message) =>
        Post(new ShellReported { Kind = kind, Severity = severity, Subject = subject, Message = message });
}
