using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Ha.Agent.Addresses.Routing;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Routing;
using Ha.Lab;
using Ha.Lab.Hosts;

namespace Ha.Agent.Tests.Resources;

/// <summary>The generated configuration and the control sockets, with Debian's BIRD and FRR as neighbors.</summary>
public sealed class RoutingDaemonTests : IDisposable
{
    private const string Address = "203.0.113.10", Example = "/usr/share/bird2/bird.conf";

    private readonly string root = Directory.CreateTempSubdirectory().FullName;

    public RoutingDaemonTests()
    {
        foreach (var path in (string[])[Example, "/etc/bird/bird.conf"])
        {
            Directory.CreateDirectory(Path.GetDirectoryName(root + path)!);
            File.Copy(Example, root + path);
        }
    }

    private string Main => root + "/etc/bird/bird.conf";

    [Fact]
    public void DebiansExample_IsReplacedOnce_AndTheGeneratedFileFollowsTheConfiguration()
    {
        var (files, routing) = (new BirdFiles(root), Routing("2001:db8::1"));
        Assert.False(files.Update(null, "s1"));
        Assert.False(files.IsOwn);

        Assert.True(files.Update(routing, "s1"));
        File.AppendAllText(Main, "# an administrator's line\n");
        var edited = File.ReadAllText(Main);

        Assert.False(files.Update(routing, "s1"));
        Assert.True(files.Update(routing with { Neighbors = [] }, "s1"));
        Assert.True(files.Update(null, "s1"));
        Assert.Equal((true, edited), (files.IsIncluded, File.ReadAllText(Main)));
        Assert.False(File.GetUnixFileMode(root + BirdText.GeneratedPath).HasFlag(UnixFileMode.OtherRead));
    }

    [Fact]
    public void AnEditedConfiguration_IsNeitherChangedNorReloaded()
    {
        File.AppendAllText(Main, $"# include \"{BirdText.GeneratedPath}\";\n");
        var before = File.ReadAllText(Main);

        Assert.False(new BirdFiles(root).Update(Routing("2001:db8::1"), "s1"));

        Assert.Equal(before, File.ReadAllText(Main));
    }

    [Fact]
    public void BirdAndFrr_ReportTheirSessionAndWhatTheyAnnounce()
    {
        using var lab = new Laboratory(new Dictionary<string, string>());
        var (birdHost, frrHost) = (lab.Client, lab.Gateway);
        var (toFrr, toBird) = (Routing(frrHost.Address), Routing(birdHost.Address));
        var (bird, frr) = (new BirdDaemon($"{root}/bird.ctl"), new FrrDaemon($"{root}/bgpd.vty"));
        Assert.Equal(WaitKind.Service, SessionReading.Of(bird, toFrr).ConditionOf(Address).Kind);

        File.WriteAllText(Main,
            $"router id 10.0.0.1; protocol device {{}} protocol bfd {{}}\n{BirdText.Generated(toFrr)}");
        using var birdProcess = birdHost.StartServer("bird", "bird", "-f", "-c", Main, "-s", $"{root}/bird.ctl");
        Await(() => SessionReading.Of(bird, toFrr).ConditionOf(Address).Kind == WaitKind.Network);
        using var frrProcess = StartFrr(frrHost, FrrText.Advice(toBird, "10.0.0.2", existing: []));

        foreach (var (host, daemon, routing) in
            ((LabHost, IRoutingDaemon, NodeRouting)[])[(birdHost, bird, toFrr), (frrHost, frr, toBird)])
        {
            Await(() => SessionReading.Of(daemon, routing).ConditionOf(Address).IsNone);
            var reading = SessionReading.Of(daemon, routing);
            Assert.NotNull(reading.FindObstacle(Address));
            foreach (var address in (string[])["203.0.113.11", Address])
                host.Run("ip", "addr", "add", address, "dev", "lo");
            Await(() => reading.FindObstacle(Address) is null);
            Assert.NotNull(reading.FindObstacle("203.0.113.11"));
            host.Run("ip", "addr", "del", $"{Address}/32", "dev", "lo");
            Await(() => reading.FindObstacle(Address) is not null);
        }

        Assert.Null(bird.Reload());
        File.AppendAllText(Main, "nonsense");
        Assert.NotNull(bird.Reload());
    }

