using Ha.Core.Protocol.Packets;

namespace Ha.Core.Compatibility.HeartbeatPeer;

internal enum ResourceMessageKind
{
    /// <summary><c>starting</c>: requests a report of the receiver's groups.</summary>
    Starting,

    /// <summary><c>resource</c>: reports the sender's groups.</summary>
    Holds,

    /// <summary><c>ask_resources</c>, <c>me</c>: the sender offers to release the groups.</summary>
    Offers,

    /// <summary><c>ask_resources</c>, <c>other</c>: the sender accepts the offer.</summary>
    Accepts,

    /// <summary>
    /// <c>ask_resources</c>, <c>done</c>: the old owner has stopped the groups, or the new one has started them.
    /// </summary>
    Done,

    /// <summary><c>hb_takeover</c>: the sender requests the groups.</summary>
    Demands,

    /// <summary><c>ip-request</c>: requests one group (<c>auto_failback legacy</c> only).</summary>
    Requests,

    /// <summary><c>ip-request-resp</c>: the sender does not run the group (<c>auto_failback legacy</c> only).</summary>
    Grants,
}

/// <summary>One of Heartbeat's messages about resources (docs/internals/wire-format.md).</summary>
/// <param name="Sets">Relative to the sender; in a handover, to the old owner.</param>
internal readonly record struct ResourceMessage(ResourceMessageKind Kind, HeldSets Sets)
{
    /// <summary>Whether <see cref="Sets"/> replaces the known state instead of adding to it.</summary>
    public bool IsFull { get; init; }

    /// <summary>Whether the sender will acquire no further groups by itself; null if not stated.</summary>
    public bool? IsStable { get; init; }

    /// <summary>The sender is shutting down; <c>shutdone</c> follows once it has released everything.</summary>
    public bool IsShutdown { get; init; }

    /// <summary>The sender has started the groups that the other node released.</summary>
    public bool IsTakenOver { get; init; }

    /// <summary>The sender releases the groups that it does not list to the other node.</summary>
    public bool IsStandby { get; init; }

    /// <summary>Set only when a group is requested or granted by name.</summary>
    public string Group { get; init; } = "";

    /// <summary>Whether it is for one node only.</summary>
    public bool IsAddressed => Kind == ResourceMessageKind.Grants;

    public ulong Sequence { get; init; }

    /// <summary>Reads a message; false when it is not about resources, or not one that Heartbeat would send.</summary>
    public static bool TryRead(in HeartbeatMessage message, out ResourceMessage read)
    {
        read = default;
        if (Read(message) is not { } found) return false;
        message.TryGetHex(FieldNames.Sequence, out var sequence);
        read = found with { Sequence = sequence };
        return true;
    }

    /// <summary>Adds its fields to a message whose type is <see cref="Type"/>.</summary>
    public void WriteTo(MessageEncoder encoder)
    {
        if (Kind == ResourceMessageKind.Starting) return;
        if (Kind is ResourceMessageKind.Requests or ResourceMessageKind.Grants)
        {
            encoder.Add(FieldNames.IpAddress, Group);
            if (Kind == ResourceMessageKind.Requests) return;
            encoder.Add(FieldNames.WeOwn, "yes"u8);
            encoder.Add(FieldNames.Ok, "OK"u8);
            return;
        }

        encoder.Add(FieldNames.ResourceHold, Sets.Word());
        if (IsFull) encoder.Add(FieldNames.ResourceType, "full"u8);
        if (IsStable is { } stable) encoder.Add(FieldNames.IsStable, stable ? "1"u8 : "0"u8);
        if (Info is { IsEmpty: false } info) encoder.Add(FieldNames.Info, info);
    }

    /// <summary>The value of <c>t</c>.</summary>
    public ReadOnlySpan<byte> Type => Kind switch
    {
        ResourceMessageKind.Starting => MessageTypes.Starting,
        ResourceMessageKind.Holds => MessageTypes.Resource,
        ResourceMessageKind.Offers or ResourceMessageKind.Accepts or ResourceMessageKind.Done =>
            MessageTypes.AskResources,
        ResourceMessageKind.Demands => MessageTypes.Takeover,
        ResourceMessageKind.Requests => MessageTypes.IpRequest,
        ResourceMessageKind.Grants => MessageTypes.IpRequestAnswer,
    };

    private ReadOnlySpan<byte> Info => Kind switch
    {
        ResourceMessageKind.Offers => "me"u8,
        ResourceMessageKind.Accepts => "other"u8,
        ResourceMessageKind.Done => "done"u8,
        ResourceMessageKind.Holds when IsShutdown => "shutdown"u8,
        ResourceMessageKind.Holds when IsTakenOver => "mach_down"u8,
        ResourceMessageKind.Holds when IsStandby => "standby"u8,
        ResourceMessageKind.Holds or ResourceMessageKind.Starting or ResourceMessageKind.Demands
            or ResourceMessageKind.Requests or ResourceMessageKind.Grants => default,
    };

    private static ResourceMessage? Read(in HeartbeatMessage message)
    {
        var type = message.Type;
        if (type.SequenceEqual(MessageTypes.Starting)) return new(ResourceMessageKind.Starting, HeldSets.None);
        if (message.TryGet(FieldNames.IpAddress, out var group)) return ReadByName(message, group);
        var isTakeover = type.SequenceEqual(MessageTypes.Takeover);
        if (!message.TryGet(FieldNames.ResourceHold, out var word)) return null;
        // hb_takeover failback hands an empty argument on, which means all (docs/internals/wire-format.md).
        if (!HeldSetsText.TryRead(word, out var sets) && !isTakeover) return null;
        if (isTakeover) return new(ResourceMessageKind.Demands, sets == HeldSets.None ? HeldSets.All : sets);
        message.TryGet(FieldNames.Info, out var info);
        if (type.SequenceEqual(MessageTypes.AskResources))
        {
            return info.SequenceEqual("me"u8) ? new(ResourceMessageKind.Offers, sets)
                : info.SequenceEqual("other"u8) ? new(ResourceMessageKind.Accepts, sets)
                : info.SequenceEqual("done"u8) ? new(ResourceMessageKind.Done, sets) : null;
        }

        if (!type.SequenceEqual(MessageTypes.Resource)) return null;
        return new ResourceMessage(ResourceMessageKind.Holds, sets)
        {
            IsFull = message.TryGet(FieldNames.ResourceType, out var scope) && scope.SequenceEqual("full"u8),
            IsStable = message.TryGet(FieldNames.IsStable, out var stable) ? stable.SequenceEqual("1"u8) : null,
            IsShutdown = info.SequenceEqual("shutdown"u8),
            IsTakenOver = info.SequenceEqual("mach_down"u8),
            IsStandby = info.SequenceEqual("standby"u8),
        };
    }

    // Only a response with ok=OK grants the group.
    private static ResourceMessage? ReadByName(in HeartbeatMessage message, ReadOnlySpan<byte> group)
    {
        var name = System.Text.Encoding.UTF8.GetString(group);
        if (message.Type.SequenceEqual(MessageTypes.IpRequest))
            return new ResourceMessage(ResourceMessageKind.Requests, HeldSets.None) { Group = name };
        return message.Type.SequenceEqual(MessageTypes.IpRequestAnswer)
            && message.TryGet(FieldNames.Ok, out var ok) && ok.SequenceEqual("OK"u8)
            ? new ResourceMessage(ResourceMessageKind.Grants, HeldSets.None) { Group = name } : null;
    }
}
