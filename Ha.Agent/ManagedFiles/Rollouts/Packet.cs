using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// A side message about managed files (docs/internals/wire-format.md). The name of its one field determines its kind.
/// </summary>
[JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
internal union Packet(NoticesPacket, AckPacket, FetchPacket, PartsPacket, QueryPacket, AnswerPacket);

internal sealed record NoticesPacket(NoticeBatch Notices);

internal sealed record AckPacket(NoticeAck Ack);

internal sealed record FetchPacket(BlobRequest Fetch);

internal sealed record PartsPacket(ImmutableArray<BlobPart> Parts);

internal sealed record QueryPacket(DiskQuery Query);

internal sealed record AnswerPacket(DiskResponse Answer);

/// <summary>The sender's notices with numbers above <paramref name="After"/>, up to <paramref name="Last"/>.</summary>
internal sealed record NoticeBatch(string View, long After, long Last, bool IsComplete, ImmutableArray<Notice> Items);

/// <summary>The number of the last notice that was received without a gap.</summary>
internal sealed record NoticeAck(string View, long Last);

/// <summary>A part of a node's state. It replaces the previous notice about the same subject.</summary>
[JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
internal union Notice(NodeNotice, SetNotice, RolloutNotice);

internal sealed record NodeNotice(NodeStatus Node);

internal sealed record SetNotice(SetStatus Set);

internal sealed record RolloutNotice(Rollout Rollout);

/// <summary>A node's configuration, and the unfinished changes that were submitted on it.</summary>
/// <param name="ConfigurationHash">Empty without a configuration.</param>
internal sealed record NodeStatus(ConfigurationVersion? Configuration, ImmutableArray<Submission> Queue,
    string? ConfigurationHash, ImmutableArray<PlanState> Plans);

/// <summary>A submitted change; <paramref name="Change"/> is the blob of its <see cref="FileChange"/>.</summary>
internal sealed record Submission(string Id, string Set, string Change);

/// <param name="Head">The blob of the revision that the node has committed.</param>
/// <param name="IsSettled">Whether the node has nothing to install or undo.</param>
/// <param name="Drifted">The first paths that differ on disk.</param>
/// <param name="Problem">Why the node cannot install the committed version.</param>
/// <param name="Progress">Its response to the coordinator's order.</param>
/// <param name="Order">The order, if the node is the coordinator.</param>
internal sealed record SetStatus(string Name, string? Head, long Installed, bool IsSettled,
    ImmutableArray<string> Drifted, FileError? Problem, OrderProgress? Progress, RolloutOrder? Order);

/// <summary>Asks all members to validate a revision, and some to apply it. Withdrawing it ends the rollout.</summary>
/// <param name="Id">Unique, also when a rollout is repeated.</param>
/// <param name="Base">The committed revision from which it was derived.</param>
/// <param name="Revision">The blob of the proposed revision.</param>
/// <param name="Change">The blob of the <see cref="FileChange"/>.</param>
/// <param name="Appliers">The nodes whose turn to apply it has come.</param>
internal sealed record RolloutOrder(
    string Id, string? Base, string Revision, string Change, ImmutableArray<string> Appliers);

/// <summary>The last step of an order that a node has finished, and whether the node serves clients.</summary>
internal sealed record OrderProgress(
    string Order, RolloutAction Action, bool IsActive, ImmutableArray<FileError> Errors);

/// <summary>Asks for as many of these blobs as fit in one reply; the offset applies to the first.</summary>
internal sealed record BlobRequest(ImmutableArray<string> Hashes, int Offset);

/// <summary>A piece of a blob. Without data, the sender does not have the blob.</summary>
/// <param name="Unpacked">The blob's length, if the other fields refer to its Brotli-compressed form.</param>
internal sealed record BlobPart(string Hash, int Offset, int Length, byte[]? Data, int? Unpacked = null);

/// <summary>Asks a node to store files from its disk as blobs.</summary>
internal sealed record DiskQuery(
    string Id, FileSetDefinition Definition, ImmutableArray<string> Paths, bool WithLoaded);

/// <summary>The blob of the <see cref="Files.ImportResult"/>, or why there is none.</summary>
internal sealed record DiskResponse(string Id, string? Result, string? Error);
