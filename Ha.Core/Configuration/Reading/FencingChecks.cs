using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks fencing: devices, plugs, levels, arbiter. The times are checked by
/// <see cref="Model.Safety.SelfFencing"/>.</summary>
internal static class FencingChecks
{
    private const string At = "/fencing";

    public static void Run(ConfigurationDocument document, DocumentNames names)
    {
        if (document.Fencing is not { } fencing) return;
        Devices(fencing, names);
        Levels(fencing, names);
        if (names.FencingEnabled) Coverage(fencing, names);
        if (fencing.Arbiter is { } arbiter) Arbiter(arbiter, names);
        if (fencing.Witness is not null) Witness(fencing, names);
        if (fencing.TakeoverDelay is not null && fencing.Watchdog is null)
        {
            names.Findings.Error(At + "/takeoverDelay", "`takeoverDelay` requires a watchdog for self-fencing",
                "configure `watchdog`, or remove `takeoverDelay`");
        }
    }

    private static void Devices(ConfiguredFencing fencing, DocumentNames names)
    {
        var first = new Dictionary<string, int>(StringComparer.Ordinal);
        for (var i = 0; i < fencing.Devices.Length; i++)
        {
            var device = fencing.Devices[i];
            var at = Pointer.To(At + "/devices", i);
            if (device.Id.Length > 0 && !first.TryAdd(device.Id, i))
            {
                names.Findings.Error(at + "/id",
                    $"ID {Quote(device.Id)} is already used at {At}/devices/{first[device.Id]}",
                    "give each fence device a unique ID");
            }

            var plugs = new Dictionary<string, string>(StringComparer.Ordinal);
            foreach (var (node, plug) in device.Plugs)
            {
                var here = Pointer.To(at + "/plugs", node);
                names.MustBeNode(here, node);
                if (!plugs.TryAdd(plug, node))
                {
                    names.Findings.Error(here,
                        $"plug {Quote(plug)} is already assigned to {plugs[plug]}, so fencing {node} would power off "
                            + $"{plugs[plug]} too",
                        $"specify the plug that {node} is connected to");
                }
            }
        }
    }

    private static void Levels(ConfiguredFencing fencing, DocumentNames names)
    {
        var first = new Dictionary<(string, int), int>();
        for (var i = 0; i < fencing.Levels.Length; i++)
        {
            var level = fencing.Levels[i];
            var at = Pointer.To(At + "/levels", i);
            names.MustBeNode(at + "/node", level.Node);
            if (level.Node.Length > 0 && !first.TryAdd((level.Node, level.Index), i))
            {
                names.Findings.Error(at + "/index", $"level {level.Index} of node {level.Node} is already defined at "
                    + $"{At}/levels/{first[(level.Node, level.Index)]}",
                    "define each level once, with all its devices");
            }

            for (var j = 0; j < level.Devices.Length; j++)
            {
                var id = level.Devices[j];
                var here = Pointer.To(at + "/devices", j);
                if (id.Length == 0) continue;
                if (fencing.Devices.FirstOrDefault(device => device.Id == id) is not { } found)
                {
                    names.Findings.Error(here, $"unknown fence device {Quote(id)}",
                        names.Findings.Nearest(id, fencing.Devices.Select(device => device.Id)) is { } near
                            ? $"use `\"{Printable(near)}\"`" : "define it in /fencing/devices, or correct the ID");
                }
                else if (names.Nodes.Contains(level.Node) && !found.Plugs.ContainsKey(level.Node))
                {
                    names.Findings.Error(here, $"fence device {Quote(id)} has no plug for node {level.Node}",
                        $"add `\"{level.Node}\"` to its plugs, or use another device");
                }
                else if (level.Devices.IndexOf(id) < j)
                {
                    names.Findings.Error(here, $"{Quote(id)} is listed twice", "remove the duplicate");
                }
            }
        }
    }

    private static void Coverage(ConfiguredFencing fencing, DocumentNames names)
    {
        if (fencing.Devices.IsEmpty && fencing.Watchdog is null)
        {
            names.Findings.Missing(At, "fencing is enabled, but neither a device nor a watchdog is configured",
                "add a device to /fencing/devices, or set `\"enabled\": false`");
            return;
        }

        if (fencing.Watchdog is null)
        {
            foreach (var node in names.Nodes.Where(
                node => !fencing.Devices.Any(device => device.Plugs.ContainsKey(node))))
            {
                names.Findings.Missing(At + "/devices",
                    $"no device can fence node {node}, so its resources could never fail over",
                    $"add `\"{node}\"` to the plugs of a device");
            }
        }

        if (names.Nodes.Length == 2 && !fencing.Devices.IsEmpty
            && names.Nodes.All(node => fencing.Devices.Any(device => device.Plugs.ContainsKey(node)))
            && fencing.Devices.Select(device => device.Delay ?? TimeSpan.Zero).Distinct().Count() == 1)
        {
            names.Findings.Warning(At + "/devices", "both nodes have the same fencing delay, so they may fence "
                + "each other if the link between them fails",
                "use one device per node, and set a `delay` of a few seconds on the preferred node's device");
        }
    }

    private static void Witness(ConfiguredFencing fencing, DocumentNames names)
    {
        RequirePair("witness", names);
        if (fencing.Arbiter is null) return;
        names.Findings.Error(WitnessSetup.Field, "a cluster cannot use both a witness and etcd as its arbiter",
            $"remove {At}/arbiter or {WitnessSetup.Field}");
    }

    private static void RequirePair(string field, DocumentNames names)
    {
        if (names.Nodes.Length == 2) return;
        names.Findings.Warning($"{At}/{field}",
            $"the {field} is not used: it requires exactly two nodes, and this cluster has {names.Nodes.Length}",
            "remove it (clusters of three or more nodes use majority quorum)");
    }

    private static void Arbiter(ConfiguredArbiter arbiter, DocumentNames names)
    {
        const string here = At + "/arbiter";
        Endpoints(arbiter, names.Findings);
        RequirePair("arbiter", names);
        if (arbiter.Certificate is null != arbiter.Key is null)
        {
            names.Findings.Error(here + (arbiter.Key is null ? "/certificate" : "/key"),
                "`certificate` and `key` must be specified together",
                arbiter.Key is null ? "add `key`" : "add `certificate`");
        }

        if ((arbiter.Certificate ?? arbiter.Ca) is not null && arbiter.Endpoints.FirstOrDefault(
            static one => one.StartsWith("http:", StringComparison.Ordinal)) is { } plain)
        {
            names.Findings.Error(here + "/endpoints",
                $"{Quote(plain)} is unencrypted, so the configured certificates do not protect it",
                "use `https://`");
        }
    }

    private static void Endpoints(ConfiguredArbiter arbiter, DocumentFindings findings)
    {
        for (var i = 0; i < arbiter.Endpoints.Length; i++)
        {
            var endpoint = arbiter.Endpoints[i];
            var at = Pointer.To(At + "/arbiter/endpoints", i);
            if (endpoint.Length == 0) continue;
            if (!Uri.TryCreate(endpoint, UriKind.Absolute, out var uri) || uri.Host.Length == 0)
                findings.Error(at, "the value is not a valid etcd endpoint",
                    "use a URL such as `\"https://192.168.1.9:2379\"`");
            else if (arbiter.Endpoints.IndexOf(endpoint) < i)
                findings.Error(at, "the endpoint is listed twice", "remove the duplicate");
        }
    }
}
