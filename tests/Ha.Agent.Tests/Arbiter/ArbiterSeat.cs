using System.Collections.Concurrent;
using Ha.Agent.Node.Loop;
using Ha.Agent.Safety.Arbiter;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Arbiter;

/// <summary>A node that asks the arbiter as the engine does: one question after the other.</summary>
internal sealed class ArbiterSeat : IDisposable
{
    /// <summary>When a test gives up; nothing here is about speed.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(120);

    public static readonly ArbiterProgram Client = new(AgentProgram.Path, ArbiterClient.Verb);

    private readonly BlockingCollection<ArbiterResponded> responses = [];
    private readonly ArbiterCalls calls;
    private long number;

    public ArbiterSeat(string node, SafetySettings safety, ArbiterProgram? program = null)
    {
        calls = new ArbiterCalls(new(node, node + "-uuid", ["s1", "s2"]), program ?? Client, input =>
        {
            responses.Add((ArbiterResponded)input);
            return true;
        });
        calls.Configure(safety);
    }

    /// <summary>When the last question was sent.</summary>
    public MonotonicTime AskedAt { get; private set; }

    public ArbiterResponded Ask(bool want, double seconds = 5)
    {
        AskedAt = LoopClocks.Monotonic;
        calls.Submit(new QueryArbiter { Number = ++number, Want = want, Timeout = TimeSpan.FromSeconds(seconds) });
        Assert.True(responses.TryTake(out var response, WaitTimeout), "no answer");
        Assert.Equal(number, response.Number);
        return response;
    }

    public ArbiterResponded AskUntil(bool want, Func<ArbiterResponded, bool> isGood, double seconds = 5)
    {
        var until = LoopClocks.Monotonic + WaitTimeout;
        while (true)
        {
            var response = Ask(want, seconds);
            if (isGood(response)) return response;
            Assert.True(LoopClocks.Monotonic < until, $"still {response.Grant}, {response.Holder}, {response.Problem}");
            Thread.Sleep(50);
        }
    }

    public ArbiterResponded TakeUntilGranted() => AskUntil(true, static one => one.Grant == ArbiterGrant.Mine);

    public void Dispose()
    {
        calls.Dispose();
        responses.Dispose();
    }
}
