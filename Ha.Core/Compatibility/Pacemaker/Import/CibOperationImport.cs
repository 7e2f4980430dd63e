using System.Xml.Linq;

namespace Ha.Core.Compatibility.Pacemaker.Import;

internal sealed class CibOperationImport(CibDocument cib, CibImportReport report)
{
    private static readonly TimeSpan MinDuration = TimeSpan.FromMilliseconds(100);
    private readonly List<ConfiguredOperation> operations = [];

    public void ReadAll(XElement source)
    {
        foreach (var list in CibDocument.Children(source, "operations").Select(cib.Resolve).OfType<XElement>())
        {
            foreach (var element in CibDocument.Children(list, "op").Select(cib.Resolve).OfType<XElement>())
                Read(element);
        }
    }

    /// <summary>In a CIB, a resource without a monitor operation is not monitored.</summary>
    public ImmutableArray<ConfiguredOperation> Finish(XElement primitive)
    {
        if (!operations.Exists(operation => operation.Name == OperationName.Monitor))
        {
            report.Translated(primitive,
                "resource, not monitored in the CIB; to monitor it, remove its disabled monitor operation");
            operations.Add(new ConfiguredOperation { Name = OperationName.Monitor, Enabled = false });
        }

        return [.. operations];
    }

    /// <summary>Null if the timeout is invalid or out of range.</summary>
    public static TimeSpan? Timeout(string text) =>
        CibPairs.Time(text) is { } time && time >= MinDuration && time <= TimeSpan.FromDays(1) ? time : null;

    public static FailurePolicy? OnFail(string text) => text switch
    {
        "ignore" or "nothing" => FailurePolicy.Ignore,
        "restart" => FailurePolicy.Restart,
        "block" => FailurePolicy.Block,
        "stop" => FailurePolicy.Stop,
        "standby" => FailurePolicy.Standby,
        "fence" => FailurePolicy.Fence,
        _ => null,
    };

    private void Read(XElement element)
    {
        var interval = CibPairs.Time((string?)element.Attribute("interval") ?? "0");
        OperationName? name = (string?)element.Attribute("name") switch
        {
            "start" => OperationName.Start,
            "stop" => OperationName.Stop,
            "monitor" => interval == TimeSpan.Zero ? OperationName.Probe : OperationName.Monitor,
            _ => null,
        };
        if (name is null || interval is null)
        {
            report.NotSupportedAll(element, interval is null ? "the interval is missing or invalid"
                : "only start, stop and monitor can be configured");
            return;
        }

        if (name == OperationName.Monitor && (interval < MinDuration || interval > TimeSpan.FromDays(1)))
        {
            report.NotSupportedAll(element, "the interval must be between 100ms and 1 day");
            return;
        }

        var operation = new ConfiguredOperation
        {
            Name = name.Value, Interval = name == OperationName.Monitor ? interval : null,
        };
        if (operations.Exists(other => other.Name == operation.Name && other.Interval == operation.Interval))
        {
            report.EqualByDefault(element, "duplicate of an earlier operation, which takes precedence");
            return;
        }

        var left = new List<string>();
        foreach (var attribute in element.Attributes())
        {
            if (Set(operation, attribute.Name.LocalName, attribute.Value) is { } better) operation = better;
            else left.Add($"{attribute.Name.LocalName}={attribute.Value}");
        }

        foreach (var pair in CibPairs.Read(cib, element, "meta_attributes", report)
            .Concat(CibPairs.Read(cib, element, "instance_attributes", report)))
        {
            if (Set(operation, pair.Name, pair.Value) is { } better)
            {
                operation = better;
                report.Translated(pair.Element, "operation setting");
            }
            else
            {
                report.NotSupported(pair.Element, $"'{pair.Value}' has no equivalent operation setting");
            }
        }

        if (left.Count == 0) report.Translated(element, "operation");
        else report.NotSupported(element, $"the operation was imported without {string.Join(", ", left)}");
        operations.Add(operation);
    }

    // Null when it has no counterpart.
    private static ConfiguredOperation? Set(ConfiguredOperation operation, string name, string value)
    {
        var isMonitor = operation.Name == OperationName.Monitor;
        switch (name)
        {
            case "id" or "name" or "interval" or "description":
                return operation;
            case "timeout" when Timeout(value) is { } timeout:
                return operation with { Timeout = timeout };
            case "on-fail" when OnFail(value) is { } onFail && IsGood(operation.Name, onFail):
                return operation with { OnFail = onFail };
            case "enabled" when Values.Boolean(value) is { } enabled && (isMonitor || enabled):
                return isMonitor ? operation with { Enabled = enabled } : operation;
            case "role" when value is "Slave" or "Unpromoted":
                return operation;
            case "role" when CibMetaImport.Role(value) is { } role && (isMonitor || role == ResourceTarget.Started):
                return isMonitor ? operation with { Role = role } : operation;
            case "OCF_CHECK_LEVEL" or "depth" when isMonitor && int.TryParse(value, out var depth)
                && depth is >= 0 and <= 1000:
                return operation with { Depth = depth };
            case "record-pending" when Values.Boolean(value) == true:
                return operation;
            case "start-delay" or "interval-origin" when value is "0" or "0s":
                return operation;
            default:
                return null;
        }
    }

    private static bool IsGood(OperationName name, FailurePolicy onFail) => name != OperationName.Stop
        || onFail is FailurePolicy.Ignore or FailurePolicy.Block or FailurePolicy.Fence;
}
