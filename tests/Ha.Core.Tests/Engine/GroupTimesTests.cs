using Ha.Core.Contracts;
using Ha.Core.Engine.Controller;

namespace Ha.Core.Tests.Engine;

public sealed class GroupTimesTests
{
    [Fact]
    public void GroupThatRanBeforeThisAgent_CountsFromItsStart_AndALaterChangeFromThatChange()
    {
        var (times, now, hour) = (new GroupTimes(), DateTimeOffset.UnixEpoch.AddDays(1), TimeSpan.FromHours(1));
        times.OfGroup("vip", GroupState.Moving, [], TimeSpan.Zero, now);

        Assert.Equal(now - hour, times.OfGroup("vip", GroupState.Active, ["s1"], hour, now));
        Assert.Equal(now - hour, times.OfGroup("vip", GroupState.Active, ["s1"], TimeSpan.Zero, now + hour));
        Assert.Equal(now + hour, times.OfGroup("vip", GroupState.Active, ["s2"], hour, now + hour));
    }
}
