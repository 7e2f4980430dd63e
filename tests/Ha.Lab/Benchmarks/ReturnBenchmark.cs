using System.Globalization;
using System.Net;
using System.Text;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// <c>bench return</c>: 200 groups of a program and an address, half of them at home on each node. s1 dies and returns,
/// and its groups go home: how long the address of each is on no node.
/// </summary>
internal static class ReturnBenchmark
{
    private const int Groups = 200;
    private const string Program = "/etc/ha.d/unit";

    private const string Script = """
        #!/bin/sh
        case "$1" in
        start) : > "$OCF_RESKEY_state" ;;
        stop) rm -f "$OCF_RESKEY_state" ;;
        monitor) [ -e "$OCF_RESKEY_state" ] || exit 7 ;;
        esac

        """;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(3);

    internal static void Run(int runs, Results results)
    {
        using var cluster = new ReferenceCluster(TimerProfile.Fast);
        foreach (var node in cluster.Nodes)
        {
            node.Node.Write(Program, Script, (UnixFileMode)0b111_101_101);
            node.Node.Write("/var/lib/ha-appliance/cluster.json", Document());
        }

        cluster.StartAgents();
        WaitUntilAtHome(cluster);
        for (var run = 0; run < runs; run++)
        {
            cluster.S1.Node.Die();
            WaitUntil(cluster, static group => group.ActiveOn is ["s2"]);
            LabClock.Pause(TimeSpan.FromSeconds(2));
            cluster.S1.Node.Boot();
            var from = LabClock.Now;
            cluster.S1.StartAgent();
            WaitUntilAtHome(cluster);
            var to = LabClock.Now;
            var outages = Enumerable.Range(0, Groups / 2).Select(group => cluster.Lab.Vip.OwnershipOf(Address(group))
                .WithoutOwner(from, to).Sum(static span => span.Milliseconds)).ToList();
            results.Add($"failback of {2 * Groups} resources: longest outage of a group, ms", "HaAppliance",
                outages.Max());
            results.Add("… outage of the median group, ms", "HaAppliance",
                outages.Order().ElementAt(outages.Count / 2));
            Console.Error.WriteLine("  per group: " + string.Join(' ', outages.Select(static ms => (int)ms)));
            results.Add("… until all have moved, s", "HaAppliance", LabClock.Milliseconds(from, to) / 1000);
        }
    }

    private static void WaitUntilAtHome(ReferenceCluster cluster) =>
        WaitUntil(cluster, static group => group.ActiveOn is [var on] && on == HomeOf(group.Id));

    private static void WaitUntil(ReferenceCluster cluster, Func<GroupSnapshot, bool> condition) =>
        LabClock.WaitUntil(() =>
        {
            // A snapshot of so many is work for the agent: as often as an API gets one, not more.
            LabClock.Pause(TimeSpan.FromMilliseconds(100));
            return cluster.S2.Snapshot is { Transition: null } now && now.Groups.Length == Groups
                && now.Groups.All(group => group.State == GroupState.Active && condition(group));
        }, WaitTimeout, () => "the groups did not stabilize:\n" + cluster.Transcript);

    private static IPAddress Address(int group) => new([10, 77, 0, (byte)(group + 1)]);

    // The first half is at home on s1.
    private static string HomeOf(string group) =>
        int.Parse(group.AsSpan(1), CultureInfo.InvariantCulture) < Groups / 2 ? "s1" : "s2";

    private static string Document()
    {
        var (resources, groups, homes) = (new StringBuilder(), new StringBuilder(), new StringBuilder());
        for (var i = 0; i < Groups; i++)
        {
            var comma = i == 0 ? "\n" : ",\n";
            resources.Append(comma).Append($$"""
                { "id": "unit{{i}}", "type": "exec:{{Program}}", "parameters": { "state": "/run/unit-{{i}}" } },
                { "id": "address{{i}}", "type": "builtin:vip",
                  "parameters": { "address": "{{Address(i)}}", "prefix": "16", "interface": "eth0" } }
                """);
            groups.Append(comma).Append($$"""{ "id": "g{{i}}", "members": [ "unit{{i}}", "address{{i}}" ] }""");
            homes.Append(comma).Append(
                $$"""{ "id": "home{{i}}", "resource": "g{{i}}", "node": "{{HomeOf($"g{i}")}}", "score": 100 }""");
        }

        return $$"""
            { "version": { "epoch": 1, "update": 0 },
              "resources": [{{resources}}], "groups": [{{groups}}], "locations": [{{homes}}] }

            """;
    }
}
