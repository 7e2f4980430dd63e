using System.Collections.Immutable;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Configuration;
using Ha.Core.Model;
using Ha.Core.Policy.Model;
using static Ha.Core.Tests.Keepalived.Samples;

namespace Ha.Core.Tests.Keepalived;

/// <summary>Lines whose effect under keepalived must show in the imported configuration.</summary>
public sealed class TranslatedBehaviourTests
{
    [Fact]
    public void NodesWithDifferentInterfaces_EachKeepsItsOwn()
    {
        var import = Import(Router("10.0.0.1/24 label eth0:1"), Router("10.0.0.1/24 label ens18:1", link: "ens18"));

        var vip = Resources(import).Single();
        Assert.Equal([("eth0", "eth0:1"), ("ens18", "ens18:1")],
            Nodes.Select(node => vip.On(node).Vip!).Select(static own => (own.Interface, own.Label)));
        Assert.Empty(import.Warnings);
    }

    [Theory]
    [InlineData("use_vmac", "10.0.0.1/24 dev eth0", "vrrp.51")]
    [InlineData("use_vmac", "10.0.0.1/24 dev eth1", null)]
    [InlineData("use_vmac_addr", "10.0.0.1/24 dev eth1", "vrrp.51")]
    [InlineData("", "10.0.0.1/24 dev eth1 use_vmac", "vrrp.51")]
    public void VirtualMac_IsReportedAsTranslated_OnlyIfTheAddressHasIt(string setting, string address, string? macvlan)
    {
        var import = Import(Router(address, setting));

        Assert.Equal(macvlan, Resources(import).Single().Parameters.GetValueOrDefault("mac_interface"));
        Assert.All(import.Lines.Where(line => line.Keyword == setting),
            line => Assert.Equal(macvlan is not null, line.Outcome == ImportOutcome.Translated));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("dont_track_primary", 0)]
    public void VrrpOnItsOwnNetwork_TracksThatInterface(string setting, int checks)
    {
        var document = Import(Router("10.0.0.1/24 dev eth0", setting, link: "eth1")).Document;

        Assert.Equal(Enumerable.Repeat((CheckKind.Interface, "eth1"), checks),
            Read(document).Active!.Checks.Select(static check => (check.Kind, check.Target)));
        Assert.Equal(checks, document.Locations.Count(static location => location.Score == -Score.Infinity));
    }

    // As keepalived 2.2.7 dumps these files.
    [Theory]
    [InlineData("priority 255\npreempt_delay 5", true, 0)]
    [InlineData("state BACKUP\npriority 255\npreempt_delay 5", true, 5)]
    [InlineData("state BACKUP\npriority 255\nnopreempt\npreempt_delay 5", true, 5)]
    [InlineData("strict_mode\nstate BACKUP\npriority 100\npreempt_delay 5", true, 0)]
    [InlineData("strict_mode\nstate MASTER\npriority 100\nnopreempt", false, 0)]
    [InlineData("strict_mode\nstate BACKUP\npriority 255\nnopreempt", true, 0)]
    public void Preemption_DependsOnTheStateThePriorityAndStrictMode(string settings, bool preempts, int delay)
    {
        var router = Import(Router("10.0.0.1", settings)).Document.Vrrp!.Instances.Single();

        Assert.Equal((preempts, delay), (router.Preempt != false, (int)(router.PreemptDelay?.TotalSeconds ?? 0)));
    }

