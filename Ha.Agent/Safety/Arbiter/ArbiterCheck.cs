using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.Reading;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>
/// Probes the arbiter, read-only, before a configuration is activated. A client that cannot run on this node is an
/// error; an unreachable arbiter is a warning.
/// </summary>
internal sealed class ArbiterCheck(ArbiterIdentity place, ArbiterProgram program)
{
    private const string At = "/fencing/arbiter";

    // Time for the client to start and to report what it waited for.
    private static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(500);

    public TimeSpan Limit { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Skips the probe if the arbiter settings are unchanged.</summary>
    public ImmutableArray<DocumentFinding> Check(SafetySettings safety, SafetySettings? before)
    {
        if (place.Settings(safety) is not { } settings || (before is not null && IsSame(safety, before))) return [];
        using var client = ArbiterProcess.Start(program, settings, out var refused);
        if (client is null) return [Error(refused)];
        client.Dialog.Send(
            new(1, ArbiterVerb.Look, (long)Limit.TotalMilliseconds), ArbiterJson.Default.ArbiterRequest);
        var wait = new PollEntry[] { new() { Descriptor = client.Dialog.Descriptor, Events = Libc.PollIn } };
        var until = LoopClocks.Monotonic + Limit + Grace;
        while (wait[0].Returned == 0 && LoopClocks.Monotonic < until)
            LoopCalls.Poll(wait, until - LoopClocks.Monotonic);
        if (wait[0].Returned == 0) return [Warning("the etcd client timed out")];
        if (client.Dialog.Receive(ArbiterJson.Default.ArbiterReply) is not { } reply) return [Error(client.End())];
        if (reply.CannotRun) return [Error(reply.Problem!)];
        return reply.Problem is { } problem ? [Warning(problem)] : [];
    }

    private static bool IsSame(SafetySettings one, SafetySettings other) => one.HasArbiter == other.HasArbiter
        && one.ArbiterAccess == other.ArbiterAccess && one.ArbiterEndpoints.SequenceEqual(other.ArbiterEndpoints);

    private DocumentFinding Error(string why) => new(FindingSeverity.Error, At,
        $"{place.Node} cannot query the arbiter: {why}", "fix this on every node, or correct the settings");

    private DocumentFinding Warning(string why) => new(FindingSeverity.Warning, At,
        $"the arbiter is not responding to {place.Node}: {why}", "it provides no protection until it responds");
}
