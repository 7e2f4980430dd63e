using Ha.Agent.Daemon;

namespace Ha.Agent.Tests;

public sealed class SessionKeyTests
{
    [Fact]
    public void TwoKeys_ShareASecret_ThatAThirdLacks()
    {
        var (first, second, third) = (SessionKey.Create(), SessionKey.Create(), SessionKey.Create());

        var shared = first.Agree(second.Public.ToArray());

        Assert.Equal(32, shared?.Length);
        Assert.Equal(shared, second.Agree(first.Public.ToArray()));
        Assert.NotEqual(shared, third.Agree(first.Public.ToArray()));
        Assert.NotEqual(shared, first.OwnSecret());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    public void PointThatIsNotOnTheCurve_GivesNoSecret(byte filler) =>
        Assert.Null(SessionKey.Create().Agree([.. Enumerable.Repeat(filler, 64)]));
}
