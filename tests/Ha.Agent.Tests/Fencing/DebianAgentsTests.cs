using System.Collections.Immutable;
using System.Xml.Linq;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using static Ha.Agent.Tests.Fencing.FencePlace;

namespace Ha.Agent.Tests.Fencing;

/// <summary>
/// Every agent of Debian's package fence-agents. A recording script with the agent's name and metadata takes its place,
/// so no device is contacted.
/// </summary>
public sealed class DebianAgentsTests
{
    // A command for Pacemaker's operators, without metadata.
    private const string NoAgent = "fence_ack_manual";

    private const string Power = "off status on";
    private const string Fabric = "off status";

    private static readonly Dictionary<string, string> Reboots = new(StringComparer.Ordinal)
    {
        ["fence_brocade"] = Fabric, ["fence_cisco_mds"] = Fabric, ["fence_ifmib"] = Fabric, ["fence_sanbox2"] = Fabric,
        ["fence_scsi"] = "", ["fence_mpath"] = "", ["fence_compute"] = "", ["fence_evacuate"] = "",
        ["fence_sbd"] = "reboot", ["fence_gce"] = "reboot", ["fence_rcd_serial"] = "reboot",
        ["fence_heuristics_ping"] = "reboot", ["fence_kdump"] = "off", ["fence_ovh"] = "off on",
    };

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void EveryAgent_GetsOnlyActionsThatItDeclares_AndOnOnlyWhenItDeclaresReboot()
    {
        var paths = AgentProgram.Execute("/usr/bin/dpkg-query", ["-L", "fence-agents"]).Output.Split('\n')
            .Where(static path => path.StartsWith("/usr/sbin/fence_", StringComparison.Ordinal)
                && Path.GetFileName(path) != NoAgent).ToList();
        Assert.True(paths.Count >= 80, $"only {paths.Count} agents were found");
        Assert.Empty(Reboots.Keys.Except(paths.Select(Path.GetFileName)));

        Parallel.ForEach(paths, new ParallelOptions { MaxDegreeOfParallelism = 4 }, Verify);
    }

    private static void Verify(string path)
    {
        var name = Path.GetFileName(path);
        var xml = AgentProgram.Execute(path, ["-o", "metadata"]).Output;
        var actions = XDocument.Parse(xml).Descendants("action").ToDictionary(
            static action => action.Attribute("name")!.Value, StringComparer.Ordinal);
        using var place = new FencePlace();
        place.AddRecording(name, xml);
        var device = Device(name, ("log", place.File("log")));

        var fenced = place.Fence(device, FenceAction.Reboot);
        place.Fence(device, FenceAction.Monitor);

        var expected = Reboots.GetValueOrDefault(name, Power);
        if (expected.Length > 0) expected += actions.ContainsKey("status") ? " status" : " monitor";
        Assert.Equal($"{name}: {expected}", $"{name}: {place.Actions()}");
        Assert.Equal(expected.Length > 0, fenced.Outcome == FenceOutcome.Succeeded);
        place.Fence(device, FenceAction.Off);
        place.Fence(device, FenceAction.On);
        var sent = place.Actions().Split(' ', StringSplitOptions.RemoveEmptyEntries);
        Assert.Empty(sent.Except(actions.Keys).Select(action => $"{name}: {action}"));
        Assert.True(actions.ContainsKey("reboot") || !sent.Contains("on"), $"{name} was unfenced");

        // The metadata alone leads to the same result as the list of known names.
        var unknown = FenceAbilities.OfAgent(
            "fence_renamed", place.Agents.Read(name).MetaData, ImmutableDictionary<string, string>.Empty);
        Assert.Equal(actions.GetValueOrDefault("on")?.Attribute("on_target") is not null, unknown.Refusal is not null);
        if (expected.Length > 0) Assert.Equal(KnownFenceAgents.Isolates(name), unknown.Isolates);
    }
}
