using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatPeer;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.HeartbeatPeer;

/// <summary>This node and a Heartbeat named s1 in virtual time; what it says is written down as short words.</summary>
internal sealed class SharingScenario(bool isByName = false)
{
    private readonly List<string> output = [];
    private ulong sequence;

    public ResourceSharing Sharing { get; } = new("s1", TimeSpan.FromSeconds(2)) { IsByName = isByName };

    public MonotonicTime Now { get; private set; } = new(5_000_000);

    public uint Life { get; set; } = 7;

    public bool PeerIsActive { get; set; } = true;

    /// <summary>What runs here; follows <see cref="ResourceSharing.Ours"/> after <see cref="Obey"/>.</summary>
    public HeldSets Running { get; set; }

    public bool MayTake { get; set; } = true;

    public bool FailsBack { get; set; }

    /// <summary>For whose addresses nobody answers.</summary>
    public HeldSets Unserved { get; set; }

    public ImmutableArray<string> OwnGroups { get; init; } = [];

    public ImmutableArray<string> TheirGroups { get; init; } = [];

    public List<Message> Notes { get; } = [];

    public HandoverResult? End { get; private set; }

    /// <summary>What was said since the last call.</summary>
    public string Said
    {
        get
        {
            var all = string.Join(", ", output);
            output.Clear();
            return all;
        }
    }

    public void Advance(double seconds = 0)
    {
        Now += TimeSpan.FromSeconds(seconds);
        Sharing.Advance(new SharingSituation
        {
            Now = Now, PeerGeneration = Life, PeerIsActive = PeerIsActive, Running = Running, Complete = Running,
            MayTake = MayTake, FailsBack = FailsBack, Unserved = Unserved, OwnGroups = OwnGroups,
            TheirGroups = TheirGroups,
        });
        while (Sharing.TryTakeMessage(out var message)) output.Add(Describe(message));
        while (Sharing.TryTakeWarning(out var note)) Notes.Add(note);
        if (Sharing.TryTakeResult(out var end)) End = end;
    }

    /// <summary>Groups are started and stopped as it was decided.</summary>
    public void Obey()
    {
        Running = Sharing.Ours;
        Advance();
    }

    public void Receive(ResourceMessageKind kind, HeldSets sets = HeldSets.None) =>
        Receive(new ResourceMessage(kind, sets));

    public void Holds(HeldSets sets, bool isStable) =>
        Receive(new ResourceMessage(ResourceMessageKind.Holds, sets) { IsFull = true, IsStable = isStable });

    public void Receive(ResourceMessage message)
    {
        Sharing.Receive(message with { Sequence = message.Sequence == 0 ? ++sequence : message.Sequence });
        Advance();
    }

    private static string Describe(ResourceMessage message) =>
        $"{message.Kind} {(message.Group.Length > 0 ? message.Group : message.Sets.ToString())}"
        + (message.IsStable is { } stable ? stable ? " stable" : " unstable" : "")
        + (message.IsShutdown ? " shutdown" : message.IsStandby ? " standby" : "");
}
