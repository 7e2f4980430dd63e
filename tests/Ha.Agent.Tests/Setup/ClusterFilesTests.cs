using System.Collections.Immutable;
using System.Globalization;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Setup;
using Ha.Core.Configuration.Versions;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Setup;

/// <summary>The files that <c>ha-agent setup</c> writes.</summary>
public sealed class ClusterFilesTests : IDisposable
{
    private static readonly NewCluster Cluster = new()
    {
        Node = "s1", Peers = ["s2"], Paths = [new PeerPath("192.0.2.3", "lo")],
    };

    private readonly TemporaryFolder folder = new();

    private AgentPaths Paths => new(folder.Path, folder.Path, folder.Path, "s1");

    private NodeFiles Files => new(Paths);

    public void Dispose() => folder.Dispose();

    [Fact]
    public void WrittenFiles_AreAValidConfigurationWithoutAWarning()
    {
        var reading = Write(Files, Cluster);

        Assert.Empty(reading.Findings);
        Assert.Equal(["s1", "s2"], reading.Configuration!.HaCf.Nodes.ToArray());
        var start = ConfigurationFiles.Read(folder.Path, reading.Configuration, TimeProvider.System);
        Assert.Empty(start.Findings);
        Assert.Equal("s1", Assert.Single(start.Active!.Groups).PreferredNode);
        Assert.Equal(("1.0", "setup"), (start.Active.Version.ToString(), start.History.Current!.Actor));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite,
            File.GetUnixFileMode(Path.Combine(folder.Path, "authkeys")));
        Assert.Equal(["ha.cf", "authkeys", "haresources"], Files.Existing.ToArray());
    }

    [Fact]
    public void DefaultDeadtime_IsTwoSeconds_AndAtLeastTheLeaseAndOneSecond()
    {
        var bootstrap = Write(Files, Cluster).Configuration!;
        var vip = ConfigurationFiles.Read(folder.Path, bootstrap, TimeProvider.System).Active!.Find("vip")!;

        Assert.Equal(TimeSpan.FromSeconds(2), bootstrap.HaCf.Deadtime);
        Assert.InRange(int.Parse(vip.Parameters["lease"], CultureInfo.InvariantCulture),
            1, bootstrap.HaCf.Deadtime.TotalSeconds - 1);
    }

    [Fact]
    public void StateOfAnEarlierCluster_IsMovedAside()
    {
        File.WriteAllText(ConfigurationFiles.DocumentPath(folder.Path), "earlier");
        Directory.CreateDirectory(ConfigurationFiles.HistoryPath(folder.Path));
        var files = Files;

        var bootstrap = Write(files, Cluster).Configuration!;

        Assert.Equal("earlier", File.ReadAllText(ConfigurationFiles.DocumentPath(files.BackupDirectory)));
        Assert.NotNull(ConfigurationFiles.Read(folder.Path, bootstrap, TimeProvider.System).Active!.Find("vip"));
    }

    [Fact]
    public void JoiningNode_GetsTheConfiguration()
    {
        var document = Layout("192.0.2.100").NewDocument("s1", 2) with { Checks = [] };
        var access = new ClusterAccess
        {
            HaCf = "", AuthKeys = "", HaResources = "", SeenFrom = ImmutableSortedDictionary<string, string>.Empty,
        };

        var granted = new Inviting(Paths, Files).Complete(access, Write(Files, Cluster, document).Configuration!);

        var (_, received) = StoredConfiguration.Read(granted.Configuration!)!.Value;
        Assert.Equal(ConfigurationText.Hash(document), ConfigurationText.Hash(received));
    }

    [Theory]
    [InlineData(2, false, false, 300)]
    [InlineData(2, true, false, 10)]
    [InlineData(2, true, true, 300)]
    [InlineData(3, true, false, 300)]
    public void NewPair_TakesOverEarly_AndFastOnlyIfItsAddressesMoveAlone(
        int nodes, bool isFast, bool serviceMoves, int? delayMs)
    {
        var layout = Layout("192.0.2.100") with
        {
            Services = [new() { Id = "web", Type = "systemd:web" }], OnAllNodes = !serviceMoves,
        };

        var options = layout.NewDocument("s1", nodes, isFast).Options!;

        Assert.Equal(delayMs, (int?)options.EarlyTakeover?.TotalMilliseconds);
        Assert.Equal(nodes == 2, options.StallTolerance is not null);
    }

    [Fact]
    public void DashboardList_FollowsAddedReplacedAndRemovedNodes_AndOtherSettingsStay()
    {
        var settings = Path.Combine(folder.Path, "ha-web.env");
        var dashboard = new DashboardFiles(folder.Path, folder.Path);
        Assert.False(dashboard.ChangeApis([], "10.0.0.3"));
        File.WriteAllText(settings, "A=1\nHA_WEB_API=https://10.0.0.1:8443,https://10.0.0.2:8443\nB=2\n");

        Assert.True(dashboard.ChangeApis([], "10.0.0.3"));
        Assert.False(dashboard.ChangeApis([], "10.0.0.3"));
        Assert.True(dashboard.ChangeApis(["s2", "10.0.0.2"], "fd00::4"));
        Assert.True(dashboard.ChangeApis(["10.0.0.3"], added: null));

        Assert.Equal("A=1\nHA_WEB_API=https://10.0.0.1:8443,https://[fd00::4]:8443\nB=2\n", File.ReadAllText(settings));
    }

    [Fact]
    public void FastCluster_HasTheTimesThatNoticeADeathIn20Milliseconds()
    {
        var reading = Write(Files, Cluster with { Fast = true });

        Assert.Empty(reading.Findings);
        var times = reading.Configuration!.HaCf;
        Assert.Equal((5, 15, 20, 12_000), (times.Keepalive.TotalMilliseconds, times.Warntime.TotalMilliseconds,
            times.Deadtime.TotalMilliseconds, times.Initdead.TotalMilliseconds));
    }

    [Fact]
    public void NodesThatMeetOverVersionSix_HaveFilesForIt()
    {
        var reading = Write(Files, Cluster with { Paths = [new PeerPath("2001:db8::3", "lo")] });
        Assert.Equal("ucast6 lo 2001:db8::3", Assert.Single(reading.Configuration!.HaCf.Media).ToString());

        Assert.Equal("ucast6 ens1 fd00::1\nucast6 ens1 fd00::3\n", ClusterTexts.ForThisNode(
            "ucast6 eth0 fd00::2\nucast6 eth0 fd00::3\n", new Dictionary<string, string> { ["fd00::2"] = "fd00::1" },
            static address => address == "fd00::2", static _ => "ens1"));
    }

    [Fact]
    public void ErrorInWhatWasAsked_LeavesNothingBehind()
    {
        var wrong = Assert.Throws<SetupException>(() => Layout("192.0.2.300/24/lo"));
        var unknownNode = Assert.Throws<SetupException>(() => Write(Files, Cluster with { Node = "s3" }));
        var layout = Layout("192.0.2.100") with { Services = [new() { Id = "vip", Type = "systemd:vip" }] };
        var sameId = Assert.Throws<SetupException>(() => Write(Files, Cluster, layout.NewDocument("s1", 2)));

        Assert.Contains("192.0.2.300", wrong.Message, StringComparison.Ordinal);
        Assert.Contains($"{folder.Path}/ha.cf:", unknownNode.Message, StringComparison.Ordinal);
        Assert.Contains($"{folder.Path}/cluster.json:", sameId.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFileSystemEntries(folder.Path));
    }

    [Fact]
    public void JoiningServer_ReceivesTheInvitingOneWhereThatReceivedIt()
    {
        var text = ClusterTexts.ForThisNode(
            "node s1 s2 s3\nucast eth0 10.0.0.2 # s2\nucast eth0 10.0.0.3\nucast eth1 10.1.0.2\nkeepalive 1\n",
            new Dictionary<string, string> { ["10.0.0.2"] = "10.0.0.1", ["10.1.0.2"] = "10.1.0.1" },
            static address => address.EndsWith(".2", StringComparison.Ordinal),
            static address => address.StartsWith("10.1.", StringComparison.Ordinal) ? "ens2" : "ens1");

        Assert.Equal(
            "node s1 s2 s3\nucast ens1 10.0.0.1\nucast ens1 10.0.0.3\nucast ens2 10.1.0.1\nkeepalive 1\n", text);
    }

    [Fact]
    public void UnitThatStartsAtBoot_IsKnownByItsLink_AndAnInitScriptByItsOwn()
    {
        var wants = Directory.CreateDirectory(Path.Combine(folder.Path, "etc/systemd/system/multi-user.target.wants"));
        File.CreateSymbolicLink(Path.Combine(wants.FullName, "haproxy.service"), "/lib/systemd/system/haproxy.service");
        Directory.CreateDirectory(Path.Combine(folder.Path, "etc/rc3.d"));
        File.CreateSymbolicLink(Path.Combine(folder.Path, "etc/rc3.d/S01old"), "../init.d/old");

        Assert.True(StartsAtBoot("systemd", "haproxy"));
        Assert.True(StartsAtBoot("heartbeat", "old"));
        Assert.False(StartsAtBoot("heartbeat", "nginx"));
    }

    private bool StartsAtBoot(string kind, string type) => BootUnits.StartsAtBoot(
        BootUnits.UnitOf(new ResourceDefinition { Id = type, Class = kind, Type = type })!, folder.Path);

    private ClusterLayout Layout(string address) =>
        new RequestedLayout(Paths, TextWriter.Null).Of(new SetupRequest { Addresses = [address] });

    private BootstrapReading Write(NodeFiles files, NewCluster cluster, ConfigurationDocument? document = null) =>
        files.Write(ClusterTexts.HaCf(cluster), ClusterTexts.AuthKeys(), ClusterTexts.HaResources,
            ConfigurationHistory.Empty.Adopt(
                document ?? Layout("192.0.2.100/24/lo").NewDocument("s1", 2), "setup", DateTimeOffset.UtcNow, ""));
}
