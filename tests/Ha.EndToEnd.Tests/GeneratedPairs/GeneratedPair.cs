using System.Globalization;

namespace Ha.EndToEnd.Tests.GeneratedPairs;

/// <summary>What differs between the two nodes of a pair. Index 0 is s1.</summary>
/// <param name="Weights">Of each script, and last of the tracked interface.</param>
internal sealed record GeneratedNode(int Index, int Priority, bool IsMaster, bool Preempts, int Delay, int[] Weights)
{
    public string Name => $"s{Index + 1}";

    /// <summary>keepalived ignores <c>nopreempt</c> in a MASTER, and at priority 255.</summary>
    public bool TakesGroupsBack => Preempts || IsMaster || Priority == 255;
}

/// <summary>The keepalived.conf of a pair, from a seed.</summary>
internal sealed class GeneratedPair
{
    public const string Uplink = "uplink";

    /// <summary>A <c>preempt_delay</c> that ends during a step, and one that outlasts the test.</summary>
    private const int ShortDelay = 1, LongDelay = 600;

    private readonly Random random;
    private readonly bool hasVirtualMac, isUnicast, hasOtherNames, isOneFile;

    public GeneratedPair(Random random)
    {
        this.random = random;
        (IsV6, hasVirtualMac, HasVrrpNetwork, hasOtherNames, isOneFile) =
            (OneIn(3), OneIn(3), OneIn(3), OneIn(3), OneIn(2));
        isUnicast = !hasVirtualMac && !IsV6 && OneIn(2);
        Interval = IsV6 || !OneIn(8) ? 0.4 : 1;
        var high = Pick(255, 254, random.Next(240, 255), random.Next(2, 30), random.Next(30, 240), 101, 150);
        var low = Math.Max(1, high - Pick(high == 255 ? 1 : 0, 1, 2, 5, 10, 50));
        var (preferred, hasMaster) = (random.Next(2), OneIn(3));
        int[] weights = [.. Enumerable.Range(0, random.Next(2, 5)).Select(_ => Weight())];
        var (preempts, delay) = (!OneIn(3), Delay());
        Nodes = [.. Enumerable.Range(0, 2).Select(index => new GeneratedNode(index, index == preferred ? high : low,
            IsMaster: hasMaster && index == preferred && high > low, OneIn(5) ? !preempts : preempts,
            OneIn(4) ? Delay() : delay, [.. weights.Select(weight => OneIn(8) ? Weight() : weight)]))];
    }

    public GeneratedNode[] Nodes { get; }

    public bool IsV6 { get; }

    public bool HasVrrpNetwork { get; }

    /// <summary>
    /// The IPv6 macvlan of keepalived 2.2.7 answers ARP for its host. Both hosts have its MAC address, so IPv4 unicast
    /// between them fails for seconds. That fault would strike only the agent.
    /// </summary>
    public bool DisruptsUnicast => IsV6 && hasVirtualMac;

    /// <summary><c>advert_int</c> in seconds.</summary>
    public double Interval { get; }

    /// <summary>The names of the checks as the import writes them, in the order of the weights.</summary>
    public List<string> Checks =>
        [.. Enumerable.Range(0, Nodes[0].Weights.Length - 1).Select(static number => $"c{number}"), $"link-{Uplink}"];

    /// <summary>The longest time that keepalived needs to react: a probe, four intervals and a short delay.</summary>
    public TimeSpan ReactionTime =>
        TimeSpan.FromSeconds(1.5 + (4 * Interval) + (Nodes.Any(static node => node.Delay == ShortDelay) ? 1 : 0));

    public static string FailureFile(string check) => $"/var/{check}-fails";

    public string ClientInterface(GeneratedNode node) => hasOtherNames && node.Index == 1 ? "ens18" : "eth0";

    public string VrrpInterface(GeneratedNode node) =>
        !HasVrrpNetwork ? ClientInterface(node) : hasOtherNames && node.Index == 1 ? "ens19" : "eth1";

    public string VrrpAddress(GeneratedNode node) => $"{(HasVrrpNetwork ? "10.9.0" : "192.168.1")}.{202 + node.Index}";

    /// <param name="router">Both products run on the same hosts, each with its own router id and address.</param>
    public string Address(int router) => IsV6 ? $"fd00:5::{router}" : $"192.168.1.{router}";

    /// <summary>The node's own file, or the common one with a <c>@NAME</c> line for each difference.</summary>
    public string File(GeneratedNode node, int router)
    {
        if (!isOneFile) return string.Join('\n', Lines(node, router)) + "\n";
        return string.Concat(Lines(Nodes[0], router).Zip(Lines(Nodes[1], router), static (first, second) =>
            first == second ? $"{first}\n" : $"{OnHost("s1", first)}{OnHost("s2", second)}"));

        static string OnHost(string host, string line) => line.Length == 0 ? "" : $"@{host} {line}\n";
    }

    private List<string> Lines(GeneratedNode node, int router)
    {
        var scripts = Checks[..^1];
        var device = HasVrrpNetwork ? $" dev {ClientInterface(node)}" : "";
        return
        [
            "global_defs {", "script_user root", "}",
            .. scripts.SelectMany((check, number) => (string[])
            [
                $"vrrp_script {check} {{", $"script \"/usr/bin/test ! -e {FailureFile(check)}\"", "timeout 20",
                $"weight {node.Weights[number]}", "}",
            ]),
            "vrrp_instance web {", node.IsMaster ? "state MASTER" : "state BACKUP", $"interface {VrrpInterface(node)}",
            $"virtual_router_id {router}", $"priority {node.Priority}", Interval < 1 ? "version 3" : "",
            string.Create(CultureInfo.InvariantCulture, $"advert_int {Interval}"), node.Preempts ? "" : "nopreempt",
            node.Delay > 0 ? $"preempt_delay {node.Delay}" : "", hasVirtualMac ? "use_vmac" : "",
            .. isUnicast ? (string[])["unicast_peer {", VrrpAddress(Nodes[1 - node.Index]), "}"] : [],
            "virtual_ipaddress {", IsV6 ? $"fe80::{router}/64{device}" : "",
            $"{Address(router)}/{(IsV6 ? 64 : 24)}{device}", "}",
            "track_script {", .. scripts, "}", "track_interface {", $"{Uplink} weight {node.Weights[^1]}", "}", "}",
        ];
    }

    private bool OneIn(int count) => random.Next(count) == 0;

    private int Pick(params int[] values) => values[random.Next(values.Length)];

    private int Weight() => Pick(0, 0, 2, 5, 20, -1, -2, -10, -20, -60, random.Next(-253, 254));

    private int Delay() => Pick(0, 0, 0, ShortDelay, LongDelay);
}
