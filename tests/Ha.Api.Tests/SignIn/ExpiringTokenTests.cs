using Ha.Api.Access.Users;

namespace Ha.Api.Tests.SignIn;

/// <summary>An older release would accept an expiring token for ever, so it never gets its hash.</summary>
public sealed class ExpiringTokenTests
{
    private const long Start = 1_800_000_000_000_000;
    private const long Day = 86_400_000_000;

    [Fact]
    public void OlderNodeAndDowngradeFile_GetNoHash_AndTheirEditsKeepTheTokenAndItsExpiry()
    {
        using var s1 = new CurrentNode("s1");
        using var s3 = new CurrentNode("s3");
        var older = new ReleasedNode("s2");
        s1.Store.Change(_ => UserRecord.Create("p-1", "ci", [], "a-first", Start) with { ExpiresAt = Start + Day });
        Exchange(s1, older);
        s1.SetToken("p-1", "a-second", Start + 10);
        older.EditUser("p-1", "renamed", [], Start + 20);

        Exchange(s1, older);
        Exchange(s3, older);
        Exchange(s1, s3);
        s1.Restart();

        Assert.DoesNotContain("a-", Assert.Single(older.Users).Sha256, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "a-second", File.ReadAllText(s1.Options.OwnFile("people.json")), StringComparison.Ordinal);
        Assert.All([s1, s3], node => Assert.Equal(("renamed", "a-second", Start + 10 + Day),
            node.Store.All.Records.Select(token => (token.Name, token.Sha256, token.ExpiresAt ?? 0)).Single()));
    }

    private static void Exchange(ReplicaNode first, ReplicaNode second)
    {
        var queue = new Queue<(ReplicaNode From, PeerMessage Message)>(first.BeginRound().Select(one => (first, one)));
        for (var sent = 0; queue.TryDequeue(out var next); sent++)
        {
            Assert.InRange(sent, 0, 100);
            var receiver = next.From == first ? second : first;
            foreach (var reply in receiver.Receive(next.Message with { Node = next.From.Name }))
                queue.Enqueue((receiver, reply));
        }
    }
}
