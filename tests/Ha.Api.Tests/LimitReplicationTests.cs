using Ha.Api.Access.Users;

namespace Ha.Api.Tests;

/// <summary>A limit between nodes, of which one may run release 0.4.0.</summary>
public sealed class LimitReplicationTests
{
    private static readonly ServiceLimit Shop = ServiceLimit.Of(["shop-*"], ["*.shop.test"]);

    private static readonly ServiceLimit?[] Limits =
        [null, Shop, ServiceLimit.Of(["shop-a", "blog"], ["a.shop.test"]), ServiceLimit.Of(["*"], [])];

    [Fact]
    public void ReleasedNode_GetsAViewer_AndNeitherItsCopyNorItsGrantLiftsTheLimit()
    {
        using ReplicaNode s1 = new("s1"), released = new("s2"), s3 = new("s3");
        s1.AddUser("p-1", "team", [Right.Operate], "first", 10);
        Send(s1, released);
        s1.Store.Change(users => users[0].WithLimit(Shop, "s1", 20).WithToken("second", 30));

        Send(s1, released, isUnderstood: static text => !text.Contains("\"limits\"", StringComparison.Ordinal));
        var copy = released.Users.Single().Permissions[nameof(Right.Operate)];
        var granted = copy with { GrantedAt = 40, Restored = copy.Revoked };
        released.Store.Change(users => users[0] with
        {
            Permissions = users[0].Permissions.SetItem(nameof(Right.Operate), granted), ChangedAt = 40,
        });
        Send(released, s1);
        Send(released, s3);
        var withoutItsContent = s3.Users.Single().Limit;
        Send(s1, s3);

        Assert.Equal(("second", false, true), (released.Users[0].Sha256, IsHeldIn040(copy), IsHeldIn040(granted)));
        Assert.Equal((Shop, ServiceLimit.Nothing, Shop), (s1.Users[0].Limit, withoutItsContent, s3.Users[0].Limit));
    }

    [Fact]
    public void ConcurrentChanges_Converge_AndNeverPermitMoreThanAnyOfThem()
    {
        foreach (var seed in Enumerable.Range(0, 200))
        {
            var random = new Random(seed);
            var agreed = PermissionRecord.Never.Set(held: true, "", 1);
            for (var stamp = 10L; stamp < 80; stamp += 10)
            {
                var (before, now) = (agreed, stamp);
                var copies = Enumerable.Range(1, 3).Select(node =>
                    before.WithLimit(random.GetItems(Limits, 1)[0], $"s{node}", now + random.Next(5))).ToArray();
                var wanted = copies.Where(copy => !ReferenceEquals(copy, before)).Select(static copy => copy.Limit())
                    .DefaultIfEmpty(before.Limit()).OfType<ServiceLimit>().ToList();
                copies = [.. copies, .. copies.Select(static copy => copy.WithoutLimits()), before];

                random.Shuffle(copies);
                agreed = copies.Aggregate(static (first, second) => first.Merge(second));

                Assert.True(agreed.IsHeld());
                Assert.Equal(wanted.Count == 0, IsHeldIn040(agreed));
                Assert.Equal(wanted.Count == 0, agreed.Limits is null);
                foreach (var id in (string[])["shop-a", "shop-b", "blog", "vault"])
                    Assert.Equal(wanted.TrueForAll(limit => limit.Covers(id)), agreed.Limit()?.Covers(id) ?? true);
            }
        }
    }

    [Fact]
    public void MemberOfSeveralGroups_HasTheLimitsOfTheHighestRole()
    {
        var blog = ServiceLimit.Of(["blog"], []);
        var provider = ProviderRecord.Create("https://id.test", "ha", "", 1).With(new()
        {
            Issuer = "https://id.test", ClientId = "ha",
            Groups =
            [
                new("staff", UserRole.Viewer), new("ops", UserRole.Operator),
                new("shop", UserRole.Operator) { Limit = Shop }, new("blog", UserRole.Operator) { Limit = blog },
            ],
        }, fencing: false, "s1", 2);

        Assert.Equal(Shop, provider.LimitOf(static group => group is "staff" or "shop"));
        Assert.Equal(Shop.Union(blog), provider.LimitOf(static group => group is "shop" or "blog"));
        Assert.Null(provider.LimitOf(static group => group is "shop" or "ops"));
    }

    private static bool IsHeldIn040(PermissionRecord record) => record.GrantedAt > record.AbsentAt
        && record.Revoked.All(revocation => record.Restored.GetValueOrDefault(revocation.Key) >= revocation.Value);

    // Release 0.4.0 ignores a message with an unknown field.
    private static void Send(ReplicaNode from, ReplicaNode to, Func<string, bool>? isUnderstood = null)
    {
        foreach (var message in to.BeginRound().SelectMany(digests => from.Receive(digests with { Node = to.Name })))
            if (isUnderstood?.Invoke(message.Text) != false) to.Receive(message with { Node = from.Name });
    }
}
