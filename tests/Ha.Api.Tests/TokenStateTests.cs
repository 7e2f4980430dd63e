using Ha.Api.Access.Tokens;
using Ha.Api.Infrastructure.Sharing;

namespace Ha.Api.Tests;

/// <summary>Which token a node accepts. Names stand in for hashes.</summary>
public sealed class TokenStateTests
{
    private const string Api = "api";
    private static readonly TokenState SetUp = TokenState.Empty.WithLocal(Api, "old", 1);
    private static readonly TokenState Renewed = SetUp.Renew(Api, "new", 100).WithLocal(Api, "new", 100);

    [Fact]
    public void BeforeTheFirstRenewal_AnEditedFileCountsOnItsOwnNodeOnly()
    {
        var edited = SetUp.WithLocal(Api, "edited", 2);

        Assert.Equal("edited", edited.Accepted(Api));
        Assert.Equal("old", SetUp.Merge(Sent(edited)).Accepted(Api));
        Assert.Equal("old", edited.WithLocal(Api, "old", 3).Accepted(Api));
    }

    [Theory]
    [InlineData("old")]
    [InlineData("token of its own first start")]
    public void NodeThatReturnsOrJoins_AdoptsTheRenewalAndDoesNotUndoIt(string file)
    {
        var other = TokenState.Empty.WithLocal(Api, file, 9000).Merge(Sent(Renewed)).WithLocal(Api, file, 9001);

        Assert.Equal("new", other.Accepted(Api));
        Assert.Same(Renewed, Renewed.Merge(Sent(other)));
    }

    [Fact]
    public void RestoredFile_RevivesNoTokenHoweverManyRenewalsFollowed()
    {
        var state = Enumerable.Range(0, 200).Aggregate(Renewed, static (last, i) => last.WithLocal(Api, $"t{i}", 0));

        Assert.Equal("t199", state.WithLocal(Api, "old", 9000).Accepted(Api));
        Assert.Equal("t199", state.WithLocal(Api, "t7", 9000).Renew(Api, "t7", 9000).Accepted(Api));
    }

    [Fact]
    public void ReplacedToken_LosesEvenWithALaterClock()
    {
        var cluster = Renewed.Renew(Api, "newest", 200);
        var behind = SetUp.Renew(Api, "new", 9000);

        Assert.Equal("newest", cluster.Merge(Sent(behind)).Accepted(Api));
        Assert.Equal("newest", behind.Merge(Sent(cluster)).Accepted(Api));
    }

    [Fact]
    public void RenewalsOnBothSidesOfAPartition_EndWithTheLaterOneEverywhere()
    {
        var (left, right) = (Renewed.Renew(Api, "left", 300), Renewed.Renew(Api, "right", 200));

        Assert.Equal("left", left.Merge(Sent(right)).Accepted(Api));
        Assert.Equal("left", right.Merge(Sent(left)).Renew(Api, "right", 9000).Accepted(Api));
    }

    [Fact]
    public void AfterARenewal_AnEditedFileReplacesTheTokenEverywhere() =>
        Assert.Equal("edited", Renewed.Merge(Sent(Renewed.WithLocal(Api, "edited", 0))).Accepted(Api));

    [Fact]
    public void DeletedFile_RevokesItsTokenEverywhere() =>
        Assert.Null(SetUp.Merge(Sent(Renewed)).Merge(Sent(Renewed.WithLocal(Api, null, 0))).Accepted(Api));

    private static Replica<TokenRecord> Sent(TokenState state) => new([.. state.Renewed.Values], [.. state.Replaced]);
}
