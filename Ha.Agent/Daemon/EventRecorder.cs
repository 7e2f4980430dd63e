using Ha.Agent.Monitoring.Incidents;
using Ha.Agent.Node.Journal;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Resources.Hooks;
using Ha.Core.Contracts;

namespace Ha.Agent.Daemon;

/// <summary>Passes each event to the journal, the logs, the incidents, the hooks and the subscribers.</summary>
internal sealed class EventRecorder(EventJournal journal, MissedEvents missed, AgentReports reports, RoleLog roles,
    IncidentWatch incidents, EventHooks hooks, Publication publication)
{
    public void Record(ClusterEvent happened)
    {
        // A just-fetched event is already in the journal, but the log and hooks get it only here.
        if (missed.IsNew(happened)) journal.Append(happened);
        reports.Log(happened);
        roles.Observe(happened);
        incidents.Observe(happened);
        hooks.Offer(happened);
        publication.Announce();
    }
}
