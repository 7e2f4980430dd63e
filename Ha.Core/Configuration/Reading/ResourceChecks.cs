using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks resources: agents, parameters, operations.</summary>
internal static class ResourceChecks
{
    private static readonly ImmutableArray<string> Classes =
        ["builtin", "heartbeat", "lsb", "ocf", "systemd", "exec"];

    private static readonly ImmutableArray<string> Builtin = ["vip", "haproxy", "cloud-ip"];

    public static void Run(ConfigurationDocument document, DocumentNames names)
    {
        var first = new Dictionary<string, int>(StringComparer.Ordinal);
        var vips = new VipChecks(names.Findings, names.Nodes);
        var haproxies = new HaproxyChecks(names.Findings);
        for (var i = 0; i < document.Resources.Length && !names.Findings.IsFull; i++)
        {
            var resource = document.Resources[i];
            var at = Pointer.To("/resources", i);
            if (resource.Id.Length > 0 && !first.TryAdd(resource.Id, i))
            {
                names.Findings.Error(at + "/id",
                    $"ID {Quote(resource.Id)} is already used at /resources/{first[resource.Id]}",
                    "give each resource a unique ID");
            }

            names.MustBeFileName(at + "/id", resource.Id);
            Agent(at, resource, names.Findings);
            if (resource.Type == VipParameters.Type) vips.Check(at + "/parameters", resource.Parameters);
            if (resource.Type == HaproxyParameters.Type) haproxies.Check(at + "/parameters", resource.Parameters);
            MetaChecks.Run(at + "/meta", resource.Meta, names);
            Operations(at + "/operations", resource, names);
            FailureTimeout(at, resource, document.OperationDefaults, names.Findings);
        }
    }

    private static void Agent(string at, ConfiguredResource resource, DocumentFindings findings)
    {
        if (resource.Type.Length == 0) return;
        var agent = ResourceCompiler.Agent(resource.Type);
        var type = at + "/type";
        switch (agent.Class)
        {
            case "builtin" when !Builtin.Contains(agent.Type):
                findings.Error(type, $"unknown built-in agent {Quote(agent.Type)}",
                    findings.Nearest(agent.Type, Builtin) is { } near ? $"use `\"builtin:{near}\"`"
                        : "use `\"builtin:vip\"`, `\"builtin:haproxy\"`, `\"builtin:cloud-ip\"` or another class");
                break;
            case "builtin":
                RejectUnsupported(at, resource, findings, takesParameters: true, takesArguments: false);
                break;
            case "ocf" when agent.Provider.Length == 0 || !IsName(agent.Provider) || !IsName(agent.Type):
                findings.Error(type, $"{Quote(resource.Type)} is not a valid OCF resource type",
                    "use `ocf:provider:type`, for example `\"ocf:heartbeat:Filesystem\"`");
                break;
            case "ocf":
                RejectUnsupported(at, resource, findings, takesParameters: true, takesArguments: false);
                break;
            case "heartbeat" or "lsb" when !IsName(agent.Type):
                findings.Error(type, $"{Quote(agent.Type)} is not a valid script name",
                    "use a file name from resource.d or init.d (letters, digits, `_`, `-`, `.`, `+` and `@`)");
                break;
            case "heartbeat":
                RejectUnsupported(at, resource, findings, takesParameters: false, takesArguments: true);
                break;
            case "exec" when !IsPath(agent.Type):
                findings.Error(type, $"{Quote(agent.Type)} is not a valid executable path",
                    "use a normalized absolute path, for example `\"exec:/usr/local/sbin/feed\"`");
                break;
            case "exec":
                RejectUnsupported(at, resource, findings, takesParameters: true, takesArguments: true);
                break;
            case "systemd" when !agent.Type.All(c => char.IsAsciiLetterOrDigit(c) || c is ':' or '_' or '.' or '@'
                or '\\' or '-'):
                findings.Error(type, $"{Quote(agent.Type)} is not a valid systemd unit name",
                    "use a type such as `\"systemd:nginx\"`");
                break;
            case "lsb" or "systemd":
                RejectUnsupported(at, resource, findings, takesParameters: false, takesArguments: false);
                break;
            case "stonith":
                findings.Error(type, "fence devices are not resources", "define them in /fencing/devices");
                break;
            default:
                findings.Error(type, $"unknown resource class {Quote(agent.Class)}",
                    findings.Nearest(agent.Class, Classes) is { } nearest
                        ? $"use `\"{nearest}:{Printable(agent.Type)}\"`"
                        : $"use one of {string.Join(", ", Classes)} before the colon");
                break;
        }
    }

