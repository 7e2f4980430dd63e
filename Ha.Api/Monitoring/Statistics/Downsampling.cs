using System.Numerics;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>The sum of the frames in one step.</summary>
internal sealed class StepTotal(long start)
{
    public long Start => start;

    public AmountTable Table { get; } = [];

    public BigInteger Coverage { get; private set; }

    /// <summary>The number of finest steps in which any node took a sample.</summary>
    public int Samples => (int)BigInteger.PopCount(Coverage);

    /// <summary>Adds a frame's coverage, and returns the table for its amounts.</summary>
    public AmountTable Include(Frame frame)
    {
        Coverage |= frame.CoverageFrom(start);
        return Table;
    }
}

/// <summary>Sums completed steps into the next tier, and deletes frames after their retention.</summary>
internal static class Downsampling
{
    /// <summary>How long a peer has to deliver its own sum.</summary>
    private const int PeerGraceSeconds = 1800;

    public static void Run(FrameStore store, string localNode, long now)
    {
        foreach (var origin in store.Origins())
        {
            var isPeer = origin != localNode;
            foreach (var (fine, coarse) in Tier.All.Zip(Tier.All.Skip(1)))
            {
                var completed = coarse.Floor(isPeer ? now - PeerGraceSeconds : now);
                var next = (store.Last(origin, coarse, now) + coarse.Step) ?? 0;
                while (store.First(origin, fine, next) is { } time && time < completed)
                {
                    var total = new StepTotal(coarse.Floor(time));
                    next = total.Start + coarse.Step;
                    store.Read(origin, fine, (total.Start, next), SubjectRange.All, total.Include);
                    store.Write(new(origin, coarse.Step, total.Start, total.Coverage) { IsProvisional = isPeer },
                        Blocks.Encode(total.Table));
                }
            }

            foreach (var tier in Tier.All) store.Expire(origin, tier, tier.Oldest(now));
        }
    }
}
