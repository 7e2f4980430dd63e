using Ha.Agent.Addresses.Clients;
using Ha.Agent.Linux.Interop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding.Mirroring;

/// <summary>A message of the topic <c>flows</c>. Its text has these four words.</summary>
internal sealed record FlowMessage(string Kind, ulong Series, long Number, string Value)
{
    /// <summary>The value has <see cref="FlowRecords"/>.</summary>
    public const string Flows = "flows";

    /// <summary>The series has all connections of this virtual IP.</summary>
    public const string Owns = "owns";

    /// <summary>The sender is about to start this virtual IP, and has never had its connections.</summary>
    public const string Lacks = "lacks";

    /// <summary>The response: the series has the sender's copies for this virtual IP.</summary>
    public const string Returns = "returns";

    /// <summary>The id of a server in use.</summary>
    public const string Uses = "uses";

    /// <summary>The sender's time, at which it had queued all changes.</summary>
    public const string Checkpoint = "checkpoint";

    /// <summary>The response to a checkpoint: all before it is in the kernel's table. It is in no series.</summary>
    public const string Synced = "synced";

    public UInt128? Address => IPAddress.TryParse(Value, out var address) ? RawSocketAddress.AddressOf(address) : null;

    public static FlowMessage? Read(string text) => text.Split(' ') is [var kind, var first, var second, var value, ..]
        && Unsigned.TryParse(first, out ulong series) && Unsigned.TryParse(second, out long number)
        ? new(kind, series, number, value) : null;

    public string ToText() => $"{Kind} {Series} {Number} {Value}";
}

/// <summary>Replicates the connections that the next owner of their virtual IP continues.</summary>
internal sealed class FlowChannel(Func<ClusterInput, bool> post) : SeriesChannel<FlowMessage>(PeerTopics.Flows, post)
{
    public void StartSeries(ulong next) => Restart(next, static _ => false);

    public void Publish(string kind, string value) => Enqueue(new(kind, Series, 0, value));

    public void Publish(IEnumerable<FlowRecord> records)
    {
        foreach (var text in FlowRecords.Write(records)) Publish(FlowMessage.Flows, text);
    }

    public void Confirm(string peer, FlowMessage checkpoint) =>
        Notify((checkpoint with { Kind = FlowMessage.Synced }).ToText(), peer);

    public FlowMessage? Receive(SideMessageReceived received)
    {
        var message = FlowMessage.Read(received.Text);
        if (message is null) ReceiveNotice(received);
        else if (message.Kind != FlowMessage.Synced) NoteReceived(received.Peer, message.Series, message.Number);
        return message;
    }

    protected override string Write(FlowMessage update, long number) => (update with { Number = number }).ToText();
}
