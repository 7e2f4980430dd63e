using Ha.Api.Access.Users;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Primitives;

namespace Ha.Api.Tests;

/// <summary>No merge undoes a revocation, and all nodes end with the same users and webhooks.</summary>
public sealed class ReplicationTests
{
    private const long Start = 1_800_000_000_000_000;
    private const long Hour = 3_600_000_000;
    private const int MaxMessage = 256 * 1024;
    private static readonly ImmutableArray<Right> Both = [Right.Operate, Right.Configure];

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void RandomEditsPartitionsAndRestarts_UndoNoRevocation() => RunSeeds(1, 2);

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void RandomEditsPartitionsAndRestarts_UndoNoRevocation_WithMoreSeeds() => RunSeeds(100, 25);

    [Fact]
    public void Revocations_WinOverLaterEditsOnTheOtherSide()
    {
        using var revoker = new ReplicaNode("s1");
        using var editor = new ReplicaNode("s2");
        foreach (var id in new[] { "deleted", "lowered", "renewed" }) revoker.AddUser(id, id, Both, $"old-{id}", Start);
        revoker.AddWebhook(Webhook("changed", Start));
        revoker.AddWebhook(Webhook("deleted", Start));
        Converge(revoker, editor);

        revoker.SetToken("deleted", "", Start + 10);
        revoker.EditUser("lowered", "lowered", [Right.Operate], Start + 10);
        revoker.SetToken("renewed", "new", Start + 10);
        revoker.EditWebhook("changed", webhook => webhook with { Url = "https://new", Secret = "new" }, Start + 10);
        revoker.RemoveWebhook("deleted", Start + 10);
        foreach (var user in editor.Users) editor.EditUser(user.Id, $"{user.Name} 2", Both, Start + Hour);
        foreach (var webhook in editor.Webhooks)
            editor.EditWebhook(webhook.Id, own => own with { MinimumSeverity = EventSeverity.Error }, Start + Hour);
        Converge(editor, revoker);

        Assert.Equal([("lowered 2", "Read,Operate", "old-lowered"), ("renewed 2", "Read,Operate,Configure", "new")],
            editor.Users.Select(user => (user.Name, RightsOf(user), user.Sha256)));
        Assert.Equal([("https://new", "new", EventSeverity.Error)],
            editor.Webhooks.Select(webhook => (webhook.Url, webhook.Secret, webhook.MinimumSeverity)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void ReplacedAddressAndKey_WinOverANewFormat_AndOverANodeThatWasUpgradedWhileCutOff(bool upgraded)
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        s1.AddWebhook(Webhook("w", Start));
        s1.EditWebhook("w", webhook => webhook with { Url = "https://new", Secret = "new" }, Start + 10);

        // The migration gives every setting the stamp of the last change, as a new row has it.
        s2.AddWebhook(Webhook("w", Start) with { ChangedAt = upgraded ? Start + Hour : Start });
        if (!upgraded) s2.EditWebhook("w", webhook => webhook with { Format = WebhookFormat.Slack }, Start + Hour);
        Converge(s2, s1);

        Assert.Equal([("https://new", "new")], s2.Webhooks.Select(webhook => (webhook.Url, webhook.Secret)));
    }

    [Fact]
    public void RenewedToken_KeepsItsLifetime_ThroughAConcurrentEdit()
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        s1.Store.Change(static _ => UserRecord.Create("u", "ci", [], "first", Start) with { ExpiresAt = Start + Hour });
        Converge(s1, s2);

        s1.SetToken("u", "second", Start + 10);
        s2.EditUser("u", "renamed", [], Start + 20);
        Converge(s1, s2);

        Assert.Equal([("renamed", "second", Start + 10 + Hour)],
            s2.Users.Select(static user => (user.Name, user.Sha256, user.ExpiresAt ?? 0)));
    }

    // Otherwise the digests would differ for ever, or 0.5.0 would reject the record.
    [Fact]
    public void StoredFingerprints_AreSentBackUnchanged()
    {
        using var s1 = new ReplicaNode("s1");
        s1.AddUser("u", "anna", Both, "first", Start);
        Assert.Contains("\"knownTokens\":[]", Stored(), StringComparison.Ordinal);
        var renewed = s1.Users[0].WithToken("second", Start + 10) with { KnownTokens = ["a1"] };
        Replica<UserRecord> theirs = new([renewed], []);

        s1.Store.Merge(theirs);
        s1.Restart();

        Assert.Equal(UserFiles.Serialize(theirs), UserFiles.Serialize(s1.Store.All));

        string Stored() => File.ReadAllText(s1.Options.OwnFile("users.json"));
    }

    [Fact]
    public void PermissionGrantedAfterItsRevocation_IsHeld_AlsoWithASlowClock()
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        s1.AddUser("u", "anna", Both, "token", Start);
        s1.EditUser("u", "anna", [], Start + Hour);
        Converge(s1, s2);

        s2.EditUser("u", "anna", Both, Start - Hour);
        Converge(s1, s2);

        Assert.Equal("Read,Operate,Configure", RightsOf(s1.Users.Single()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void SameNameOnBothSides_StaysWithTheEarlierUser(bool reversed)
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        s1.AddUser("p-00000000aaaaaaaa", "Anna", Both, "later", Start + 1);
        s2.AddUser("p-00000000bbbbbbbb", "anna", [], "earlier", Start);

        Converge(reversed ? [s2, s1] : [s1, s2]);

        Assert.Equal([("Anna-aaaaaaaa", "later"), ("anna", "earlier")],
            s1.Users.Select(user => (user.Name, user.Sha256)));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void MoreRemovalsThanFitIntoAReply_AllReachTheOtherNode()
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        s1.AddUser("first", "anna", Both, "token", Start);
        s1.AddWebhook(Webhook("first", Start));
        Converge(s1, s2);

        s1.SetToken("first", "", Start + 1);
        s1.RemoveWebhook("first", Start + 1);
        s1.Store.Merge(new([], [.. Enumerable.Range(0, 25_000).Select(number => $"p-{number:x16}")]));
        s1.Write(db => db.Removed.AddRange(Enumerable.Range(0, 1200)
            .Select(number => new RemovedWebhook { Id = $"wh-{number}", AtMicroseconds = Start + Hour })));
        s1.Restart();
        Converge(s2, s1);

        Assert.Equal((0, 0, 25_001), (s2.Users.Count, s2.Webhooks.Count, s2.Store.All.Removed.Length));
    }

    private static void RunSeeds(int first, int count)
    {
        foreach (var seed in Enumerable.Range(first, count))
        {
            using var s1 = new ReplicaNode("s1");
            using var s2 = new ReplicaNode("s2");
            using var s3 = new ReplicaNode("s3");
            new RandomRun(seed, [s1, s2, s3]).Run();
        }
    }

    private static SharedWebhook Webhook(string id, long now) =>
        new(id, $"https://{id}", $"key-{id}", true, null, EventSeverity.Info, "[]", now, now);

    private static void Converge(params ReplicaNode[] nodes)
    {
        for (var round = 0; round < 2; round++)
            foreach (var node in nodes) Exchange(node, nodes, static () => false);
        foreach (var node in nodes.Skip(1))
        {
            Assert.Equal(UserFiles.Serialize(nodes[0].Store.All), UserFiles.Serialize(node.Store.All));
            Assert.Equal(nodes[0].Webhooks, node.Webhooks);
        }
    }

    private static string RightsOf(UserRecord user) => string.Join(',', user.RightsOf());

    private static void Exchange(ReplicaNode starter, ReplicaNode[] reachable, Func<bool> isLost)
    {
        var queue = new Queue<(ReplicaNode From, PeerMessage Message)>(
            starter.BeginRound().Select(message => (starter, message)));
        for (var sent = 0; queue.TryDequeue(out var next); sent++)
        {
            Assert.True(sent < 200 && next.Message.Text.Length <= MaxMessage);
            foreach (var node in reachable.Where(node =>
                node != next.From && (next.Message.Node ?? node.Name) == node.Name && !isLost()))
            {
                foreach (var reply in node.Receive(next.Message with { Node = next.From.Name }))
                    queue.Enqueue((node, reply));
            }
        }
    }

    /// <summary>
    /// Epochs of edits with partial exchanges, lost messages and restarts; each ends with a healed cluster. A
    /// credential is an id, a token, an address, a key or a permission, as a string.
    /// </summary>
    private sealed class RandomRun(int seed, ReplicaNode[] nodes)
    {
        private readonly Random random = new(seed);
        private readonly Dictionary<ReplicaNode, HashSet<string>> revokedOn =
            nodes.ToDictionary(static node => node, static _ => new HashSet<string>());

        private long time = Start;

        public void Run()
        {
            var skew = nodes.ToDictionary(static node => node, _ => random.Next(-1, 2) * Hour);
            for (var epoch = 0; epoch < 6; epoch++)
            {
                for (var step = 0; step < 12; step++)
                {
                    var node = nodes[random.Next(nodes.Length)];
                    var action = random.Next(10);
                    if (action == 0) node.Restart();
                    else if (action == 1) Exchange(node, [node, Pick(nodes)], () => random.Next(4) == 0);
                    else Edit(node, (time += 1_000_000) + skew[node]);
                    foreach (var each in nodes) AssertRevoked(each, revokedOn[each]);
                }

                Converge(nodes);
                var all = revokedOn.Values.SelectMany(static revoked => revoked).ToHashSet();
                foreach (var node in nodes)
                {
                    AssertRevoked(node, all);
                    revokedOn[node].AddRange(all);
                    Assert.Distinct(node.Users.Select(static user => user.Name));
                }
            }
        }

        private void Edit(ReplicaNode node, long now)
        {
            var before = Credentials(node);
            var fresh = $"{time / 1_000_000}";
            var user = node.Users is { Count: > 0 } users ? Pick(users) : null;
            var webhook = node.Webhooks is { Count: > 0 } webhooks ? Pick(webhooks) : null;
            var name = Pick(["anna", "bert", $"user{fresh}"]);
            if (node.Users.Exists(other => other.Name == name)) name = $"user{fresh}";
            switch (random.Next(12))
            {
                case 0 or 1 when user is not null:
                    node.SetToken(user.Id, random.Next(3) == 0 ? "" : $"token{fresh}", now);
                    break;
                case 2 or 3 or 4 when user is not null:
                    var right = Pick(Both);
                    node.EditUser(user.Id, user.Name,
                        [.. Both.Where(each => user.RightsOf().Contains(each) != (each == right))], now);
                    break;
                case 5 or 6 when user is not null:
                    node.EditUser(user.Id, name, [.. Both.Intersect(user.RightsOf())], now);
                    break;
                case 7 or 8 or 9 when webhook is not null:
                    node.EditWebhook(webhook.Id, own => random.Next(5) switch
                    {
                        0 => own with { Url = $"https://new{fresh}" },
                        1 => own with { Secret = $"new{fresh}" },
                        2 => own with { Enabled = !own.Enabled },
                        3 => own with { Format = own.Format is null ? WebhookFormat.Slack : null },
                        _ => own with { MinimumSeverity = (EventSeverity)random.Next(3) },
                    }, now);
                    break;
                case 10 when webhook is not null && random.Next(2) == 0:
                    node.RemoveWebhook(webhook.Id, now);
                    break;
                default:
                    node.AddUser($"p-{fresh}", name, Both, $"token{fresh}", now);
                    node.AddWebhook(Webhook($"wh-{fresh}", now));
                    break;
            }

            var after = Credentials(node);
            revokedOn[node].AddRange(before.Except(after));
            foreach (var granted in after.Except(before)) Restore(node, granted);
        }

        // A grant cancels the revocations that its node has merged. The others must still win.
        private void Restore(ReplicaNode granter, string permission)
        {
            revokedOn[granter].Remove(permission);
            if (permission.Split(' ') is not [var id, var right]) return;
            var seen = Record(granter)!.Restored;
            foreach (var other in nodes.Where(other => Record(other)?.Revoked
                .All(revocation => seen.GetValueOrDefault(revocation.Key) >= revocation.Value) ?? false))
                revokedOn[other].Remove(permission);

            PermissionRecord? Record(ReplicaNode node) =>
                node.Store.All.Records.FirstOrDefault(user => user.Id == id)?.Permissions[right];
        }

        private void AssertRevoked(ReplicaNode node, HashSet<string> revoked)
        {
            var restored = Credentials(node).Intersect(revoked).ToList();
            Assert.True(restored.Count == 0, $"seed {seed}: {node.Name} has {string.Join(", ", restored)} again");
        }

        private static HashSet<string> Credentials(ReplicaNode node) =>
        [
            .. node.Users.SelectMany(static user =>
                Both.Intersect(user.RightsOf()).Select(right => $"{user.Id} {right}").Append(user.Id)
                    .Append(user.Sha256.StartsWith("token", StringComparison.Ordinal) ? user.Sha256 : user.Id)),
            .. node.Webhooks.SelectMany(static webhook => new[] { webhook.Id, webhook.Url, webhook.Secret }),
        ];

        private T Pick<T>(IReadOnlyList<T> items) => items[random.Next(items.Count)];
    }
}
