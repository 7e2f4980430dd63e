using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The rollouts of a proposed configuration, one for each HAProxy.</summary>
internal sealed class ConfigurationTrial(TryConfiguration request)
{
    public TryConfiguration Request => request;

    public List<string> Sets { get; } = SetsOf(request.Active, request.Proposed);

    /// <summary>The rollouts that are committed or have failed, by set.</summary>
    public Dictionary<string, Rollout> Results { get; } = [];

    /// <summary>The engine's decision; null until it is made.</summary>
    public bool? IsAdopted { get; set; }

    /// <summary>When the success is reported even if a member lacks the configuration.</summary>
    public MonotonicTime? ReportAt { get; set; }

    /// <summary>An HAProxy that the change adds has no files yet, and gets them after the adoption.</summary>
    public static List<string> SetsOf(ConfigurationDocument active, ConfigurationDocument proposed) =>
        [.. new ServiceTopology(active).Haproxies.Intersect(new ServiceTopology(proposed).Haproxies)];

    public Rollout Queued(string set) =>
        RecentRollouts.Queued(RecentRollouts.IdOfTrial(set, request.Command.EditId ?? request.Command.Id), set);
}

/// <summary>Takes the engine's requests to try a configuration, and responds when the sets have a result.</summary>
internal sealed class ConfigurationTrials(RolloutContext context, NoticeBoard board)
{
    // The engine has one trial at a time, which bounds this queue.
    private readonly Inbox<ClusterEffect> _inbox = new();
    private bool _hasResponded;

    /// <summary>The trial that the engine has not ended; null if there is none.</summary>
    public ConfigurationTrial? Open { get; private set; }

    /// <summary>Takes <see cref="TryConfiguration"/> and <see cref="EndTrial"/>. Thread-safe.</summary>
    public void Receive(ClusterEffect effect) => _inbox.Add(effect);

    public void TakeRequests()
    {
        while (_inbox.TryTake(out var effect))
        {
            if (effect is EndTrial end) Open!.IsAdopted = end.IsAdopted;
            (Open, _hasResponded) = (effect is TryConfiguration request ? new(request) : null, false);
        }
    }

    public void Respond()
    {
        if (Open is not { } trial || _hasResponded) return;
        var failed = trial.Results.Values.FirstOrDefault(static rollout => !rollout.Errors.IsEmpty);
        // The failed operation names its rollout, which the submitter must then know.
        if (failed is null ? trial.Results.Count < trial.Sets.Count : !board.IsDelivered) return;
        _hasResponded = true;
        context.Effects.Post(new ConfigurationTried(
            trial.Request.Number, failed ?? trial.Results.Values.MaxBy(static rollout => rollout.Steps.Length)));
    }
}
