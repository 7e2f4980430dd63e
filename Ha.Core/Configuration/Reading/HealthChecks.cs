using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

internal sealed class HealthChecks
{
    /// <summary>Maximum number of probes that an agent runs concurrently.</summary>
    public const int MaxConcurrentProbes = 4;

    private static readonly TimeSpan MinTlsTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MinHoldDown = TimeSpan.FromSeconds(1);

    private readonly DocumentNames names;
    private readonly CheckParameterChecks parameters;
    private readonly Dictionary<string, int> ids = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> attributes = new(StringComparer.Ordinal);

    private HealthChecks(DocumentNames names)
    {
        this.names = names;
        parameters = new CheckParameterChecks(names.Findings);
    }

    public static void Run(ConfigurationDocument document, DocumentNames names)
    {
        var checks = new HealthChecks(names);
        for (var i = 0; i < document.Checks.Length; i++) checks.Check(i, document.Checks[i]);
        checks.Load(document.Checks);
        checks.Timing(document);
    }

    private void Check(int index, ConfiguredCheck check)
    {
        var at = Pointer.To("/checks", index);
        if (check.Id.Length > 0 && !ids.TryAdd(check.Id, index))
        {
            names.Findings.Error(at + "/id",
                $"ID {Quote(check.Id)} is already used at /checks/{ids[check.Id]}",
                "give each health check a unique ID");
        }

        // An invalid type is read as the first type, whose parameters would all be reported as well.
        if (!names.Findings.Has(at + "/type")) parameters.Run(at, check);
        if (!check.Arguments.IsEmpty && check.Type != CheckKind.Exec)
            names.Findings.Error(at + "/arguments", "only a health check of type exec takes arguments",
                "remove them, or set `\"type\": \"exec\"`");

        var url = check.Parameters.GetValueOrDefault(CheckParameters.Url, "");
        if (CheckCompiler.Timeout(check) < MinTlsTimeout && url.StartsWith("https:", StringComparison.Ordinal))
        {
            names.Findings.Warning(at + "/timeout",
                "the timeout is short for an HTTPS probe, whose process can take a second to start on a busy node",
                $"set `timeout` to at least `\"{DurationText.Show(MinTlsTimeout)}\"`");
        }

        for (var i = 0; i < check.Nodes.Length; i++)
        {
            var node = check.Nodes[i];
            names.MustBeNode(Pointer.To(at + "/nodes", i), node);
            if (node.Length > 0 && check.Nodes.IndexOf(node) < i)
                names.Findings.Error(Pointer.To(at + "/nodes", i), $"node {Quote(node)} is listed twice",
                    "remove the duplicate");
        }

        Effect(at, index, check);
        if (check.Type == CheckKind.Service) Service(at, check);
        else Where(at, check);
    }

    private void Service(string at, ConfiguredCheck check)
    {
        if (check.Effect?.Group is null)
        {
            names.Findings.Missing(at, "a health check of type service requires a group",
                "set `group` in `effect` to the group or resource of the virtual IP");
        }

        if (check.Where == CheckPlace.Active)
        {
            names.Findings.Error(at + "/where", "a health check of type service compares all nodes",
                "remove `where`");
        }
    }

    private void Effect(string at, int index, ConfiguredCheck check)
    {
        if (check.Effect is not { } effect) return;
        at += "/effect";
        if (effect.Attribute is null && effect.Group is null)
        {
            names.Findings.Missing(at, "the effect has neither an attribute nor a group",
                "add `attribute` or `group`, or remove `effect` if the check should only raise events");
        }
        else if (effect.Attribute is not null && effect.Group is not null)
        {
            names.Findings.Error(at, "the effect has both an attribute and a group",
                "remove one of the two (a location rule can use the attribute to place the group)");
        }

        if (effect.Attribute is { Length: > 0 } name) Attribute(at + "/attribute", index, name);
        if (effect.Attribute is null && (effect.Healthy ?? effect.Unhealthy) is not null)
            names.Findings.Error(at, "`healthy` and `unhealthy` have no effect without an attribute",
                "add `attribute`, or remove them");
        if (effect.Attribute is not null && (effect.Healthy ?? "1") == (effect.Unhealthy ?? "0"))
            names.Findings.Error(at, "`healthy` and `unhealthy` have the same value", "use two different values");
        if (effect.Group is { Length: > 0 } group) Group(at + "/group", group, check.Type);
    }

    private void Attribute(string at, int index, string name)
    {
        if (OptionChecks.IsReserved(name))
            names.Findings.Error(at, $"attribute name {Quote(name)} is reserved", "choose another name");
        else if (!attributes.TryAdd(name, index))
            names.Findings.Error(at, $"attribute {Quote(name)} is already set by /checks/{attributes[name]}",
                "give each health check its own attribute, and combine them in a rule");
    }

    // The target must move as a unit: a group, or an ungrouped resource or clone. A service check may name a member.
    private void Group(string at, string id, CheckKind type)
    {
        names.MustExist(at, id);
        if (!names.Exists(id)) return;
        var whole = names.CloneAround(id)?.Id
            ?? (names.Group(id) is null && type != CheckKind.Service ? names.GroupOfMember(id)?.Id : null) ?? id;
        if (whole != id)
            names.Findings.Error(at, $"{Quote(id)} is part of {Quote(whole)} and cannot move alone",
                $"use `\"{Printable(whole)}\"`");
    }

    private void Where(string at, ConfiguredCheck check)
    {
        if (check.Where != CheckPlace.Active) return;
        if (check.Effect?.Group is null)
        {
            names.Findings.Error(at + "/where", "`\"active\"` requires a group",
                "set `group` in `effect`, or use `\"everywhere\"`");
        }
        else if (check.HoldDown is { } hold && hold < MinHoldDown)
        {
            names.Findings.Error(at + "/holdDown",
                "the hold-down is too short: a group could return immediately to the node where this check failed",
                "set `holdDown`, the time for which that node is excluded, to at least `\"1s\"`");
        }
    }

    private void Timing(ConfigurationDocument document)
    {
        foreach (var (index, check) in document.Checks.Index())
        {
            if (check is { Type: not CheckKind.Service } or { Fall: null, Interval: null }) continue;
            var fall = ServiceCheckTiming.SafeFall(check, document.Services);
            if (fall <= CheckCompiler.Fall(check)) continue;
            names.Findings.Warning(Pointer.To("/checks", index),
                "the group can move before the other nodes notice that they have the same fault",
                $"set `fall` to at least {fall}");
        }
    }

    // Hanging servers must not keep the other probes waiting. A service check waits for no server.
    private void Load(ImmutableArray<ConfiguredCheck> checks)
    {
        var load = 0L;
        foreach (var check in checks.Where(static check => check.Type != CheckKind.Service))
        {
            // A check runs one probe at a time.
            load += Math.Min(100,
                CheckCompiler.Timeout(check).Ticks * 100 / Math.Max(1, CheckCompiler.Interval(check).Ticks));
        }

        if (load <= MaxConcurrentProbes * 100) return;
        names.Findings.Warning("/checks", $"if all health checks time out, they need {(load + 99) / 100} concurrent "
            + $"probes, but a node runs at most {MaxConcurrentProbes}, so probes would be delayed",
            "use shorter timeouts or longer intervals");
    }
}