    [Fact]
    public void DontTrackPrimary_KeepsTheAddressWithoutACarrier() => Assert.Equal(
        "0", Resources(Import(Router("10.0.0.1", "dont_track_primary"))).Single().Parameters["track_carrier"]);

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    [Trait(Category.Name, Rounds.Category)]
    public void Scores_EqualKeepalivedsPriorities_OrTheImportWarns()
    {
        var random = new Random(Rounds.Seed(20261229));
        for (var round = 0; round < 300; round++)
        {
            var priority = random.Next(2) == 0 ? random.Next(1, 255) : random.Next(240, 255);
            int[] weights = [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => random.Next(-40, 41) | 1)];
            var scripts = string.Concat(weights.Select((weight, at) =>
                $"vrrp_script c{at} {{\nscript /bin/c{at}\nweight {weight}\n}}\n"));
            var tracks = string.Concat(weights.Select(static (_, at) => $"c{at}\n"));
            var import = Import(scripts + Router("10.0.0.1", $"priority {priority}\ntrack_script {{\n{tracks}}}"));
            var warns = import.Warnings.Any(static warning => warning.Kind == ImportWarningKind.Approximated);

            for (var failed = 0; failed < 1 << weights.Length; failed++)
            {
                bool Fails(int at) => (failed & (1 << at)) != 0;
                var expected =
                    Math.Clamp(priority + weights.Where((weight, at) => Fails(at) == weight < 0).Sum(), 1, 254);
                var score = import.Document.Locations.Where(location => location.Node == "s1"
                        || (location.Rule?.Attribute is ['t', .., 'c', var digit] && Fails(digit - '0')))
                    .Sum(static location => location.Score ?? 0);
                Assert.True(Math.Max(1, score) == expected || (warns && int.PopCount(failed) > 0),
                    $"priority {priority}, weights {string.Join(' ', weights)}, failed {failed}: {score}");
            }
        }
    }

    [Fact]
    public void WeightThatWouldLiftABackupAboveTheAddressOwner_LeavesTheOwnerPreferred()
    {
        var import = Import(Instance("state MASTER\npriority 255", track: "check weight 5"),
            Instance("priority 252", track: "check weight 5"));

        Assert.Equal("s1", Read(import.Document).Active!.Groups.Single().PreferredNode);
    }

    [Theory]
    [InlineData(-20, false)]
    [InlineData(-150, true)]
    public void WeightsThatTakeBothNodesToPriorityOne_AreReportedAsAnotherOwner(int weight, bool differs)
    {
        KeepalivedFile File(int priority) =>
            new("/etc/k.conf", Instance($"priority {priority}", track: $"check weight {weight}"));
        var first = KeepalivedImport.For(Nodes).Add("s1", File(110), new());

        // A joining node has only the configuration of the first.
        var import = new KeepalivedImport(Nodes, first.Document).Add("s2", File(100), new());

        Assert.Empty(first.OwnerDifferences);
        Assert.Equal(differs ? [("s1 s2", null, "s1")] : [], import.OwnerDifferences.Select(static found =>
            (string.Join(' ', found.Failed.Select(static pair => pair.Node)), found.Before, found.After)));
        Assert.Equal(differs, import.Warnings.Any(static warning => warning.Kind == ImportWarningKind.OwnerDiffers));
    }

    [Theory]
    [InlineData("process java -jar app.jar", "java -jar app.jar", null)]
    [InlineData("process /usr/bin/java\nfull_command", "/usr/bin/java", "partial")]
    [InlineData("process java -jar app\nparam_match initial", "java -jar app", "initial")]
    public void TrackedProcess_IsFoundByItsCommandLine(string lines, string command, string? match)
    {
        var import =
            Import($"vrrp_track_process app {{\n{lines}\n}}\n" + Router("10.0.0.1", "track_process {\napp\n}"));

        var check = Read(import.Document).Active!.Checks.Single();
        Assert.Equal((command, match), (check.Parameter("command"), check.Parameters.GetValueOrDefault("match")));
    }

    [Fact]
    public void UdpCheck_KeepsItsPayloadAndReply()
    {
        var import = Import("""
            virtual_server 10.0.0.1 514 {
              protocol UDP
              real_server 10.0.0.31 514 {
                UDP_CHECK {
                  payload 0a B
                  require_reply 01xx
                }
              }
            }
            """);

        var service = Read(import.Document).Active!.VirtualServers.Single();
        var check = RealServerChecks.Of(service, service.Servers[0]).Single();
        Assert.Equal((CheckKind.Udp, "10.0.0.31 port 514", "0a0b", "01xx"),
            (check.Kind, check.Target, check.Parameter("payload"), check.Parameter("reply")));
    }

    [Theory]
    [InlineData("", "", 500, 2000, 12)]
    [InlineData("", "advert_int 3", 500, 9000, 18)]
    [InlineData("", "version 3\nadvert_int 0.1", 60, 300, 12)]
    [InlineData("vrrp_startup_delay 30", "", 500, 2000, 33)]
    public void Timers_FollowTheIntervalAndTheStartupDelay(
        string global, string setting, int keepalive, int deadtime, int initdead)
    {
        var timers = Import($"global_defs {{\n{global}\n}}\n" + Router("10.0.0.1", setting)).Timers!;

        Assert.Equal((keepalive, deadtime, initdead), ((int)timers.Keepalive.TotalMilliseconds,
            (int)timers.Deadtime.TotalMilliseconds, (int)timers.Initdead.TotalSeconds));
    }

    private static ImmutableArray<ResourceDefinition> Resources(KeepalivedImport import) =>
        Read(import.Document).Active!.Groups.Single().Resources;

    private static string Router(string address, string settings = "", string link = "eth0") => $$"""
        vrrp_instance web {
          interface {{link}}
          virtual_router_id 51
          virtual_ipaddress {
            {{address}}
          }
          {{settings}}
        }
        """;
}
