using System.Xml.Linq;
using Ha.Core.Configuration.Reading;
using Ha.Core.Model.Safety;

namespace Ha.Core.Compatibility.Pacemaker.Import;

/// <summary>Imports fence devices, their topology and the options about fencing.</summary>
internal sealed class CibFencingImport(
    CibDocument cib, ImmutableArray<string> nodes, CibImportReport report, Func<string, AgentMetaData?> metaDataOf)
{
    private readonly List<string> rejected = [];
    private readonly List<ConfiguredDevice> devices = [];
    private readonly List<ConfiguredLevel> levels = [];
    private bool wasWanted;

    public ConfiguredFencing Fencing { get; private set; } = new();

    public void ReadAll(List<XElement> primitives, XElement topology)
    {
        foreach (var primitive in primitives) Device(primitive);
        foreach (var level in CibDocument.Children(topology, "fencing-level")) Level(level);
        Fencing = Fencing with { Devices = [.. devices], Levels = [.. levels] };
    }

    public void Read(CibPair pair)
    {
        switch (pair.Name)
        {
            case "stonith-action" when pair.Value is "off" or "poweroff":
                Fencing = Fencing with { Action = FencingGoal.Off };
                report.Translated(pair.Element, "fencing");
                break;
            case "stonith-action" when pair.Value == "reboot":
            case "startup-fencing" when Values.Boolean(pair.Value) == true:
            case "have-watchdog" when Values.Boolean(pair.Value) == false:
                report.EqualByDefault(pair.Element, pair.Value);
                break;
            case "startup-fencing" when Values.Boolean(pair.Value) == false:
                Fencing = Fencing with { StartupFencing = false };
                report.Translated(pair.Element, "fencing");
                break;
            case "have-watchdog" or "stonith-watchdog-timeout":
                report.NotSupported(pair.Element, "configure the nodes' watchdog at /fencing/watchdog instead");
                break;
            case "stonith-enabled":
                break;
            default:
                report.NotSupported(pair.Element, $"'{pair.Value}' has no equivalent");
                break;
        }
    }

    /// <summary>Enables or disables fencing. Call it after all fencing settings are read.</summary>
    public void Decide(CibPair? wanted)
    {
        var enabled = wanted is null || Values.Boolean(wanted.Value) != false;
        wasWanted = enabled;
        Fencing = Fencing with { Enabled = enabled && devices.Count > 0 };
        if (wanted is null) return;
        if (enabled && devices.Count == 0)
        {
            report.NotSupported(wanted.Element,
                "fencing is disabled because no fence device could be imported; add one at /fencing/devices");
        }
        else
        {
            report.Translated(wanted.Element, "fencing");
        }
    }

    /// <summary>Reports the fencing of the CIB that the document does not provide. Call it after Decide.</summary>
    public void ReportLosses(LostProtection lost)
    {
        if (!wasWanted) return;
        foreach (var problem in rejected) lost.UnusableDevice(problem);
        if (Fencing.Enabled != true) lost.NoFencing();
        var findings = FenceSuitability.Check(Fencing, device => AbilitiesOf(device.Agent, device.Parameters));
        foreach (var finding in findings.Where(static finding => finding.Severity == FindingSeverity.Error))
            lost.UnusableDevice($"{finding.Problem}; {finding.Advice}");
    }

    // The name comes from an untrusted file and selects an executable, so a path is not looked up.
    private FenceAbilities AbilitiesOf(string agent, ImmutableSortedDictionary<string, string> parameters) =>
        FenceAbilities.OfAgent(agent, agent.Contains('/') ? null : metaDataOf(agent), parameters);

    private string? Refusal(string agent, XElement[] sources) => AbilitiesOf(agent, SortedText.Empty).Refusal
        ?? (sources.Descendants().Any(static pair => (string?)pair.Attribute("name") == "provides"
            && (string?)pair.Attribute("value") == "unfencing") ? KnownFenceAgents.NeedsUnfencing(agent) : null);

    private void Device(XElement primitive)
    {
        var id = (string)primitive.Attribute("id")!;
        var source = (string?)primitive.Attribute("template") is { } name ? cib.ById(name) ?? primitive : primitive;
        var agent = (string?)source.Attribute("type") ?? "";
        if (!agent.StartsWith("fence_", StringComparison.Ordinal))
        {
            report.NotSupportedAll(primitive, $"unsupported fence agent '{agent}'; use fence_* from fence-agents");
            return;
        }

        XElement[] sources = source == primitive ? [primitive] : [primitive, source];
        if (Refusal(agent, sources) is { } refusal)
        {
            report.NotSupportedAll(primitive, refusal);
            rejected.Add($"{id} was skipped: {refusal}");
            return;
        }

        var pairs = sources.SelectMany(element => CibPairs.Read(cib, element, "instance_attributes", report))
            .DistinctBy(pair => pair.Name).ToList();
        var device = new ConfiguredDevice { Id = id, Agent = agent, Plugs = Plugs(primitive, pairs) };
        var parameters = SortedText.Empty.ToBuilder();
        foreach (var pair in pairs) device = Parameter(device, pair, parameters);
        devices.Add(device with { Parameters = parameters.ToImmutable() });
        foreach (var operation in primitive.Descendants().Where(element => element.Name.LocalName == "op"))
            report.NotSupportedAll(operation, "operations cannot be configured on fence devices");
    }

    private ConfiguredDevice Parameter(
        ConfiguredDevice device, CibPair pair, ImmutableSortedDictionary<string, string>.Builder parameters)
    {
        switch (pair.Name)
        {
            case "pcmk_host_list" or "pcmk_host_map":
                report.Translated(pair.Element, "fence device plugs");
                return device;
            case "port" or "plug" when device.Plugs.Count == 1 && device.Plugs.ContainsValue(pair.Value):
                report.Translated(pair.Element, "fence device plugs");
                return device;
            // The delays add up: the cluster waits for pcmk_delay_base, then the fence agent for delay.
            case "pcmk_delay_base" or "delay" when CibPairs.Time(pair.Value) is { } delay
                && delay + (device.Delay ?? TimeSpan.Zero) is var whole && whole <= TimeSpan.FromMinutes(10):
                report.Translated(pair.Element, "fence device delay");
                return device with { Delay = whole };
            case "pcmk_reboot_timeout" when CibPairs.Time(pair.Value) is { } time && time >= TimeSpan.FromSeconds(1)
                && time <= TimeSpan.FromHours(1):
                report.Translated(pair.Element, "fence device timeout");
                return device with { Timeout = time };
            case "pcmk_host_check" when pair.Value == "static-list":
                report.EqualByDefault(pair.Element, pair.Value);
                return device;
            default:
                if (pair.Name.StartsWith("pcmk_", StringComparison.Ordinal))
                {
                    report.NotSupported(pair.Element, "fence devices have no equivalent setting");
                    return device;
                }

                parameters[pair.Name] = pair.Value;
                report.Translated(pair.Element, "fence device parameter");
                return device;
        }
    }

    // By default each node's plug is its own name. Hosts that are not nodes are skipped.
    private ImmutableSortedDictionary<string, string> Plugs(XElement primitive, List<CibPair> pairs)
    {
        var plugs = SortedText.Empty.ToBuilder();
        string? Value(string name) => pairs.Find(pair => pair.Name == name)?.Value;
        foreach (var host in (Value("pcmk_host_list") ?? "")
            .Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries))
            plugs[host.ToLowerInvariant()] = host;
        foreach (var entry in (Value("pcmk_host_map") ?? "").Split([' ', ';'], StringSplitOptions.RemoveEmptyEntries))
        {
            var colon = entry.IndexOfAny([':', '=']);
            if (colon > 0) plugs[entry[..colon].ToLowerInvariant()] = entry[(colon + 1)..];
        }

        foreach (var other in plugs.Keys.Where(host => !nodes.Contains(host)).ToList()) plugs.Remove(other);
        if (plugs.Count == 1 && (Value("port") ?? Value("plug")) is { } port) plugs[plugs.Keys.First()] = port;
        if (plugs.Count > 0)
        {
            report.Translated(primitive, "fence device");
            return plugs.ToImmutable();
        }

        foreach (var node in nodes) plugs[node] = node;
        report.Translated(primitive, "fence device without a host list; it fences every node by its node name");
        return plugs.ToImmutable();
    }

    private void Level(XElement element)
    {
        var node = ((string?)element.Attribute("target"))?.ToLowerInvariant();
        ImmutableArray<string> named =
            [.. ((string?)element.Attribute("devices") ?? "").Split([',', ' '], StringSplitOptions.RemoveEmptyEntries)];
        if (node is null || !Unsigned.TryParse((string?)element.Attribute("index"), out int index))
        {
            report.NotSupported(element, "only levels with a target and an index are supported");
        }
        else if (!nodes.Contains(node))
        {
            report.NotSupported(element, $"'{node}' is not a node in this CIB");
        }
        else if (named.IsEmpty || named.Any(one => !devices.Exists(device => device.Id == one)))
        {
            report.NotSupported(element, "the level uses a fence device that was not imported");
        }
        else
        {
            levels.Add(new ConfiguredLevel { Node = node, Index = index, Devices = named });
            report.Translated(element, "fencing level");
        }
    }
}
