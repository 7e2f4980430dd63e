using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The recent rollouts of the cluster, and the queue of changes submitted here. Thread-safe.</summary>
internal sealed class RecentRollouts
{
    /// <summary>The limit of unfinished changes that were submitted on one node.</summary>
    public const int MaxQueued = 32;

    /// <summary>The time after which a rollout without progress is given up.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private const int MaxEntries = 512;
    private const string ConfigurationPrefix = "config", TrialPrefix = "change-", CheckPrefix = "check-";

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<string, (Rollout Rollout, MonotonicTime At)> _entries = [];
    private readonly List<Submission> _queue = [];

    public long Ended { get; private set; }

    /// <summary>The unfinished changes that were submitted here.</summary>
    public ImmutableArray<Submission> Queue
    {
        get
        {
            lock (_lock) return [.. _queue];
        }
    }

    /// <summary>The id of the rollout of a configuration's generated files. Every node derives the same.</summary>
    public static string IdOf(string set, ConfigurationVersion version) =>
        $"{ConfigurationPrefix}-{version.Epoch}-{version.Update}-{BlobStore.HashOf(Encoding.UTF8.GetBytes(set))[..8]}";

    /// <summary>The configuration that an id names; null for a submitted change.</summary>
    public static ConfigurationVersion? ConfigurationOf(string id) =>
        id.Split('-') is [ConfigurationPrefix, var epoch, var update, _]
        && ConfigurationVersion.TryParse($"{epoch}.{update}", out var version) ? version : null;

    /// <summary>The id of the rollout that tries the services of a command. Every node derives the same.</summary>
    public static string IdOfTrial(string set, string command) =>
        TrialPrefix + BlobStore.HashOf(Encoding.UTF8.GetBytes($"{set}/{command}"))[..16];

    public static bool IsTrial(string id) => id.StartsWith(TrialPrefix, StringComparison.Ordinal);

    public static string IdOfCheck(string unique) => CheckPrefix + unique;

    public static bool IsCheck(string id) => id.StartsWith(CheckPrefix, StringComparison.Ordinal);

    /// <summary>Whether a member has queued the rollout, as opposed to the configuration causing it.</summary>
    public static bool IsSubmitted(string id) => ConfigurationOf(id) is null && !IsTrial(id);

    public static Rollout Queued(string id, string set) => new() { Id = id, Set = set, State = RolloutState.Running };

    /// <summary>The end of a rollout that a coordinator out of reach might still have committed.</summary>
    public static Rollout Interrupted(Rollout rollout, string node, string cause) => rollout with
    {
        State = rollout.Steps.Any(static step => step is { Action: RolloutAction.Apply, State: not StepState.Pending })
            ? RolloutState.RolledBack : RolloutState.Rejected,
        Steps = [],
        Errors = [new()
        {
            Node = node,
            Message = $"the rollout was interrupted: {cause}; check 'ha-agent files history' before you repeat it",
        }],
    };

    /// <summary>Queues a change of this node; false if the queue is full.</summary>
    public bool TrySubmit(Submission submission, MonotonicTime now)
    {
        lock (_lock)
        {
            if (_queue.Count >= MaxQueued) return false;
            _queue.Add(submission);
            Note(submission, now);
            return true;
        }
    }

    /// <summary>Records a member's change as queued, unless it is known.</summary>
    public void Note(Submission submission, MonotonicTime now)
    {
        lock (_lock) _entries.TryAdd(submission.Id, (Queued(submission.Id, submission.Set), now));
    }

    /// <summary>Records progress. The outcome of a submitted change is final; that of a configuration is not.</summary>
    public void Update(Rollout rollout, MonotonicTime now)
    {
        lock (_lock)
        {
            if (!IsTrial(rollout.Id) && Find(rollout.Id) is { State: not RolloutState.Running }
                && (rollout.State == RolloutState.Running || ConfigurationOf(rollout.Id) is null)) return;
            _entries[rollout.Id] = (rollout, now);
            if (rollout.State == RolloutState.Running) return;
            Ended++;
            _queue.RemoveAll(submission => submission.Id == rollout.Id);
            if (_entries.Count > MaxEntries)
                _entries.Remove(_entries.First(static entry => entry.Value.Rollout.State != RolloutState.Running).Key);
        }
    }

    public Rollout? Find(string id)
    {
        lock (_lock) return _entries.TryGetValue(id, out var entry) ? entry.Rollout : null;
    }

    /// <summary>The rollout of a configuration, or that of the next one if the coordinator skipped it.</summary>
    public Rollout Find(string set, ConfigurationVersion version) =>
        Where(rollout => rollout.Set == set && ConfigurationOf(rollout.Id) >= version)
            .MinBy(static rollout => ConfigurationOf(rollout.Id)) is { } found
            ? found with { Id = IdOf(set, version) } : Queued(IdOf(set, version), set);

    /// <summary>The matching rollouts, oldest first.</summary>
    public List<Rollout> Where(Func<Rollout, bool> matches)
    {
        lock (_lock) return [.. _entries.Values.Select(static entry => entry.Rollout).Where(matches)];
    }

    /// <summary>Drops unfinished rollouts of configurations: the next coordinator begins with the newest.</summary>
    public void DropUnfinishedConfigurations(RolloutContext context)
    {
        lock (_lock)
        {
            foreach (var rollout in Where(static rollout => rollout.State == RolloutState.Running))
            {
                if (ConfigurationOf(rollout.Id) is not null) _entries.Remove(rollout.Id);
                else if (IsTrial(rollout.Id))
                    Update(Interrupted(rollout, context.Node, "the membership has changed"), context.Now);
            }
        }
    }

    /// <summary>Ends the rollouts that have made no progress for too long.</summary>
    public void Expire(RolloutContext context)
    {
        lock (_lock)
        {
            foreach (var rollout in Where(static rollout => rollout.State == RolloutState.Running))
            {
                if (!context.IsDue(_entries[rollout.Id].At + Lifetime)) continue;
                Update(Interrupted(rollout, context.Node, "the cluster reported no progress"), context.Now);
            }
        }
    }
}
