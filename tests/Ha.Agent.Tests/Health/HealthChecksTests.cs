using System.Collections.Concurrent;
using System.Net.Sockets;
using Ha.Agent.Checks;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Driver;
using Ha.Core.Model;
using static Ha.Agent.Tests.Health.Looking;

namespace Ha.Agent.Tests.Health;

/// <summary>Looks side by side: never too many at once, each completed once, whatever they find.</summary>
public sealed class HealthChecksTests
{
    [Fact]
    public void ManyProbes_FourAtOnce_EachIsCompletedOnce()
    {
        using var release = new ManualResetEventSlim();
        var kind = new Scripted(_ =>
        {
            release.Wait(WaitTimeout);
            return CheckFinding.Good(CheckResultMessages.TcpCheckConnected());
        });
        var ended = new ConcurrentBag<CheckCompleted>();
        using var checks = new HealthChecks(_ => kind, ended.Add);
        for (var number = 1; number <= 20; number++) checks.Run(Asked(number));

        Wait.Until(() => kind.Now == HealthChecks.MaxConcurrentProbes, "four look");
        Assert.Empty(ended);
        release.Set();
        Wait.Until(() => ended.Count == 20, "all have ended");

        Assert.Equal(HealthChecks.MaxConcurrentProbes, kind.Most);
        Assert.Equal(Enumerable.Range(1, 20), ended.Select(one => (int)one.Number).Order());
        Assert.All(ended, one => Assert.True(one.IsGood));
    }

    [Theory]
    [InlineData("timeout", "60 s")]
    [InlineData("socket", "Connection refused")]
    [InlineData("file", "disk gone")]
    [InlineData("denied", "not yours")]
    public void WhatIsRefused_IsWhatWasFound(string what, string expected)
    {
        Exception thrown = what switch
        {
            "timeout" => new TimeoutException(),
            "socket" => new SocketException((int)SocketError.ConnectionRefused),
            "file" => new IOException("disk gone"),
            _ => new UnauthorizedAccessException("not yours"),
        };

        Bad(expected, Once(new Scripted(_ => throw thrown), At(CheckKind.Tcp)));
    }

    [Fact]
    public void ProbeCouldNotBeTaken_ItSaysNothing_AndIsTakenAgain()
    {
        var probes = 0;
        var ended = new ConcurrentBag<CheckCompleted>();
        using var checks = new HealthChecks(_ => new Scripted(_ => Interlocked.Increment(ref probes) switch
        {
            1 => throw new SocketException((int)SocketError.TooManyOpenSockets),
            2 => throw new ProbeNotRunException("a free process"),
            _ => CheckFinding.Good(CheckResultMessages.TcpCheckConnected()),
        }), ended.Add);

        checks.Run(Asked(1));
        Wait.Until(() => !ended.IsEmpty, "it has looked");

        Assert.True(Assert.Single(ended).IsGood);
        Assert.Equal(3, probes);
    }

    [Fact]
    public void AfterTheEnd_NothingIsTaken()
    {
        var checks = new HealthChecks(
            _ => new Scripted(_ => CheckFinding.Good(CheckResultMessages.TcpCheckConnected())), static _ => { });
        checks.Run(Asked(1));
        checks.Dispose();
        checks.Dispose();

        Assert.Throws<ObjectDisposedException>(() => checks.Run(Asked(2)));
    }

    private static RunCheck Asked(int number) => new() { Number = number, Check = Check(CheckKind.Tcp, WaitTimeout) };

    private sealed class Scripted(Func<CheckAttempt, CheckFinding> probe) : ICheckKind
    {
        private int now;
        private int max;

        public int Now => Volatile.Read(ref now);

        public int Most => Volatile.Read(ref max);

        public CheckFinding Probe(CheckAttempt request)
        {
            var running = Interlocked.Increment(ref now);
            for (var seen = Most; running > seen; seen = Most) Interlocked.CompareExchange(ref max, running, seen);
            try
            {
                return probe(request);
            }
            finally
            {
                Interlocked.Decrement(ref now);
            }
        }
    }
}
