using Ha.Simulation.Oracle;

namespace Ha.Simulation.Tests;

public sealed class SeedCoverTests
{
    [Fact]
    public void SeedsThatAddNoMark_AreLeftOut()
    {
        var cover = new SeedCover();
        cover.Add(1, Reaching(CoverageMark.AllDown));
        cover.Add(2, Reaching(CoverageMark.AllDown, CoverageMark.StopHung));
        cover.Add(3, Reaching());
        cover.Add(4, Reaching(CoverageMark.StopHung, CoverageMark.DeviceLied));
        cover.Add(5, Reaching(CoverageMark.AllDown, CoverageMark.GroupMoved));

        Assert.Equal<ulong>([4, 5], cover.Choose());
    }

    private static Coverage Reaching(params CoverageMark[] marks)
    {
        var coverage = new Coverage();
        foreach (var mark in marks) coverage.Reach(mark);
        return coverage;
    }
}
