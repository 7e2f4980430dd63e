namespace Ha.Core.Tests.Keepalived;

public sealed class SharedFileTests
{
    [Theory]
    [InlineData("@s1 state MASTER\n@s1 priority 101\n@s2 state BACKUP\n@s2 priority 100", 101, 100)]
    [InlineData("@s1 priority 150\n@^s1 priority 90", 150, 90)]
    [InlineData("@^s2 priority 90\n@s2 state MASTER\n@s2 priority 150", 90, 150)]
    [InlineData("@s1 priority 101", 101, 100)]
    [InlineData("@s1 $P=120\n@s2 $P=110\npriority $P", 120, 110)]
    [InlineData("@s1 priority 100\n@s2 priority 100", 100, 100)]
    [InlineData("state MASTER\npriority 101", 101, 100)]
    [InlineData("@s1 state MASTER\n@s2 state BACKUP\npriority 100", 100, 99)]
    [InlineData("@s1 state BACKUP\n@s2 state MASTER\npriority 100", 100, 101)]
    public void OneFile_GivesEachNodeItsPriority_AndOnlyAMissingOneIsGuessed(string lines, int first, int second)
    {
        var locations = Samples.Import(Samples.Instance(lines)).Document.Locations;

        Assert.Equal(first, locations.Single(static location => location.Node == "s1").Score);
        Assert.Equal(second, locations.Single(static location => location.Node == "s2").Score);
    }
}