    [Theory]
    [InlineData("bird3", "", true)]
    [InlineData("none", "", true)]
    [InlineData("none", "router id 10.0.0.1;", false)]
    public void ExampleOfBird3OrTheRpm_IsReplacedUnlessEdited(string copy, string edit, bool isReplaced)
    {
        Directory.Move($"{root}/usr/share/bird2", $"{root}/usr/share/{copy}");
        File.AppendAllText(Main, edit);

        Assert.Equal(isReplaced, new BirdFiles(root).Update(Routing("2001:db8::1"), "s1"));
    }

    [Fact]
    public void FrrsLines_ImportNothingAndSetTheBfdInterval_AndBfdAndAddPathAreRead()
    {
        using var lab = new Laboratory(new Dictionary<string, string>());
        var (birdHost, frrHost) = (lab.Client, lab.Gateway);
        var (bird, frr) = (new BirdDaemon($"{root}/bird.ctl"), new FrrDaemon($"{root}/bgpd.vty"));
        var bgp = Routing("").Bgp with { Bfd = true, BfdInterval = TimeSpan.FromMilliseconds(700) };
        var toFrr = Routing(frrHost.Address) with { Bgp = bgp };
        var toBird = Routing(birdHost.Address) with { Bgp = bgp };
        birdHost.Run("nft", "table ip t { chain c { type filter hook input priority 0; udp dport 3784 drop; }; }");
        foreach (var host in (LabHost[])[birdHost, frrHost]) host.Run("ip", "addr", "add", Address, "dev", "lo");
        File.WriteAllText(Main, "router id 10.0.0.1; protocol device {} protocol bfd {}\n"
            + BirdText.Generated(toFrr).Replace("import", "add paths rx; import", StringComparison.Ordinal));
        using var birdProcess = birdHost.StartServer("bird", "bird", "-f", "-c", Main, "-s", $"{root}/bird.ctl");
        using var frrProcess = StartFrr(frrHost, FrrText.Advice(toBird, "10.0.0.2", existing: [])
            + $"\nrouter bgp {bgp.LocalAs}\n neighbor {birdHost.Address} addpath-tx-all-paths");
        SessionReading[] Both() => [SessionReading.Of(bird, toFrr), SessionReading.Of(frr, toBird)];
        JsonNode Show(string what) =>
            JsonNode.Parse(Command.Run(["vtysh", "--vty_socket", root, "-c", $"show {what} json"]))!;

        Await(() => Both().All(static one => one.FindObstacle(Address) is null && one.FindWithoutBfd().Count == 1));
        birdHost.Run("nft", "delete table ip t");
        Await(() => Both().All(static one => one.FindObstacle(Address) is null && one.FindWithoutBfd().Count == 0));

        Assert.Equal(700, (int)Show("bfd peers")[0]!["transmit-interval"]!);
        Assert.NotNull(Assert.Single(Show($"bgp ipv4 unicast {Address}/32")["paths"]!.AsArray())!["advertisedTo"]);
    }

    public void Dispose() => Directory.Delete(root, recursive: true);

    private static NodeRouting Routing(string neighbor)
    {
        ImmutableArray<BgpNeighbor> neighbors = [new() { Address = neighbor, As = 4_200_000_000 }];
        return new(new() { LocalAs = 4_200_000_000, Neighbors = neighbors, Bfd = false }, neighbors, [Address]);
    }

    private void Await(Func<bool> condition) => LabClock.WaitUntil(condition, TimeSpan.FromSeconds(60), () =>
        Command.Try(["birdc", "-s", $"{root}/bird.ctl", "show protocols all"]).Output
        + Command.Try(["vtysh", "--vty_socket", root, "-c", $"show bgp ipv4 {Address}"]).Output);

    private Lab.Hosts.Daemon StartFrr(LabHost host, string configuration)
    {
        File.SetUnixFileMode(root, (UnixFileMode)0b111_111_111);
        File.WriteAllText($"{root}/frr.conf", configuration + "\n");
        return host.StartServer("frr", "unshare", "--mount", "sh", "-ec", $"""
            mount -t tmpfs none /run; mount -t tmpfs none /var/tmp; mkdir -m 777 /run/frr
            for name in zebra bfdd bgpd; do /usr/lib/frr/$name -d -P 0 -f /dev/null --vty_socket {root}; done
            vtysh --vty_socket {root} -f {root}/frr.conf
            """);
    }
}
