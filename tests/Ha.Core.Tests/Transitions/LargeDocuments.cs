using System.Text.Json;

namespace Ha.Core.Tests.Transitions;

/// <summary>Cluster configurations of any size, in the shapes that stress the planner.</summary>
internal static class LargeDocuments
{
    // The longest group that a configuration may have.
    private const int MaxMembers = 200;

    private static readonly Dictionary<string, Func<int, object>> Shapes = new()
    {
        ["group of addresses"] = static count => new { resources = Addresses(count), groups = LongGroups(count) },
        ["group of services"] = static count => new { resources = Services(count), groups = LongGroups(count) },
        ["addresses, then services"] = static count => new
        {
            resources = Addresses(count).Zip(Services(count))
                .Select((pair, i) => i % MaxMembers < Math.Min(count, MaxMembers) / 2 ? pair.First : pair.Second),
            groups = LongGroups(count),
        },
        ["many groups"] = static count => new { resources = Addresses(count), groups = Groups(count, 2) },
        ["many clones"] = static count => new
        {
            resources = Services(count), clones = Each(0, count, static i => new { id = $"c{i}", resource = $"r{i}" }),
        },
        ["addresses that follow a clone"] = static count => BehindClone(count, MaxMembers),
        ["many groups that follow a clone"] = static count => BehindClone(count, 2),
        ["chain of long groups"] = static count =>
        {
            var groups = Groups(count, Math.Min(count / 2, MaxMembers)).ToList();
            var orders = Each(1, groups.Count,
                static i => new { id = $"order-{i}", first = $"g{i - 1}", then = $"g{i}" });
            return new { resources = Addresses(count), groups, orders };
        },
        ["services that follow a long group"] = static count =>
        {
            var members = Math.Min(count / 2, MaxMembers);
            return new
            {
                resources = Addresses(members).Concat(Services(count).Skip(members)), groups = LongGroups(members),
                orders = Each(members, count, static i => new { id = $"order-{i}", first = "g0", then = $"r{i}" }),
            };
        },
        ["chain of constraints"] = static count => new
        {
            resources = Services(count), colocations = Colocations(count, 1, "INFINITY"), orders = Orders(count),
        },
        ["chain of preferences"] = static count => new
        {
            resources = Services(count), colocations = Colocations(count, 1, 100),
        },
        // The number of paths from the first resource to the last grows like the Fibonacci numbers.
        ["ladder of colocations"] = static count => new
        {
            resources = Services(count),
            colocations = Colocations(count / 2, 1, "INFINITY").Concat(Colocations(count / 2, 2, "INFINITY")),
        },
    };

    public static IEnumerable<string> Names => Shapes.Keys;

    public static string Text(string shape, int resources) => JsonSerializer.Serialize(Shapes[shape](resources))
        .Insert(1, """
            "options": { "noQuorumPolicy": "ignore" }, "resourceDefaults": { "multipleActive": "stopUnexpected" },
            """);

    private static object BehindClone(int count, int groupSize)
    {
        var groups = Groups(count - 1, groupSize).ToList();
        return new
        {
            resources = Addresses(count - 1).Append(new { id = "proxy", type = "systemd:proxy" }),
            groups,
            clones = new[] { new { id = "proxies", resource = "proxy" } },
            colocations = Each(0, groups.Count,
                static i => new { id = $"with-proxy-{i}", resource = $"g{i}", with = "proxies" }),
            orders = Each(0, groups.Count,
                static i => new { id = $"proxy-first-{i}", first = "proxies", then = $"g{i}", kind = "optional" }),
        };
    }

    private static IEnumerable<object> Addresses(int count) => Each(0, count, static i => new
    {
        id = $"r{i}", type = "builtin:vip", parameters = new { address = $"10.1.{i / 250}.{1 + (i % 250)}" },
    });

    private static IEnumerable<object> Services(int count) =>
        Each(0, count, static i => new { id = $"r{i}", type = $"systemd:r{i}" });

    private static IEnumerable<object> LongGroups(int count) => Groups(count, MaxMembers);

    private static IEnumerable<object> Groups(int count, int size) => Enumerable.Range(0, count).Chunk(size)
        .Select(static (members, group) => new { id = $"g{group}", members = members.Select(static i => $"r{i}") });

    private static IEnumerable<object> Colocations(int count, int distance, object score) => Each(distance, count,
        i => new { id = $"with-{distance}-{i}", resource = $"r{i}", with = $"r{i - distance}", score });

    private static IEnumerable<object> Orders(int count) =>
        Each(1, count, static i => new { id = $"order-{i}", first = $"r{i - 1}", then = $"r{i}" });

    private static IEnumerable<object> Each(int from, int until, Func<int, object> create) =>
        Enumerable.Range(from, until - from).Select(create);
}
