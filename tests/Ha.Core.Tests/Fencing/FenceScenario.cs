using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine.Fencing;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.Fencing;

/// <summary>
/// One fencer on s1 in virtual time, with devices that do as they are told; what happens is told line by line:
/// <c>seconds what</c>.
/// </summary>
internal sealed class FenceScenario
{
    private readonly EffectList effects = new();
    private readonly List<(long At, FenceNode Call, FenceOutcome Outcome, long Took)> responses = [];
    private readonly Dictionary<string, PeerLiveness> peers = [];
    private long micros;

    public FenceScenario(SafetySettings safety, FenceAction action = FenceAction.Reboot, params string[] nodes)
    {
        Fencer = new Fencer("s1", 7, nodes.Length == 0 ? ["s1", "s2"] : [.. nodes],
            node => peers.GetValueOrDefault(node, new PeerLiveness(0, false, false)));
        Fencer.Configure(safety, action);
    }

    public Fencer Fencer { get; }

    /// <summary>Calls and their ends, and every note but progress.</summary>
    public List<string> Timeline { get; } = [];

    /// <summary>Answers by device and action: seconds until the answer, and what it is. Default: 3 s,
    /// succeeded.</summary>
    public Dictionary<string, (double Seconds, FenceOutcome Outcome)> Answers { get; } = [];

    /// <summary>The effect that a device reports with a success, where it differs from the request.</summary>
    public Dictionary<string, FenceEffect> Effects { get; } = [];

    public List<FenceNode> Calls { get; } = [];

    /// <summary>The number of calls whose result is still to come.</summary>
    public int OpenCalls => responses.Count;

    public ClusterTime Now => new(new MonotonicTime(1_000_000_000 + micros), 1_700_000_000_000 + (micros / 1000));

    public static FenceDevice Device(string id, params string[] plugs) => new()
    {
        Id = id, Agent = "fence_" + id, Plugs = plugs.ToImmutableSortedDictionary(node => node, node => node + "-plug"),
    };

    public void Is(string node, uint generation, bool received, bool healthy) =>
        peers[node] = new PeerLiveness(generation, received, healthy);

    /// <summary>s2 in generation 5 has fallen silent.</summary>
    public FenceScenario Lost(string node = "s2", uint generation = 5)
    {
        Is(node, generation, received: false, healthy: false);
        return this;
    }

    public FenceResponse Request(FenceReason reason = FenceReason.Silent, string node = "s2", uint generation = 5,
        double extraDelay = 0)
    {
        effects.Clear();
        var response = Fencer.Request(node, generation, reason, Seconds(extraDelay), Now, effects);
        Take();
        return response;
    }

    public void Order(FenceAction action, uint generation)
    {
        effects.Clear();
        Fencer.Order("s2", generation, action, "alice", Now, effects);
        Take();
    }

    /// <summary>A status came in; nothing proves more than that it was not on the way for too long.</summary>
    public void Receive(string node = "s2", uint generation = 5) =>
        ReceiveFrom(Now.Monotonic - Fencer.InFlight, node, generation);

    /// <summary>A status came in that proves when its life ran.</summary>
    public void ReceiveFrom(MonotonicTime ranAt, string node = "s2", uint generation = 5)
    {
        Fencer.NoteHeartbeat(node, generation, ranAt);
        Take();
    }

    public void CallOff(Message? why = null)
    {
        Fencer.CallOff("s2", why ?? FenceReasonMessages.FenceTargetHealthy());
        Take();
    }

    /// <summary>An answer of a call that is given by hand.</summary>
    public void Answer(long number, FenceOutcome outcome)
    {
        effects.Clear();
        Fencer.Complete(new FenceCompleted
        {
            Number = number, Outcome = outcome, Output = "", Duration = TimeSpan.Zero,
        }, Now, effects);
        Take();
    }

    /// <summary>Lets time pass: devices answer and deadlines come when they are due.</summary>
    public void Pass(double seconds)
    {
        var end = micros + (long)(seconds * 1_000_000);
        while (true)
        {
            var response = responses.Count == 0 ? long.MaxValue : responses.Min(one => one.At);
            var due = Fencer.NextDeadline == MonotonicTime.Never
                ? long.MaxValue : Math.Max(micros, Fencer.NextDeadline.Microseconds - 1_000_000_000);
            if (Math.Min(response, due) > end) break;
            micros = Math.Min(response, due);
            effects.Clear();
            if (response <= due) Give(responses.First(one => one.At == response));
            else Fencer.AdvanceTime(Now, effects);
            Take();
        }

        micros = end;
    }

    private void Give((long At, FenceNode Call, FenceOutcome Outcome, long Took) response)
    {
        responses.Remove(response);
        Record($"{response.Call.Device.Id} {response.Outcome}");
        Fencer.Complete(new FenceCompleted
        {
            Number = response.Call.Number, Outcome = response.Outcome, Output = "",
            Duration = TimeSpan.FromMicroseconds(response.Took),
            Effect = Effects.GetValueOrDefault(response.Call.Device.Id),
        }, Now, effects);
    }

    private void Take()
    {
        while (Fencer.TryTakeNote(out var note))
        {
            if (note.Kind != FenceNoteKind.Progress) Record($"{note.Kind} {note.Target}");
            Messages.Add(note.Message);
        }

        foreach (var effect in effects.Items)
        {
            var call = (FenceNode)effect;
            Calls.Add(call);
            Record($"{call.Device.Id} {call.Action} {call.Target}");
            var (seconds, outcome) = Answers.GetValueOrDefault($"{call.Device.Id} {call.Action}",
                Answers.GetValueOrDefault(call.Device.Id, (3, FenceOutcome.Succeeded)));
            var took = (long)(seconds * 1_000_000);
            if (took >= 0) responses.Add((micros + took, call, outcome, took));
        }

        effects.Clear();
    }

    public List<Message> Messages { get; } = [];

    private void Record(string what) => Timeline.Add($"{micros / 1_000_000m:0.###} {what}");

    public static TimeSpan Seconds(double seconds) => TimeSpan.FromMicroseconds((long)(seconds * 1_000_000));
}
