using Ha.Agent.Safety.Fencing;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;
using static Ha.Agent.Tests.Fencing.FencePlace;

namespace Ha.Agent.Tests.Fencing;

/// <summary>Devices are asked long before they are needed.</summary>
public sealed class DeviceWatchTests : IDisposable
{
    private readonly FencePlace place = new();

    public void Dispose() => place.Dispose();

    [Fact]
    public void EachDeviceIsAskedAtTheStart_AndAfterAChange()
    {
        place.Add("fence_test", """
            [ "$action" = status ] || exit 9
            [ "$password" = right ] || { echo "login failed"; exit 1; }
            exit 0
            """);
        using var watch = new DeviceWatch("s2", place.Programs, place.Take);

        watch.Configure(Using("wrong"));
        var found = Assert.Single(place.Next<FenceDevicesSeen>().Devices);
        Assert.Equal(("s2", "bmc", "s1", false, "login failed"),
            (found.By, found.Device, found.Target, found.Answers, found.Detail));

        watch.Configure(Using("right"));
        found = Assert.Single(place.Next<FenceDevicesSeen>().Devices);
        Assert.Equal((true, "on"), (found.Answers, found.Detail));
        Assert.True(Assert.Single(watch.Query("s1")).Answers);
        Assert.Empty(watch.Query("s2"));
    }

    [Theory]
    [InlineData(2, false, null)]
    [InlineData(12, false, null)]
    [InlineData(15, false, "15 s.* 75 s.* 60 s.*`timeout`.*\"cipher\": \"3\"")]
    [InlineData(15, true, "15 s.* 75 s.* 60 s.*`timeout`$")]
    public void SlowBmc_CannotPowerOffInTime_AndIsReportedInAdvance(int seconds, bool hasCipher, string? pattern)
    {
        var problem = DeviceWatch.TooSlow(
            Device("fence_ipmilan", hasCipher ? [("cipher", "3")] : []), TimeSpan.FromSeconds(seconds));

        if (pattern is null) Assert.Null(problem);
        else Assert.Matches(pattern, problem);
    }

    private static SafetySettings Using(string password) =>
        new() { Devices = [Device("fence_test", ("password", password))] };
}
