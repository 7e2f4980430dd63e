using System.Text.Json.Nodes;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Versions;
using Ha.Core.Model;
using Ha.Web.Model;
using static Ha.Web.Model.ConfigurationTree;
using static Ha.Web.Tests.SampleConfigurations;

namespace Ha.Web.Tests;

/// <summary>The documents that the forms produce, read by the cluster's own validator.</summary>
public sealed class ConfigurationDraftTests
{
    public static TheoryData<string> Clusters => [Setup, Classic, "{}"];

    public static TheoryData<CheckKind> CheckKinds => [.. Enum.GetValues<CheckKind>()];

    [Fact]
    public void NewVirtualIp_FollowsHaproxy_LikeOneThatIsCreatedForAService()
    {
        var tree = Tree(Setup);
        var expected = ServiceAddresses.Add(Valid(tree), "haproxy", "192.168.1.101");

        Assert.Empty(ConfigurationDiff.Between(expected, Apply(VirtualIp(tree), tree)));
    }

    [Fact]
    public void NewVirtualIp_FollowsAClassicGroup_WithoutChangingIt()
    {
        var tree = Tree(Classic);

        var document = Apply(VirtualIp(tree), tree);

        Assert.Equal([ClassicAddress, "haproxy"], Assert.Single(document.Groups).Members.ToList());
        var colocation = Assert.Single(document.Colocations);
        Assert.Equal(("vip-192.168.1.101", ClassicAddress, false),
            (colocation.Resource, colocation.With, colocation.Influence));
    }

    [Theory]
    [MemberData(nameof(Clusters))]
    public void ResourceInEveryPlace_IsValid_AndItsRemovalRestoresTheConfiguration(string cluster)
    {
        foreach (var isVirtualIp in new[] { true, false })
        {
            foreach (var (attachment, _) in Attachment.Options(Tree(cluster), isVirtualIp))
            {
                var tree = Tree(cluster);
                var draft = isVirtualIp ? VirtualIp(tree)
                    : new(null) { ["/id"] = "db", Class = "systemd", Agent = "db" };
                draft.Attachment = attachment;

                Assert.Contains(Apply(draft, tree).Resources, resource => resource.Id == draft.Id);
                draft.RemoveFrom(tree);

                Assert.Equal(Tree(cluster).Root.ToJsonString(), tree.Root.ToJsonString());
            }
        }
    }

    [Fact]
    public void Edit_KeepsMasksAndWhatTheFormDoesNotShow()
    {
        const string Text = """
            {"future":1,"resources":[{"id":"db","type":"exec:/db","future":[1],"arguments":[" a"],
              "parameters":{"password":"***","port":"1"},"meta":{"priority":5},
              "operations":[{"name":"monitor","depth":10},{"name":"monitor","interval":"1h"},
                {"name":"stop","timeout":"9s"}]}]}
            """;
        var (tree, expected) = (Tree(Text), Tree(Text));
        var draft = new ResourceDraft(tree.Find(Resources, "db"))
        {
            ["/parameters/port"] = "", ["/operations/monitor/timeout"] = "30s", ["/operations/stop/timeout"] = null,
            Arguments = " a",
        };

        draft.ApplyTo(tree);

        var resource = expected.Find(Resources, "db")!;
        resource["parameters"]!.AsObject().Remove("port");
        resource["operations"]![0]!["timeout"] = "30s";
        resource["operations"]!.AsArray().RemoveAt(2);
        Assert.Equal(expected.Root.ToJsonString(), tree.Root.ToJsonString());
    }

    [Fact]
    public void Errors_PointToTheFieldsOfTheNewItem()
    {
        var tree = Tree(Setup);
        var draft = VirtualIp(tree);
        (draft["/id"], draft["/parameters/prefix"], draft["/operations/stop/timeout"]) = ("vip", "99", "soon");

        draft.ApplyTo(tree);

        var findings = Read(tree.Root.ToJsonString()).Findings;
        Assert.Superset(new HashSet<string> { "/id", "/operations/stop/timeout", "/parameters/prefix" },
            findings.Select(finding => draft.FieldOf(finding.Pointer, tree)).ToHashSet());
    }

    [Fact]
    public void OtherAgent_SetsParametersAside_AndDropsOnlyTheRecommendedTimes()
    {
        var draft = new ResourceDraft(null) { Agent = "heartbeat:Filesystem", ["/parameters/device"] = "/dev/sdb" };
        draft.Recommend(FakeApi.Filesystem);
        Assert.Equal("20s", draft["/operations/monitor/interval"]);
        draft["/operations/stop/timeout"] = "5min";

        draft.Agent = "heartbeat:nginx";
        Assert.Empty(draft.ParameterNames);
        Assert.Equal((null, "5min"), (draft["/operations/monitor/interval"], draft["/operations/stop/timeout"]));

        draft.Agent = "heartbeat:Filesystem";
        Assert.Equal("/dev/sdb", draft["/parameters/device"]);
    }

