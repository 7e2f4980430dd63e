using Ha.Core.Primitives;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;
using Ha.Lab.Watching;

namespace Ha.Lab.Troubles;

/// <summary>
/// Faults that overlap within the timers of the lease by majority. No two nodes may accept connections at once, and one
/// must accept afterwards.
/// </summary>
internal sealed class MajorityFaults(GuaranteeCluster at, SplitMix64 random)
{
    /// <summary>False alarms suspend early takeover after some trials, so the later ones test a cluster without it.
    /// </summary>
    internal const int TrialsPerCluster = 8;

    private const int MaxFaults = 3;

    private readonly Lock witness = new();

    private Laboratory Lab => at.Lab;

    internal static GuaranteeCluster Start(ClusterShape shape) =>
        new(new(shape, ServiceShape.Http, default, default, StrikesActive: true, Seconds: 0), takesOverEarly: true);

    /// <returns>The violation; null if there is none.</returns>
    internal string? Evaluate(Action<string> print)
    {
        try
        {
            return Try(print);
        }
        catch (Exception e) when (e is InvalidOperationException or TimeoutException or AggregateException)
        {
            return e.Message;
        }
    }

    private string? Try(Action<string> print)
    {
        at.AwaitReady();
        var owner = Lab.Nodes.First(Lab.Vip.IsOnlyOn);
        var isLeased = LabClock.Holds(() => ControlClient.Snapshot(owner)?.EarlyTakeover is { Groups: [_, ..] },
            TimeSpan.FromSeconds(3));
        using var watch = new AcceptanceWatch(Lab, at.Service.Port);
        if (random.Chance(1, 6)) owner.Run("nft", "flush", "ruleset");
        Pause(500);
        var machines = Lab.Nodes.ToDictionary(static node => node, static _ => new Lock());
        var (running, names) = (new List<Task>(), new List<string>());
        for (var left = random.Next(1, MaxFaults + 1); left > 0; left--)
        {
            var victim = random.Chance(1, 2) ? owner : Lab.Nodes[random.Next(0, Lab.Nodes.Count)];
            var (name, gate, begin) = Draw(victim, machines[victim]);
            var (lasts, pause) = (random.Next(20, random.Chance(1, 2) ? 900 : 4000), random.Next(0, 500));
            names.Add($"{name} {victim.Name} {lasts} ms, +{pause}");
            running.Add(Task.Factory.StartNew(() => Happen(gate, begin, lasts), CancellationToken.None,
                TaskCreationOptions.LongRunning, TaskScheduler.Default));
            Pause(pause);
        }

        print($"{owner.Name} {(isLeased ? "with" : "without")} a lease: {string.Join("; ", names)}");
        Task.WaitAll(running);
        Pause(1000);
        at.AwaitReady();
        var ready = LabClock.Now;
        var isServed = LabClock.Holds(() => watch.Rounds is [.., var last] && last.At > ready, TimeSpan.FromSeconds(3));
        var rounds = watch.Rounds;
        if (!isServed) return "no node accepts connections after the faults";
        var gap = rounds.Zip(rounds.Skip(1), static (one, next) => LabClock.Milliseconds(one.At, next.At)).Max();
        print($"{rounds.Count} rounds, {rounds[^1].Nodes[0]} accepts, longest gap {gap:0} ms");
        return rounds.Where(static round => round.Nodes.Length > 1).ToList() is not [var first, ..] both ? null
            : $"{string.Join(" and ", first.Nodes)} accepted {both.Count} rounds at once, "
                + $"from {LabClock.ToUtc(first.At):mm:ss.fff}";
    }

    private static void Pause(int milliseconds) => LabClock.Pause(TimeSpan.FromMilliseconds(milliseconds));

    private static void Happen(Lock gate, Func<Action?> begin, int milliseconds)
    {
        lock (gate)
        {
            var end = begin();
            Pause(milliseconds);
            end?.Invoke();
        }
    }

    // Heartbeats and votes are UDP, so clients still reach a node that has lost them.
    private (string Name, Lock Gate, Func<Action?> Begin) Draw(LabNode victim, Lock machine)
    {
        var (from, to) = ($"iifname \"{victim.Port}\"", $"oifname \"{victim.Port}\"");
        var other = Lab.Nodes.Where(node => node != victim).ElementAt(random.Next(0, Lab.Nodes.Count - 1));
        (string, Lock, Func<Action?>) Drop(string name, params string[] packets) =>
            (name, new(), () => Lab.Switch.Disturb([.. packets.Select(static match => $"{match} drop")]));
        const string Udp = "meta l4proto udp", Half = $"{Udp} numgen random mod 2 0";
        return random.Next(0, at.Witness is null ? 11 : 12) switch
        {
            0 => Drop("cut", from, to),
            1 => Drop("no-votes", $"{from} {Udp}", $"{to} {Udp}"),
            2 => Drop("deaf", $"{to} {Udp}"),
            3 => Drop("mute", $"{from} {Udp}"),
            4 => Drop("loss", $"{from} {Half}", $"{to} {Half}"),
            5 => ($"parted-from-{other.Name}", new(), () => Lab.Switch.Partition(victim, other)),
            6 => ("paused", machine, victim.Pause),
            7 => ("hung", machine, victim.Hang),
            8 => ("stalled", machine, () => Signal(victim, Libc.SigStop)),
            9 => ("killed", machine, () => Signal(victim, Libc.SigKill)),
            10 => ("off", machine, () => PowerOff(victim)),
            _ => ("witness-down", witness, StopWitness),
        };
    }

    private Action? Signal(LabNode victim, int signal)
    {
        at.SignalAgent(victim, signal);
        return signal == Libc.SigStop ? () => victim.Thaw(HaNode.AgentProcess) : null;
    }

    private Action PowerOff(LabNode victim)
    {
        victim.Die();
        return () => at.Boot(victim);
    }

    private Action StopWitness()
    {
        at.Witness!.Stop();
        return at.Witness.Start;
    }
}
