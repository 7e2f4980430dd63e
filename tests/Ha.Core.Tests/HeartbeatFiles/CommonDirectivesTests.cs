using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Core.Tests.HeartbeatFiles;

public class CommonDirectivesTests
{
    [Fact]
    public void OneNodeBootsBeforeNamesResolve_ItsFileIsStillTheSame()
    {
        var files = ExampleFiles.WithHaCf("bcast eth0", "ucast eth0 s2.lab\nping 10.0.0.1 10.0.0.2");
        var knowing = files with { Host = FakeHost.With(names: new() { ["s2.lab"] = "10.0.0.2" }) };

        var early = files.ReadHaCf(out _);
        var late = knowing.ReadHaCf(out _);

        Assert.Equal(2, early.PingNodes.Length);
        Assert.Single(late.PingNodes);
        Assert.Empty(
            CommonDirectives.Differences([("s1", CommonDirectives.Of(early)), ("s2", CommonDirectives.Of(late))]));
    }

    [Fact]
    public void PingLinesDiffer_TheDifferenceIsReportedAsWritten()
    {
        var one = ExampleFiles.WithHaCf("bcast eth0", "bcast eth0\nping 10.0.0.1").ReadHaCf(out _);
        var other = ExampleFiles.WithHaCf("bcast eth0", "bcast eth0\nping 10.0.0.9").ReadHaCf(out _);

        Assert.Equal("ping is 10.0.0.1 on s1 and 10.0.0.9 on s2", CommonDirectives.Differences(
            [("s1", CommonDirectives.Of(one)), ("s2", CommonDirectives.Of(other))]));
    }
}
