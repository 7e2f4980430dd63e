using Ha.Api.Access.Users;

namespace Ha.Api.Tests;

/// <summary>A limit between nodes.</summary>
public sealed class LimitReplicationTests
{
    private static readonly ServiceLimit Shop = ServiceLimit.Of(["shop-*"], ["*.shop.test"]);

    private static readonly ServiceLimit?[] Limits =
        [null, Shop, ServiceLimit.Of(["shop-a", "blog"], ["a.shop.test"]), ServiceLimit.Of(["*"], [])];

    [Fact]
    public void Limit_ReachesAPeer_AndAConcurrentGrantDoesNotLiftIt()
    {
        using ReplicaNode s1 = new("s1"), s2 = new("s2");
        s1.AddUser("p-1", "team", [Right.Operate], "first", 10);
        Send(s1, s2);
        s1.Store.Change(users => users[0].WithLimit(Shop, "s1", 20));
        s2.Store.Change(users => users[0].WithSettings("team", [], "s2", 30)
            .WithSettings("team", [Right.Operate], "s2", 40));

        Send(s1, s2);
        Send(s2, s1);

        Assert.Equal((Shop, Shop), (s1.Users[0].Limit, s2.Users[0].Limit));
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void ConcurrentChanges_Converge_AndNeverPermitMoreThanAnyOfThem()
    {
        foreach (var seed in Enumerable.Range(0, 200))
        {
            var random = new Random(Rounds.Seed(seed));
            var agreed = PermissionRecord.Never.Set(held: true, "", 1);
            for (var stamp = 10L; stamp < 80; stamp += 10)
            {
                var (before, now) = (agreed, stamp);
                var copies = Enumerable.Range(1, 3).Select(node =>
                    before.WithLimit(random.GetItems(Limits, 1)[0], $"s{node}", now + random.Next(5))).ToArray();
                var wanted = copies.Where(copy => !ReferenceEquals(copy, before)).Select(static copy => copy.Limit())
                    .DefaultIfEmpty(before.Limit()).OfType<ServiceLimit>().ToList();
                copies = [.. copies, before];

                random.Shuffle(copies);
                agreed = copies.Aggregate(static (first, second) => first.Merge(second));

                Assert.True(agreed.IsHeld());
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

    private static void Send(ReplicaNode from, ReplicaNode to)
    {
        foreach (var message in to.BeginRound().SelectMany(digests => from.Receive(digests with { Node = to.Name })))
            to.Receive(message with { Node = from.Name });
    }
}