    [Fact]
    public void RemovedFirstMember_LeavesTheGroupWithItsIdAndLocation()
    {
        var tree = Tree(Classic);

        ConfigurationRemoval.RemoveResource(tree, ClassicAddress);
        Assert.Equal(ClassicAddress, Assert.Single(Valid(tree).Locations).Resource);

        ConfigurationRemoval.RemoveResource(tree, "haproxy");
        Assert.True(Valid(tree) is { Resources: [], Groups: [], Locations: [] });
    }

    [Fact]
    public void RemovedResource_LeavesSetsAndChecksThatStillMakeSense()
    {
        var tree = Tree("""
            {"resources":[{"id":"a","type":"lsb:a"},{"id":"b","type":"lsb:b"},{"id":"c","type":"lsb:c"}],
             "orders":[{"id":"three","sets":[{"resources":["a"]},{"resources":["b","c"]}]}],
             "colocations":[{"id":"two","sets":[{"resources":["a","b"]}]}],
             "checks":[{"id":"uplink","type":"ping","parameters":{"address":"10.0.0.1"},"effect":{"group":"a"}}]}
            """);

        ConfigurationRemoval.RemoveResource(tree, "a");

        var document = Valid(tree);
        Assert.Equal(["b", "c"], Assert.Single(Assert.Single(document.Orders).Sets).Resources.ToList());
        Assert.Empty(document.Colocations);
        Assert.Null(Assert.Single(document.Checks).Effect);
    }

    [Theory]
    [MemberData(nameof(CheckKinds))]
    public void HealthCheckOfEveryType_IsValid(CheckKind kind)
    {
        var draft = new HealthCheckDraft(null)
        {
            ["/id"] = "new", ["/parameters/url"] = "http://127.0.0.1/", Arguments = "-q", Type = FormText.Word(kind),
            ["/effect/group"] = "vip", ["/fall"] = "4", ["/nodes"] = "s1, s2",
        };
        foreach (var parameter in draft.Parameters.Where((parameter, index) => parameter.Required || index == 0))
            draft[$"/parameters/{parameter.Name}"] = parameter.Example;

        var check = Apply(draft, Tree(Setup)).Checks[^1];

        Assert.Equal((kind, 4, 2, "vip"), (check.Type, check.Fall, check.Nodes.Length, check.Effect!.Group));
    }

    [Fact]
    public void RemovedCheck_TakesTheRulesAboutItsAttributeAlong()
    {
        var tree = Tree(Setup);
        var draft = new HealthCheckDraft(null)
        {
            ["/id"] = "uplink", Type = "ping", ["/parameters/address"] = "10.0.0.1", ["/effect/attribute"] = "up",
        };
        draft.ApplyTo(tree);
        tree.Root.AddItem(Locations, JsonNode.Parse("""
            {"id":"needs","resource":"vip","score":"-INFINITY",
             "rule":{"any":[{"attribute":"up","comparison":"notDefined"}]}}
            """)!.AsObject());

        draft.RemoveFrom(tree);

        Assert.Equal("vip-prefers-s1", Assert.Single(Valid(tree).Locations).Id);
    }

    [Theory]
    [MemberData(nameof(Clusters))]
    public void Fencing_IsEnabledWhileEveryNodeHasADevice(string cluster)
    {
        var tree = Tree(cluster);

        Apply(Device("s1"), tree);
        Assert.False(tree.IsFencingEnabled);
        Assert.True(Apply(Device("s2"), tree).Fencing!.Enabled);

        tree.Root.Set("/fencing/levels", JsonNode.Parse("""[{"node":"s2","index":1,"devices":["bmc-s2"]}]"""));
        Device("s2").RemoveFrom(tree);
        Assert.True(Valid(tree).Fencing is { Enabled: false, Levels: [], Devices: [{ Id: "bmc-s1" }] });
    }

    [Fact]
    public void FencingThatTheUserDisabled_StaysDisabledAfterAnEdit()
    {
        var tree = Tree(Setup);
        var second = Device("s2");
        second.EnableFencing = false;
        Apply(Device("s1"), tree);
        Apply(second, tree);

        var edit = new FenceDeviceDraft(tree.Find(Devices, "bmc-s1"), Nodes) { ["/delay"] = "5s" };

        Assert.False(Apply(edit, tree).Fencing!.Enabled);
    }

