using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Core.Tests;

/// <summary>Lists, durations and risks in sentences.</summary>
public sealed class ReadableTextTests
{
    [Theory]
    [InlineData("")]
    [InlineData("s1", "s1")]
    [InlineData("s1 and s2", "s1", "s2")]
    [InlineData("s1, s2 and s3", "s1", "s2", "s3")]
    public void List_HasOneConjunction(string text, params string[] items) => Assert.Equal(text, ListText.And(items));

    [Theory]
    [InlineData(60, "1 min")]
    [InlineData(61, "1 min 1 s")]
    [InlineData(3659, "1 h")]
    [InlineData(86_400, "1 d")]
    public void Duration_HasNoEmptyUnit(int seconds, string text) =>
        Assert.Equal(text, ElapsedText.Of(TimeSpan.FromSeconds(seconds)));

    [Fact]
    public void ManyExposures_BecomeOneRisk_ThatNamesEverySite()
    {
        ChangeRisk[] others = [.. "abcd".Select(static site => Risk(RiskKind.Public, site))];
        ChangeRisk[] exposures = [.. "aabc".Select(static site => Risk(RiskKind.ExposedServers, site))];

        var shown = RiskText.Condense([.. others, .. exposures]).ToList();

        Assert.Equal(others, shown.SkipLast(1));
        Assert.Equal("a, b and c", shown[^1].What);
        Assert.Equal(exposures.Skip(1), RiskText.Condense(exposures.Skip(1)));
    }

    private static ChangeRisk Risk(RiskKind kind, char site) => new(kind, "services", "anyone", $"{site}", "");
}