    private static void RejectUnsupported(string at, ConfiguredResource resource, DocumentFindings findings,
        bool takesParameters, bool takesArguments)
    {
        if (!takesParameters && !resource.Parameters.IsEmpty)
        {
            findings.Error(at + "/parameters", $"resource type {Quote(resource.Type)} takes no parameters",
                takesArguments ? "use `arguments` instead" : "remove them");
        }

        if (!takesArguments && !resource.Arguments.IsEmpty)
        {
            findings.Error(at + "/arguments", $"resource type {Quote(resource.Type)} takes no arguments",
                takesParameters ? "use `parameters` instead" : "remove them");
        }
    }

    private static void Operations(string pointer, ConfiguredResource resource, DocumentNames names)
    {
        var first = new Dictionary<(OperationName, TimeSpan), int>();
        for (var i = 0; i < resource.Operations.Length; i++)
        {
            var operation = resource.Operations[i];
            var at = Pointer.To(pointer, i);
            // The policy engine identifies a monitor by its interval.
            var key = (operation.Name, operation.Name == OperationName.Monitor
                ? operation.Interval ?? ResourceCompiler.DefaultInterval : TimeSpan.Zero);
            if (!first.TryAdd(key, i))
            {
                names.Findings.Error(at, "the operation is already defined at " + Pointer.To(pointer, first[key]),
                    operation.Name == OperationName.Monitor ? "give each monitor a different interval"
                        : "remove one of the two");
            }

            if (operation.Name != OperationName.Monitor) OnlyForMonitors(at, operation, names.Findings);
            Failure(at + "/onFail", operation, names);
        }
    }

    private static void OnlyForMonitors(string at, ConfiguredOperation operation, DocumentFindings findings)
    {
        var word = System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName(operation.Name.ToString());
        if (operation.Interval is not null)
        {
            findings.Error(at + "/interval", $"{word} is not a recurring operation",
                "remove `interval`, or use a `\"monitor\"` operation");
        }

        if (operation.Enabled is not null)
            findings.Error(at + "/enabled", $"the {word} operation cannot be disabled", "remove `enabled`");
        if (operation.Role is not null)
            findings.Error(at + "/role", $"`role` applies only to monitors, not to {word}", "remove it");
        if (operation.Depth is not null)
            findings.Error(at + "/depth", $"`depth` applies only to monitors, not to {word}", "remove it");
    }

    private static void Failure(string at, ConfiguredOperation operation, DocumentNames names)
    {
        if (operation.OnFail == FailurePolicy.Fence && !names.FencingEnabled)
        {
            names.Findings.Error(at, "`\"fence\"` requires fencing, which is disabled",
                "configure a device in /fencing, or use `\"block\"`");
        }

        if (operation.Name == OperationName.Stop
            && operation.OnFail is FailurePolicy.Restart or FailurePolicy.Stop or FailurePolicy.Standby)
        {
            names.Findings.Error(at,
                "this action cannot handle a failed stop, because the resource may still be running",
                "use `\"fence\"`, `\"block\"` or `\"ignore\"`");
        }
    }

    private static void FailureTimeout(
        string at, ConfiguredResource resource, OperationDefaults? defaults, DocumentFindings findings)
    {
        if (resource.Meta?.FailureTimeout is not { } expiry || expiry == TimeSpan.Zero) return;
        var longest = resource.Operations.Select(other => other.Timeout).Append(defaults?.Timeout)
            .Max() ?? TimeSpan.FromSeconds(60);
        if (expiry > longest) return;
        findings.Warning(at + "/meta/failureTimeout",
            $"failures expire after {DurationText.Show(expiry)}, but an operation can take "
                + $"{DurationText.Show(longest)}, so a failure may expire before it is counted",
            $"set `failureTimeout` to more than `\"{DurationText.Show(longest)}\"`");
    }

    // The name becomes part of a path that is run as root.
    private static bool IsName(string text) => text.Length > 0 && text[0] is not '.' and not '-'
        && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-' or '.' or '+' or '@');

    private static bool IsPath(string text) => text.Length > 1 && text[0] == '/' && text[^1] != '/'
        && text.Split('/').Skip(1).All(part => part.Length > 0 && part is not "." and not "..");
}
