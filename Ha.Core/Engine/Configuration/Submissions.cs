using Ha.Core.Compatibility.HeartbeatPeer;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Controller;
using static Ha.Core.Primitives.TimeText;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Changes the configuration. Any member accepts and validates a submission. The coordinator fetches it in chunks,
/// checks that it is based on the active version, and adopts it as the next one.
/// </summary>
internal sealed class Submissions(
    EngineStep step, NodeTable nodes, RunningConfiguration running, CommandTracker commands,
    ConfigurationReplication replication, DocumentExchange documents, ConfigurationConflicts conflicts,
    ConfigurationChanges changes)
{
    private const string ChangeInProgress = "another configuration change is in progress; retry when it has finished";

    public MonotonicTime NextDeadline => commands.Awaited?.Fetch.RetryAt ?? MonotonicTime.Never;

    public CommandRejection? Refuse(OperatorCommand command, ProposedConfiguration? proposed)
    {
        if (command.Kind is not (CommandKind.Configure or CommandKind.RollBack)) return null;
        if (changes.IsTrying) return new(RejectionCode.Busy, ChangeInProgress);
        if (command.Kind == CommandKind.RollBack) return RefuseRollBack(command);
        if (command.Document is not { } document)
            return new(RejectionCode.Malformed, "the command contains no configuration");
        if (command.ExpectedVersion is null)
            return new(RejectionCode.Malformed, "a configuration change requires the version that it is based on");
        if (replication.Given is not null
            && commands.All.Any(operation =>
                operation.Id == replication.Given.Operation && !CommandTracker.IsFinal(operation)))
            return new(RejectionCode.Busy, ChangeInProgress);
        proposed ??= ProposedConfiguration.Read(document, documents.Facts, replication.History.Current?.Document);
        if (proposed.Refusal is { } invalid) return invalid;
        if (RefuseVersion(command) is { } conflicting) return conflicting;
        if (RefuseContent(command, () => proposed.Reading.Active!) is { } unfollowed) return unfollowed;
        replication.Given = new SubmittedDocument("", VersionOf(command.ExpectedVersion), proposed.Hash, proposed.Text)
        {
            Proposed = proposed,
        };
        return null;
    }

    /// <summary>Why the cluster cannot change to a valid configuration; null if it can.</summary>
    public CommandRejection? RefuseContent(OperatorCommand command, Func<ActiveConfiguration> wanted) =>
        RefuseForHeartbeat(wanted) ?? RefuseArbiter(command, wanted);

    /// <summary>Runs on the coordinator.</summary>
    public void Begin(string id, OperatorCommand command)
    {
        if (command.Kind == CommandKind.RollBack) RollBack(id, command);
        else if (replication.Given?.Operation == id) Configure(id, command, replication.Given);
        else commands.End(id, CommandState.Failed, "the configuration was lost in transit; submit it again");
    }

    public void Fetch(Peer from, CommandMessage message)
    {
        if (commands.Awaited is not null)
        {
            commands.End(message.OperationId, CommandState.Failed, ChangeInProgress);
            return;
        }

        var wanted = new ConfigurationFetch(
            from.Name, VersionOf(message.Command.ExpectedVersion), message.DocumentHash ?? "", step.At);
        commands.Awaited = new AwaitedDocument(message, wanted);
        documents.SendRequest(wanted);
    }

    /// <summary>Requests a missing configuration again, or fails its command on timeout.</summary>
    public void Repeat()
    {
        if (commands.Awaited is not { } waiting || step.At < waiting.Fetch.RetryAt) return;
        if (nodes.IsCoordinator && step.At - waiting.Fetch.Progress <= ConfigurationReplication.FetchTimeout)
        {
            documents.SendRequest(waiting.Fetch);
            return;
        }

        commands.Awaited = null;
        commands.End(waiting.Message.OperationId, CommandState.Failed,
            $"the configuration did not arrive from {waiting.Fetch.Peer} within "
                + $"{Seconds(ConfigurationReplication.FetchTimeout)}; submit it again");
    }

    /// <returns>The command that can start now; null if none is waiting for this configuration.</returns>
    public CommandMessage? Take(DocumentRead read)
    {
        if (commands.Awaited is not { } awaited || awaited.Fetch.Reading != read.Number) return null;
        commands.Awaited = null;
        if (!nodes.IsCoordinator) return null;
        var (message, wanted) = awaited;
        replication.Given = new SubmittedDocument(message.OperationId, wanted.Version, wanted.Hash, read.Proposed.Text)
        {
            Proposed = read.Proposed,
        };
        return message;
    }

    public void Take(Peer from, ConfigurationChunk chunk)
    {
        if (commands.Awaited is not var (message, wanted) || !wanted.Awaits(from.Name, chunk)
            || documents.Take(wanted, chunk) is not { } text)
            return;
        var isRollback = message.Command.Kind == CommandKind.RollBack;
        documents.Read(wanted, text, heldBefore: isRollback, replication.History.Current?.Document, isRollback);
    }

    /// <summary>Ties the document that was just accepted to its command.</summary>
    /// <returns>The document's hash; null if the command has no document on this node.</returns>
    public string? Assign(string id, OperatorCommand command)
    {
        if (command.Kind is not (CommandKind.Configure or CommandKind.RollBack)
            || replication.Given is not { Operation: "" } given)
            return null;
        replication.Given = given with { Operation = id };
        return given.Hash;
    }

    private CommandRejection? RefuseRollBack(OperatorCommand command)
    {
        if (command.ToVersion is null || !ConfigurationVersion.TryParse(command.ToVersion, out var version))
            return new(RejectionCode.Malformed, "a rollback requires a version, for example 3.0");
        // During a conflict, a rollback to the active version selects that version for all members.
        if (version == running.Active.Version && conflicts.Current is null && replication.Borrowed is null)
            return new(RejectionCode.UnknownVersion, $"version {version} is already active");
        var kept = replication.History.Find(version);
        if (nodes.IsCoordinator && kept is null)
        {
            return new(RejectionCode.UnknownVersion,
                $"version {version} is not stored on {nodes.LocalName}, which has "
                + string.Join(", ", replication.History.Records.TakeLast(10).Select(record => record.Version))
                + "; run 'ha-agent config history' on another node, which may still have it");
        }

        if (command.ExpectedVersion is not null && RefuseVersion(command) is { } conflicting) return conflicting;
        if (kept is not null && RefuseContent(command, () => DocumentCompiler.Compile(kept.Document, nodes.Names))
            is { } unfollowed) return unfollowed;
        if (replication.Given is not null
            && commands.All.Any(
                operation => operation.Id == replication.Given.Operation && !CommandTracker.IsFinal(operation)))
                return null;
        // The coordinator may lack a version that was active during its absence.
        replication.Given = kept is null ? null : new SubmittedDocument(
            "", VersionOf(command.ExpectedVersion), kept.Hash, ConfigurationText.Write(kept.Document));
        return null;
    }

    // While members disagree, each of their versions is one that an operator may have seen.
    private CommandRejection? RefuseVersion(OperatorCommand command)
    {
        if (!ConfigurationVersion.TryParse(command.ExpectedVersion!, out var expected))
            return new(RejectionCode.Malformed, $"invalid version '{command.ExpectedVersion}'; use the form 3.0");
        var known = nodes.View is null || conflicts.Current is null
            ? [running.Active.Version] : replication.MemberOffers().Select(one => one.Offer.Version).ToImmutableArray();
        return known.Contains(expected) ? changes.RefuseSources(command)
            : new(RejectionCode.VersionConflict, "the cluster configuration has changed: the current version is "
                + $"{running.Active.Version}, not {expected}; review the differences and reapply your change");
    }

    private void Configure(string id, OperatorCommand command, SubmittedDocument document)
    {
        // Another one may have been adopted since it was submitted.
        if (RefuseVersion(command) is { } conflicting) commands.End(id, CommandState.Failed, conflicting.Detail);
        else Propose(id, document.Proposed!, command);
    }

    private void RollBack(string id, OperatorCommand command)
    {
        if (replication.Given is { Proposed: { } proposed } given && given.Operation == id)
        {
            if (changes.RefuseSources(command) is { } conflicting)
                commands.End(id, CommandState.Failed, conflicting.Detail);
            else Propose(id, proposed, command);
            return;
        }

        var version = VersionOf(command.ToVersion);
        var text = replication.Given?.Operation == id ? replication.Given.Text
            : replication.History.Find(version) is { } record ? ConfigurationText.Write(record.Document) : default;
        if (text.IsEmpty)
        {
            commands.End(id, CommandState.Failed,
                $"version {version} is not stored on {nodes.LocalName}");
            return;
        }

        if (commands.Awaited is not null)
        {
            commands.End(id, CommandState.Failed, ChangeInProgress);
            return;
        }

        // An earlier version may not be valid with the current ha.cf.
        var kept = new ConfigurationFetch(nodes.LocalName, version, "", step.At);
        var request = new CommandMessage(id, command, commands.All.First(operation => operation.Id == id).RequestedAt);
        commands.Awaited = new AwaitedDocument(request, kept);
        commands.Remember(CommandTracker.Describe(request, CommandState.Queued));
        documents.Read(kept, text, heldBefore: true, replication.History.Current?.Document, isRollback: true);
    }

    private void Propose(string id, ProposedConfiguration proposed, OperatorCommand command)
    {
        if (proposed.Refusal is { } invalid) commands.End(id, CommandState.Failed, invalid.Detail);
        else if (changes.IsTrying) commands.End(id, CommandState.Failed, ChangeInProgress);
        else if (RefuseArbiter(command, () => proposed.Reading.Active!) is { } risky)
            commands.End(id, CommandState.Failed, risky.Detail);
        else changes.Begin(id, proposed, command);
    }

    private static ConfigurationVersion VersionOf(string? text) =>
        text is not null && ConfigurationVersion.TryParse(text, out var version) ? version : ConfigurationVersion.None;

    // An absent node may hold the grant of the present arbiter, and be serving behind a partition.
    private CommandRejection? RefuseArbiter(OperatorCommand command, Func<ActiveConfiguration> wanted)
    {
        var present = running.Active.Safety;
        if (command.Force || !present.HasArbiter || command.DerivesFrom is { Length: > 1 }
            || nodes.Peers.FirstOrDefault(peer => !nodes.IsMember(peer)) is not { } absent) return null;
        var next = wanted().Safety;
        var isSame = next.HasArbiter && next.ArbiterAccess.WitnessKey == present.ArbiterAccess.WitnessKey
            && next.ArbiterEndpoints.Intersect(present.ArbiterEndpoints).Any();
        return isSame ? null : new(RejectionCode.NodeNotOnline, ChangeMessages.ChangeNeedsAllNodes(absent.Name).Text);
    }

    // If the nodes disagreed on the placement of a group, both would run it.
    private CommandRejection? RefuseForHeartbeat(Func<ActiveConfiguration> wanted)
    {
        if (nodes.Peers is not [{ Product: NodeProduct.Heartbeat, IsAlive: true } peer]) return null;
        if (FollowableConfiguration.FindObstacle(wanted()) is not { } obstacle) return null;
        return new(RejectionCode.InvalidConfiguration, $"{peer.Name} runs Heartbeat and cannot handle {obstacle}; "
            + "nothing was changed; submit the configuration when both nodes run HaAppliance");
    }
}
