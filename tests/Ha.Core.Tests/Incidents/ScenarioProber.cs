using Ha.Core.Contracts;
using Ha.Core.Monitoring.Observations;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

/// <summary>The readings of one node's prober, with the delays of the real one.</summary>
internal sealed class ScenarioProber
{
    private const int MissesToFail = 3;

    private static readonly TimeSpan Stall = TimeSpan.FromMilliseconds(300);

    private (Sight Sight, string? On) last;
    private string? holder;
    private DateTimeOffset roundAt;
    private DateTimeOffset? silentFrom;
    private int misses;

    /// <param name="server">The peer that answers; null if none does.</param>
    /// <param name="holds">Whether this node has the address, and so probes no former holder.</param>
    public IEnumerable<Reading> Round(string? server, bool holds, bool seesNeighbour, DateTimeOffset now)
    {
        List<Reading> readings = [];
        if (now - roundAt > Stall)
        {
            Set(Sight.Blind, on: null, roundAt);
            (silentFrom, misses) = (null, 0);
        }

        if (server is not null)
        {
            (holder, silentFrom, misses) = (server, now, 0);
            Set(Sight.Served, server, now);
        }
        else if (holds || holder is null)
        {
            Set(Sight.Blind, on: null, last.Sight == Sight.Served ? silentFrom!.Value : now);
            holder = null;
        }
        else if (++misses > MissesToFail)
        {
            var from = last.Sight == Sight.Served ? silentFrom!.Value : now;
            Set(seesNeighbour ? Sight.Failed : Sight.Blind, seesNeighbour ? holder : null, from);
        }

        roundAt = now;
        return readings;

        void Set(Sight sight, string? on, DateTimeOffset from)
        {
            if (last != (sight, on)) readings.Add(new(ScenarioCluster.Group, sight, on, from));
            last = (sight, on);
        }
    }
}
