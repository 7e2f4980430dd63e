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
    ContentChoice choice)
{
    private const string ChangeInProgress = "another configuration change is in progress; retry when it has finished";

    public MonotonicTime NextDeadline => commands.Awaited?.Fetch.RetryAt ?? MonotonicTime.Never;

    public CommandRejection? Refuse(OperatorCommand command, ProposedConfiguration? proposed)
    {
        if (command.Kind == CommandKind.RollBack) return RefuseRollBack(command);
        if (command.Kind != CommandKind.Configure) return null;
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
        if (RefuseForPeers(() => proposed.Reading.Active!) is { } unfollowed) return unfollowed;
        replication.Given = new SubmittedDocument("", VersionOf(command.ExpectedVersion), proposed.Hash, proposed.Text)
        {
            Proposed = proposed,
        };
        return null;
    }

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
        if (kept is not null && RefuseForPeers(() => DocumentCompiler.Compile(kept.Document, nodes.Names))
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
        return known.Contains(expected) ? RefuseSources(command)
            : new(RejectionCode.VersionConflict, "the cluster configuration has changed: the current version is "
                + $"{running.Active.Version}, not {expected}; review the differences and reapply your change");
    }

    // Any submitted version supersedes those that were imported from differing files.
    private CommandRejection? RefuseSources(OperatorCommand command)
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

    private bool IsRefused(ConfigurationOffer offer) => offer.Hash == replication.Refusal?.Hash;

    private List<ConfigurationOffer> KnownOffers() =>
        [.. replication.MemberOffers().Select(static one => one.Offer).Append(replication.Borrowed?.Offer)
            .OfType<ConfigurationOffer>()];

    private void Configure(string id, OperatorCommand command, SubmittedDocument document)
    {
        // Another one may have been adopted since it was submitted.
        if (RefuseVersion(command) is { } conflicting) commands.End(id, CommandState.Failed, conflicting.Detail);
        else AdoptNext(id, document.Proposed!, command);
    }

    private void RollBack(string id, OperatorCommand command)
    {
        if (replication.Given is { Proposed: { } proposed } given && given.Operation == id)
        {
            if (RefuseSources(command) is { } conflicting) commands.End(id, CommandState.Failed, conflicting.Detail);
            else AdoptNext(id, proposed, command);
            return;
        }

        var version = VersionOf(command.ToVersion);
        var text = replication.Given?.Operation == id ? replication.Given.Text
            : replication.History.Find(version) is { } record ? ConfigurationText.Write(record.Document) : default;
        if (text.IsEmpty)
        {
            commands.End(id, CommandState.Failed,
                $"version {version} is not stored on the coordinator, {nodes.LocalName}");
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

    // Newer than what any member has. A command that names no sources replaces all of that.
    private void AdoptNext(string id, ProposedConfiguration proposed, OperatorCommand command)
    {
        if (proposed.Refusal is { } invalid)
        {
            commands.End(id, CommandState.Failed, invalid.Detail);
            return;
        }

        var known = KnownOffers();
        var next = replication.History.Next(proposed.Reading.Document!, known.Max(static offer => offer.Version));
        if (command.DerivesFrom is { } sources && !conflicts.IsOfFiles)
            known.RemoveAll(offer => !sources.Contains(offer.Hash) && !IsRefused(offer));
        // A node that is absent may have an earlier version of either side of a conflict.
        var earlier = conflicts.Current is null ? [] : known.SelectMany(static offer => offer.Ancestors);
        replication.Adopt(next, proposed, new ConfigurationOrigin(command.Actor, step.Now.Wall, command.Reason),
            [.. known.Select(static offer => new ConfigurationAncestor(offer.Version, offer.Hash)).Union(earlier)]);
        if (command.DerivesFrom is { Length: > 1 }) choice.Hold(replication.OwnOffer);
    }

    private static ConfigurationVersion VersionOf(string? text) =>
        text is not null && ConfigurationVersion.TryParse(text, out var version) ? version : ConfigurationVersion.None;

    private CommandRejection? RefuseForPeers(Func<ActiveConfiguration> wanted) =>
        RefuseForHeartbeat(wanted) ?? ReleaseSupport.Reject(nodes.Peers, running.Active, wanted);

    // If the nodes disagreed on the placement of a group, both would run it.
    private CommandRejection? RefuseForHeartbeat(Func<ActiveConfiguration> wanted)
    {
        if (nodes.Peers is not [{ Product: NodeProduct.Heartbeat, IsAlive: true } peer]) return null;
        if (FollowableConfiguration.FindObstacle(wanted()) is not { } obstacle) return null;
        return new(RejectionCode.InvalidConfiguration, $"{peer.Name} runs Heartbeat and cannot handle {obstacle}; "
            + "nothing was changed; submit the configuration when both nodes run HaAppliance");
    }
}
