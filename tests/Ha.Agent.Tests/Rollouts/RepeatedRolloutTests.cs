using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>After a change of the coordinator, both sides of a partition may have committed the same rollout.</summary>
public sealed class RepeatedRolloutTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch;

    private static readonly Side Common =
        new Side(new([], [], 0, Now), new(FakeService.Set, new() { Resource = FakeService.Set }, []))
            .Commit("s1", "first");

    [Fact]
    public void LaterChangeOfTheLosingSide_ReplacesIt()
    {
        var winner = Common.Commit("s1", "repeated");
        var loser = Common.Commit("s2", "repeated").Commit("s2", "later");

        var merged = FileValues.Merge(winner.Head, winner.Content, loser.Head, loser.Content);

        Assert.Equal("later", Assert.Single(merged[FakeService.Main]).File?.Hash);
    }

    [Fact]
    public void SupersededVersionThatEndsWithIt_SurvivesASecondMerge()
    {
        var first = Common.Commit("s1", "repeated").Commit("s1", "a").Commit("s1", "b").Commit("s1", "c");
        var second = Common.Commit("s2", "own").Commit("s2", "repeated");
        var third = Common.Commit("s3", "d").Commit("s3", "e").Commit("s3", "f");

        var merged = Revision.Supersede(first.Head, Revision.Supersede(second.Head, third.Head, "s3", Now), "s1", Now);

        Assert.Equal(first.Head.Manifest, merged.Manifest);
        Assert.Contains(merged.History, entry => entry.Manifest == second.Head.Manifest);
    }

    private sealed record Side(Revision Head, FileSetContent Content)
    {
        // Each rollout writes its own id to the same file.
        public Side Commit(string writer, string rollout)
        {
            var after = Content with { Files = [new() { Path = FakeService.Main, Hash = rollout, Size = 1 }] };
            FileSetVersion summary = new() { Version = Head.Version + 1, At = Now, Author = "anna", Reason = "" };
            var values = FileValues.Of(Head, Content).With([FakeService.Main], after, writer, summary.Version);
            var entry = new HistoryEntry(summary, VersionKind.User, rollout, writer, $"{writer} {rollout}", Bytes: 1);
            return new((Head with { Values = values.Pack(after) }).Append(entry), after);
        }
    }
}
