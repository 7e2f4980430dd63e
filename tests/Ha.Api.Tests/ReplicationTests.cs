using System.Text.Json;
using Ha.Api.Access.Users;
using Ha.Api.Alerts.Webhooks;

namespace Ha.Api.Tests;

/// <summary>No merge undoes a revocation, and all nodes end with the same users and webhooks.</summary>
public sealed class ReplicationTests
{
    private const long Start = 1_800_000_000_000_000;
    private const long Hour = 3_600_000_000;
    private const int MaxMessage = 256 * 1024;
    private static readonly ImmutableArray<Right> Both = [Right.Operate, Right.Configure];

    [Theory]
    [Trait(Category.Name, Category.Ci)]
    [InlineData(false)]
    [InlineData(true)]
    public void RandomEditsPartitionsAndRestarts_UndoNoRevocation(bool withReleasedNode) =>
        RunSeeds(1, 2, withReleasedNode);

    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [InlineData(false)]
    [InlineData(true)]
    public void RandomEditsPartitionsAndRestarts_UndoNoRevocation_WithMoreSeeds(bool withReleasedNode) =>
        RunSeeds(100, 25, withReleasedNode);

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void Revocations_WinOverLaterEditsOnTheOtherSide(bool revokerIsReleased, bool editorIsReleased)
    {
        using var s1 = new CurrentNode("s1");
        using var s2 = new CurrentNode("s2");
        ReplicaNode revoker = revokerIsReleased ? new ReleasedNode("s1") : s1;
        ReplicaNode editor = editorIsReleased ? new ReleasedNode("s2") : s2;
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
            editor.Users.Select(user => (user.Name, user.Rights, user.Sha256)));
        Assert.Equal([("https://new", "new", EventSeverity.Error)],
            editor.Webhooks.Select(webhook => (webhook.Url, webhook.Secret, webhook.MinimumSeverity)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void ReplacedAddressAndKey_WinOverANewFormat_AndOverANodeThatWasUpgradedWhileCutOff(bool upgraded)
    {
        using var s1 = new CurrentNode("s1");
        using var s2 = new CurrentNode("s2");
        s1.AddWebhook(Webhook("w", Start));
        s1.EditWebhook("w", webhook => webhook with { Url = "https://new", Secret = "new" }, Start + 10);

        // The migration gives every setting the stamp of the last change, as a new row has it.
        s2.AddWebhook(Webhook("w", Start) with { ChangedAt = upgraded ? Start + Hour : Start });
        if (!upgraded) s2.EditWebhook("w", webhook => webhook with { Format = WebhookFormat.Slack }, Start + Hour);
        Converge(s2, s1);

        Assert.Equal([("https://new", "new")], s2.Webhooks.Select(webhook => (webhook.Url, webhook.Secret)));
    }

    [Fact]
    public void DowngradeAndUpgrade_KeepTheUsers_AndWhatTheOlderReleaseChanged()
    {
        using var s1 = new CurrentNode("s1");
        foreach (var id in new[] { "deleted", "kept", "renewed" }) s1.AddUser(id, id, Both, $"old-{id}", Start);
        var file = s1.Options.OwnFile("people.json");

        var users = JsonSerializer.Deserialize(File.ReadAllBytes(file), ApiJson.Shared.LegacyUsers)!.People;
        Assert.Equal(s1.Users, users);
        File.WriteAllBytes(file, JsonSerializer.SerializeToUtf8Bytes(new(
        [
            users[0] with { Sha256 = "", ChangedAt = Start + 1 }, users[1],
            users[2] with { Sha256 = "new", Rights = "Read", TokenSince = Start + 1, ChangedAt = Start + 1 },
        ]), ApiJson.Shared.LegacyUsers));
        s1.Restart();

        Assert.Equal([("old-kept", "Read,Operate,Configure"), ("new", "Read")],
            s1.Users.Select(user => (user.Sha256, user.Rights)));
    }

    [Fact]
    public void PermissionGrantedAfterItsRevocation_IsHeld_AlsoWithASlowClockAndAReleasedNode()
    {
        using var s1 = new CurrentNode("s1");
        using var s2 = new CurrentNode("s2");
        var s3 = new ReleasedNode("s3");
        s3.AddUser("u", "anna", Both, "token", Start);
        Converge(s1, s2, s3);
        s1.EditUser("u", "anna", [], Start + Hour);
        Converge(s1, s2, s3);

        s2.EditUser("u", "anna", Both, Start - Hour);
        Converge(s1, s2, s3);
        s3.EditUser("u", "anna", [.. Both, Right.Fence], Start - Hour);
        Converge(s1, s2, s3);

        Assert.Equal("Read,Operate,Fence,Configure", s1.Users.Single().Rights);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void SameNameOnBothSides_StaysWithTheEarlierUser(bool reversed)
    {
        using var s1 = new CurrentNode("s1");
        using var s2 = new CurrentNode("s2");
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
        using var s1 = new CurrentNode("s1");
        using var s2 = new CurrentNode("s2");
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

    private static void RunSeeds(int first, int count, bool withReleasedNode)
    {
        foreach (var seed in Enumerable.Range(first, count))
        {
            using var s1 = new CurrentNode("s1");
            using var s2 = new CurrentNode("s2");
            using var s3 = new CurrentNode("s3");
            new RandomRun(seed, withReleasedNode ? [s1, new ReleasedNode("s2")] : [s1, s2, s3]).Run();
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
            Assert.Equal(nodes[0].Users.Select(Content), node.Users.Select(Content));
            Assert.Equal(nodes[0].Webhooks.Select(Content), node.Webhooks.Select(Content));
        }
    }

    private static object Content(LegacyUser user) => (user.Id, user.Name, user.Rights, user.Sha256);

    private static object Content(SharedWebhook webhook) => webhook with { ChangedAt = 0 };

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
                    revokedOn[node].UnionWith(all);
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
                    // A released node cannot restore a permission, and its revocations are ordered by its clock.
                    var toggles = user.Has(right) || !nodes.OfType<ReleasedNode>().Any();
                    node.EditUser(user.Id, user.Name,
                        [.. Both.Where(each => user.Has(each) != (toggles && each == right))], now);
                    break;
                case 5 or 6 when user is not null:
                    node.EditUser(user.Id, name, [.. Both.Where(user.Has)], now);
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
            revokedOn[node].UnionWith(before.Except(after));
            foreach (var granted in after.Except(before)) Restore(node, granted);
        }

        // A grant cancels the revocations that its node has merged. The others must still win.
        private void Restore(ReplicaNode granter, string permission)
        {
            revokedOn[granter].Remove(permission);
            if (permission.Split(' ') is not [var id, var right] || granter is not CurrentNode current) return;
            var seen = Record(current)!.Restored;
            foreach (var other in nodes.OfType<CurrentNode>().Where(other => Record(other)?.Revoked
                .All(revocation => seen.GetValueOrDefault(revocation.Key) >= revocation.Value) ?? false))
                revokedOn[other].Remove(permission);

            PermissionRecord? Record(CurrentNode node) =>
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
                Both.Where(user.Has).Select(right => $"{user.Id} {right}").Append(user.Id)
                    .Append(user.Sha256.StartsWith("token", StringComparison.Ordinal) ? user.Sha256 : user.Id)),
            .. node.Webhooks.SelectMany(static webhook => new[] { webhook.Id, webhook.Url, webhook.Secret }),
        ];

        private T Pick<T>(IReadOnlyList<T> items) => items[random.Next(items.Count)];
    }
}
