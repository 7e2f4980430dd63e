using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Ends the kept-alive connections of a node that drains, because a busy one would stay until the drain cuts it. After
/// a reload, the old worker closes each connection after its next response.
/// </summary>
internal sealed class KeptAliveConnections(HaproxyInstances haproxies, Action<string> warn)
{
    private readonly DefectGuard guard = new("Ending the kept-alive connections failed", warn);
    private readonly Dictionary<string, MonotonicTime> reloads = [];
    private bool isBusy;

    /// <summary>Does not block. Repeated calls reload each HAProxy once for a drain.</summary>
    /// <param name="since">When the drain began.</param>
    /// <param name="mayCloseIdle">Whether idle connections may be closed, which can fail a request.</param>
    public void End(MonotonicTime since, bool mayCloseIdle)
    {
        if (Interlocked.Exchange(ref isBusy, true)) return;
        _ = Task.Run(() =>
        {
            guard.Run(() => haproxies.All.ForEach(haproxy => Reload(haproxy, since, mayCloseIdle)));
            Volatile.Write(ref isBusy, false);
        });
    }

    /// <summary>Whether a reload would end connections, and cut none that it must not.</summary>
    /// <param name="inUse">The frontends that have connections.</param>
    /// <param name="lines">HAProxy's configuration.</param>
    public static bool MayReload(List<string> inUse, IEnumerable<string> lines, bool mayCloseIdle)
    {
        var (keepsIdle, section, byDefault) = (new Dictionary<string, bool>(), (string?)null, false);
        foreach (var line in lines)
        {
            switch (line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
            {
                // It would cut downloads and WebSockets before the drain does.
                case ["hard-stop-after", ..]: return false;
                case ["defaults", ..]:
                    (section, byDefault) = (null, false);
                    break;
                case ["frontend" or "listen", var name, ..]:
                    keepsIdle[section = name] = byDefault;
                    break;
                case ["option", "idle-close-on-response", ..]:
                    if (section is null) byDefault = true;
                    else keepsIdle[section] = true;
                    break;
            }
        }

        return inUse.Count > 0 && (mayCloseIdle || inUse.TrueForAll(IsGentle));

        bool IsGentle(string frontend) => ProxyNames.IsGenerated(frontend) || keepsIdle.GetValueOrDefault(frontend);
    }

    private void Reload(HaproxyInstance haproxy, MonotonicTime since, bool mayCloseIdle)
    {
        var (run, of, check, loaded) = haproxy.State.Current;
        // The reload must not put an administrator's pending edit into effect.
        if (reloads.GetValueOrDefault(of.Config, MonotonicTime.LongAgo) >= since
            || check is not { StillGood: true } || check.Hash != loaded
            || haproxy.Query("show stat -1 1 -1") is not { Problem: null } frontends) return;
        var inUse = OldSessions.Parse(run.Worker, frontends.Text).ConvertAll(static row => row.Proxy);
        if (MayReload(inUse, HaproxyFiles.Lines(HaproxyFiles.Parsed(of.Config)), mayCloseIdle)
            && haproxy.Operations.ReloadIfIdle(check) is not null) reloads[of.Config] = LoopClocks.Monotonic;
    }
}