    [Theory]
    [InlineData(Setup)]
    [InlineData(Classic)]
    public void PreferredNode_IsChangedRemovedAndAdded(string cluster)
    {
        var tree = Tree(cluster);

        foreach (var node in new[] { "s2", "", "s1" })
        {
            var draft = new PlacementDraft(tree.Copy());
            draft[Assert.Single(draft.Units)] = node;
            Assert.Equal(node, string.Join(' ', Apply(draft, tree).Locations.Select(location => location.Node)));
        }
    }

    [Fact]
    public void PreferredNode_SwapsScoresWithTheSecondChoice_AndFailbackReplacesTheStickiness()
    {
        var tree = Tree("""
            {"resourceDefaults":{"stickiness":5},"resources":[{"id":"a","type":"lsb:a"}],
             "locations":[{"id":"a-s1","resource":"a","node":"s1","score":10},
               {"id":"a-s2","resource":"a","node":"s2","score":"INFINITY"}]}
            """);
        var draft = new PlacementDraft(tree.Copy()) { Failback = true };
        draft[draft.Units[0]] = "s1";

        var document = Apply(draft, tree);

        Assert.Equal(["s1", "s2"], tree.Units()[0].Preferences.Select(location => location.TextAt("/node")));
        Assert.Equal((true, null), (document.Options!.Failback, document.ResourceDefaults));
    }

    [Fact]
    public void Conflict_IsOnlyAChangeOfTheEditedItem()
    {
        var (opened, later) = (Tree(Setup), Tree(Setup));
        var draft = new ResourceDraft(opened.Find(Resources, "vip"));

        later.Find(Resources, "haproxy")!.Set("/meta/priority", 1);
        Assert.False(draft.DiffersBetween(opened, later));
        later.Find(Resources, "vip")!.Set("/meta/priority", 1);
        Assert.True(draft.DiffersBetween(opened, later));
    }

    [Fact]
    public void Effects_NameWhatStartsStopsRestartsAndMoves()
    {
        var check = Check(Setup, Setup) with
        {
            Simulation = Simulation(new(1, "s1", "moved", OperationKind.Stop), new(1, "s1", "gone", OperationKind.Stop),
                new(1, "s2", "changed", OperationKind.Stop), new(1, "s1", "probed", OperationKind.Probe),
                new(2, "s2", "moved", OperationKind.Start), new(2, "s2", "changed", OperationKind.Start),
                new(2, "s1", "new", OperationKind.Start), new(2, "s2", "new", OperationKind.Start)),
        };

        var effects = new ConfigurationEffects(Tree(Setup), Tree(Setup), check, SampleCluster.AtRest());

        Assert.Equal(
            [
                new(ResourceAction.Move, "moved", "s1", "s2"), new(ResourceAction.Stop, "gone", "s1"),
                new(ResourceAction.Restart, "changed", "s2"), new(ResourceAction.Start, "new", "s1, s2"),
            ],
            effects.Resources);
        Assert.True(effects.IsDisruptive);
    }

    [Theory]
    [InlineData(AttachmentKind.Join, ClassicAddress, true)]
    [InlineData(AttachmentKind.Follow, "vip", true)]
    [InlineData(AttachmentKind.Follow, "haproxy-clone", false)]
    [InlineData(AttachmentKind.Alone, "", false)]
    public void Effects_NameTheGroupThatAFailedStartWouldMove(AttachmentKind kind, string unit, bool moves)
    {
        var text = kind == AttachmentKind.Join ? Classic : Setup;
        var edited = Tree(text);
        new ResourceDraft(null) { ["/id"] = "app", ["/type"] = "systemd:app", Attachment = new(kind, unit) }
            .ApplyTo(edited);

        var effects = new ConfigurationEffects(Tree(text), edited, Check(text, text), SampleCluster.AtRest());

        Assert.Equal(moves ? [("app", unit)] : [],
            effects.FailoverRisks().Select(risk => (risk.Resource, risk.Unit.Id)));
    }

    private static ResourceDraft VirtualIp(ConfigurationTree tree)
    {
        var draft = ResourceDraft.NewVirtualIp(tree);
        draft["/parameters/address"] = "192.168.1.101";
        return draft;
    }

    private static FenceDeviceDraft Device(string node) => new(null, Nodes)
    {
        ["/id"] = $"bmc-{node}", Agent = "fence_ipmilan", [$"/plugs/{node}"] = node, ["/parameters/ip"] = "10.0.0.1",
    };

    private static ConfigurationDocument Apply(ConfigurationDraft draft, ConfigurationTree tree)
    {
        draft.ApplyTo(tree);
        return Valid(tree);
    }
}
