using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Controller;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Takes an accepted change through its steps on the coordinator: the trial of its services, its adoption, and its
/// reversal if a virtual IP then fails (docs/internals/rollouts.md).
/// </summary>
internal sealed class ConfigurationChanges(EngineOptions options, EngineStep step, NodeTable nodes,
    RunningConfiguration running, CommandTracker commands, ConfigurationReplication replication,
    ConfigurationConflicts conflicts, ContentChoice choice)
{
    /// <summary>A node probes no more ports than this.</summary>
    private const int MaxClosingPorts = 512;

    private static readonly TimeSpan TrialLimit = TimeSpan.FromMinutes(9);

    private Trial? trial;
    private long lastTrial;

    public bool IsTrying => trial is not null;

    public MonotonicTime NextDeadline => trial?.Deadline ?? MonotonicTime.Never;

    public void Begin(string id, ProposedConfiguration proposed, OperatorCommand command)
    {
        // A merge has only acknowledged changes, which no failure may discard.
        if (!options.TriesConfigurations || conflicts.Current is not null
            || replication.History.Current?.Document is not { } active
            || (command.Files is null && !ServiceTopology.ServicesDiffer(active, proposed.Reading.Document!)))
        {
            Adopt(id, proposed, command);
            return;
        }

        trial = new(id, command, proposed, running.Active, step.At + TrialLimit);
        // As a queued command, it fails if another node becomes the coordinator.
        commands.Update(commands.Tried = id,
            operation => operation with { State = CommandState.Queued, ClosingPorts = PortsClosedBy(proposed) });
        step.Effects.Add(new TryConfiguration
        {
            Number = ++lastTrial, Command = command, Active = active, Proposed = WithNextVersion(proposed),
        });
    }

    public void Take(ConfigurationTried tried)
    {
        if (trial is not { } ended || tried.Number != lastTrial) return;
        if (tried.Rollout is { Errors: [var error, ..] } failed)
        {
            var place = error.Line is { } line ? $"[{error.Path}:{line}] " : "";
            var output = OperationText.Shorten($"{error.Node}: {place}{error.Message}");
            Fail(failed.State == RolloutState.Rejected
                ? ChangeMessages.ChangeRejected(output) : ChangeMessages.ChangeRolledBack(output), failed);
        }
        else if (!nodes.IsCoordinator || conflicts.Current is not null
            || !ReferenceEquals(running.Active, ended.Basis) || RefuseSources(ended.Command) is not null)
        {
            Fail(ChangeMessages.ChangeInterrupted());
        }
        else
        {
            commands.Update(ended.Id,
                operation => operation with { State = CommandState.Running, RolloutId = tried.Rollout?.Id });
            Adopt(ended.Id, ended.Proposed, ended.Command);
            End(isAdopted: true);
        }
    }

    // A submitter that has lost the coordinator reports a failure, which must stay true.
    public void BeginView()
    {
        if (IsTrying) Fail(ChangeMessages.ChangeInterrupted());
    }

    public void AdvanceTime()
    {
        if (step.At >= NextDeadline) Fail(ChangeMessages.ChangeTimedOut(TrialLimit));
    }

    /// <summary>Returns to the previous configuration if the last change has taken a service down.</summary>
    public bool UndoIfHarmful()
    {
        if (commands.Watch.TakeHarmful() is not var (id, command, previous)) return false;
        // A later change builds on the harmful one.
        if (IsTrying) Fail(ChangeMessages.ChangeInterrupted());
        Begin(id, previous, command with
        {
            Id = $"{command.Id}.undo", DerivesFrom = [replication.OwnOffer.Hash], Force = true, Files = null,
            Reason = ChangeMessages.ChangeUndoReason($"{running.Active.Version}").Text,
        });
        return true;
    }

    // Any submitted version supersedes those that were imported from differing files.
    public CommandRejection? RefuseSources(OperatorCommand command)
    {
        if (command.DerivesFrom is not { } hashes || conflicts.IsOfFiles || nodes.View is null) return null;
        var (own, offers) = (replication.OwnOffer, KnownOffers());
        if (conflicts.Current is not null)
        {
            // The new version follows this node's in the history, and so replaces it.
            return hashes.Length == 2 && hashes.Contains(own.Hash) && hashes.Contains(running.Active.Hash)
                && hashes.All(hash => offers.Exists(offer => offer.Hash == hash)) ? null
                : new(RejectionCode.VersionConflict, MergeMessages.MergeInProgress().Text);
        }

        // A coordinator that has just returned may still be fetching a newer version.
        return hashes is [var only] && only == own.Hash
            && !offers.Exists(offer => offer.Version > own.Version && !IsRefused(offer)) ? null
            : new(RejectionCode.VersionConflict, MergeMessages.MergeChangedMeanwhile().Text);
    }

    private ImmutableArray<ServiceEndpoint>? PortsClosedBy(ProposedConfiguration proposed)
    {
        ImmutableArray<ServiceEndpoint> closed = [.. PortsOf(running.Active)
            .ExceptBy(PortsOf(proposed.Reading.Active!).Select(KeyOf), KeyOf).Take(MaxClosingPorts)];
        return closed.IsEmpty ? null : closed;

        static IEnumerable<ServiceEndpoint> PortsOf(ActiveConfiguration configuration) =>
            configuration.Services.SelectMany(static service => service.TcpPorts());
        static (string, int) KeyOf(ServiceEndpoint port) => (port.Address, port.Port);
    }

    private bool IsRefused(ConfigurationOffer offer) => offer.Hash == replication.Refusal?.Hash;

    private List<ConfigurationOffer> KnownOffers() =>
        [.. replication.MemberOffers().Select(static one => one.Offer).Append(replication.Borrowed?.Offer)
            .OfType<ConfigurationOffer>()];

    // Newer than what any member has.
    private ConfigurationDocument WithNextVersion(ProposedConfiguration proposed) =>
        replication.History.Next(proposed.Reading.Document!, KnownOffers().Max(static offer => offer.Version));

    // A command that names no sources replaces what all members have.
    private void Adopt(string id, ProposedConfiguration proposed, OperatorCommand command)
    {
        var (known, next) = (KnownOffers(), WithNextVersion(proposed));
        if (command.DerivesFrom is { } sources && !conflicts.IsOfFiles)
            known.RemoveAll(offer => !sources.Contains(offer.Hash) && !IsRefused(offer));
        // A node that is absent may have an earlier version of either side of a conflict.
        var earlier = conflicts.Current is null ? [] : known.SelectMany(static offer => offer.Ancestors);
        var isChange = proposed.Hash != running.Active.Hash && !commands.Watch.IsUndoing(id);
        commands.Update(id, operation => operation with { Changed = isChange });
        if (command.EditId is null && conflicts.Current is null) commands.Watch.NoteBasis(id);
        // The edit of one service touches no existing resource, and is acknowledged before the cluster is idle.
        if (command is { Force: false, EditId: null } && conflicts.Current is null && running.Active.HasServices
            && replication.AsProposal() is { } previous) commands.Watch.Begin(id, command, previous, next.Version);
        replication.Adopt(next, proposed, new ConfigurationOrigin(command.Actor, step.Now.Wall, command.Reason),
            [.. known.Select(static offer => new ConfigurationAncestor(offer.Version, offer.Hash)).Union(earlier)]);
        if (command.DerivesFrom is { Length: > 1 }) choice.Hold(replication.OwnOffer);
    }

    private void Fail(Message cause, Rollout? rollout = null)
    {
        var id = trial!.Id;
        var isUndo = commands.Watch.IsUndoing(id);
        commands.Update(id, operation => operation with { Changed = isUndo, RolloutId = isUndo ? null : rollout?.Id });
        commands.End(id, CommandState.Failed,
            isUndo ? ChangeMessages.ChangeNotUndone($"{running.Active.Version}") : cause);
        End(isAdopted: false);
    }

    private void End(bool isAdopted)
    {
        (trial, commands.Tried) = (null, null);
        step.Effects.Add(new EndTrial(isAdopted));
    }

    private sealed record Trial(string Id, OperatorCommand Command, ProposedConfiguration Proposed,
        ActiveConfiguration Basis, MonotonicTime Deadline);
}
