using Ha.Agent.Node.Features;
using Ha.Agent.Node.Journal;
using Ha.Agent.Node.Logging;
using Ha.Core.Contracts;

namespace Ha.Agent.Node;

/// <summary>Writes each event to the journal and the logs, and fetches those that this node has missed.</summary>
internal sealed class JournalFeature : Feature
{
    private readonly AgentContext agent;
    private readonly MissedEvents missed;
    private readonly RoleLog roles;

    public JournalFeature(AgentContext agent)
    {
        this.agent = agent;
        Journal = new(new JournalOptions(Path.Combine(agent.Paths.StateDirectory, "journal")), agent.Reports.OfStorage);
        missed = new(Journal, agent.Node, OtherMembers, agent.Inputs.TryPost);
        roles = new(agent.Node, line => agent.Reports.Log(LogLevel.Notice, line));
    }

    public EventJournal Journal { get; }

    public override void Register(FeatureRoutes routes) => routes.OnMessage(PeerTopics.MissedEvents, missed.Receive);

    public override void Start() => missed.Start();

    public override void Observe(ClusterSnapshot snapshot) => roles.Observe(snapshot);

    public override void Observe(ClusterEvent happened)
    {
        // A just-fetched event is already in the journal, but the log and hooks get it only here.
        if (missed.IsNew(happened)) Journal.Append(happened);
        agent.Reports.Log(happened);
        roles.Observe(happened);
    }

    public override void Dispose()
    {
        missed.Dispose();
        Journal.Dispose();
    }

    private IEnumerable<string> OtherMembers() =>
        agent.Cluster?.View?.Members.Where(member => member != agent.Node) ?? [];
}
