using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>
/// Probes the arbiter before a configuration is activated, without changing the grant. A client that cannot run on this
/// node is an error. So is a change to a witness that does not respond; otherwise an unreachable arbiter is a warning.
/// </summary>
internal sealed class ArbiterCheck(ArbiterIdentity place, ArbiterProgram program)
{
    // Time for the client to start and to report what it waited for.
    private static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(500);

    public TimeSpan Limit { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Skips the probe if the arbiter settings are unchanged.</summary>
    public ImmutableArray<DocumentFinding> Check(SafetySettings safety, SafetySettings? before)
    {
        if (place.Settings(safety) is not { } settings || (before is not null && IsSame(safety, before))) return [];
        if (Probe(settings with { IsProbe = true }) is not var (problem, cannotRun)) return [];
        var at = safety.Witness is null ? "/fencing/arbiter" : WitnessSetup.Field;
        if (cannotRun)
        {
            return [new(FindingSeverity.Error, at, $"{place.Node} cannot query the arbiter: {problem}",
                "fix this on every node, or correct the settings")];
        }

        var silence = $"the arbiter is not responding to {place.Node}: {problem}";
        return safety.Witness is not null && before is not null
            ? [new(FindingSeverity.Error, at, silence, "run the join command on the witness, then retry")]
            : [new(FindingSeverity.Warning, at, silence, "it provides no protection until it responds")];
    }

    private (string Problem, bool CannotRun)? Probe(ArbiterSettings settings)
    {
        using var client = ArbiterProcess.Start(program, settings, out var refused);
        if (client is null) return (refused, true);
        client.Dialog.Send(
            new(1, ArbiterVerb.Look, (long)Limit.TotalMilliseconds), ArbiterJson.Default.ArbiterRequest);
        var wait = new PollEntry[] { new() { Descriptor = client.Dialog.Descriptor, Events = Libc.PollIn } };
        var until = LoopClocks.Monotonic + Limit + Grace;
        while (wait[0].Returned == 0 && LoopClocks.Monotonic < until)
            LoopCalls.Poll(wait, until - LoopClocks.Monotonic);
        if (wait[0].Returned == 0) return ("the arbiter client timed out", false);
        if (client.Dialog.Receive(ArbiterJson.Default.ArbiterReply) is not { } reply) return (client.End(), true);
        return reply.Problem is { } problem ? (problem, reply.CannotRun) : null;
    }

    private static bool IsSame(SafetySettings one, SafetySettings other) => one.HasArbiter == other.HasArbiter
        && one.ArbiterAccess == other.ArbiterAccess && one.ArbiterEndpoints.SequenceEqual(other.ArbiterEndpoints);
}
