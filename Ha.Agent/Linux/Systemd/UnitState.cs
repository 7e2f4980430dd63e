using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Systemd;

/// <summary>What <c>systemctl show</c> reports about one unit.</summary>
internal sealed class UnitState
{
    /// <summary>The option that selects the properties which are read here.</summary>
    public const string Properties = "--property=LoadState,ActiveState,SubState,Result,Type,RemainAfterExit,"
        + "ConsistsOf,Wants,Requires,CanStart,CanStop,ConditionResult,ConditionTimestampMonotonic,MainPID,Job,"
        + "RequiredBy,WantedBy,BoundBy";

    private readonly ILookup<string, string> properties;

    /// <summary>Reads the NAME=value lines of one unit.</summary>
    public UnitState(string name, string lines)
    {
        Name = name;
        properties = lines.Split('\n').Select(static line => line.Split('=', 2)).Where(static pair => pair.Length == 2)
            .ToLookup(static pair => pair[0], static pair => pair[1], StringComparer.Ordinal);
    }

    /// <summary>The complete name.</summary>
    public string Name { get; }

    /// <summary>Whether it is active, including during a reload.</summary>
    public bool IsRunning => this["ActiveState"] is "active" or "reloading" or "refreshing";

    /// <summary>Whether it has ended with an error, even if systemd is still cleaning up.</summary>
    public bool HasCrashed => !HasJob && this["ActiveState"] is "failed" or "deactivating"
        && this["Result"] is not ("" or "success");

    /// <summary>Whether systemd has a start, stop, restart or reload of it queued or in progress.</summary>
    public bool HasJob => this["Job"] is not ("" or "0");

    /// <summary>The id of its main process; 0 if it has none.</summary>
    public int MainProcess => int.TryParse(this["MainPID"], CultureInfo.InvariantCulture, out var id) ? id : 0;

    /// <summary>The services whose start also starts it.</summary>
    public IEnumerable<string> Dependents =>
        Units("RequiredBy").Union(Units("WantedBy")).Union(Units("BoundBy")).Where(UnitName.IsService);

    /// <summary>The program of <c>ExecStart</c>, if that property was requested.</summary>
    public string StartProgram => StartField("path=");

    /// <summary>The arguments of <c>ExecStart</c>, with unexpanded variables.</summary>
    public IEnumerable<string> StartArguments =>
        StartField("argv[]=").Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1);

    /// <summary>The quoted assignments of <c>Environment</c>, if that property was requested.</summary>
    public string Environment => this["Environment"];

    /// <summary>The paths of <c>EnvironmentFiles</c>, if that property was requested.</summary>
    public IEnumerable<string> EnvironmentFiles => properties["EnvironmentFiles"]
        .Select(static line => line.Split(" (ignore_errors=")[0]).Where(static path => path.Length > 0);

    /// <summary>The services with <c>PartOf=</c> this unit, if it is a meta unit; its stop ends them.</summary>
    public IEnumerable<string> Parts => IsMeta ? Units("ConsistsOf").Where(UnitName.IsService) : [];

    /// <summary>The parts that its start also starts.</summary>
    public IEnumerable<string> WantedParts => Parts.Intersect(Units("Wants").Concat(Units("Requires")));

    /// <summary>Whether systemctl may start it: it is not masked, and does not refuse manual starts.</summary>
    public bool CanStart => this["CanStart"] == "yes" && this["LoadState"] == "loaded";

    public bool CanStop => this["CanStop"] == "yes" && this["LoadState"] == "loaded";

    /// <summary>False for a part that is inactive by design: masked, skipped by a condition, or a one-off.</summary>
    public bool StaysActive => this["LoadState"] != "masked"
        && (this["Type"], this["RemainAfterExit"]) is not ("oneshot", "no")
        && (this["ConditionResult"], this["ConditionTimestampMonotonic"]) is not ("no", not "0");

    /// <summary>The state as the result of a monitor.</summary>
    public OperationResult Result
    {
        get
        {
            var (load, active) = (this["LoadState"], this["ActiveState"]);
            var text = $"{Name} is {active} ({this["SubState"]}).";
            return (load, active) switch
            {
                _ when IsRunning => OperationResult.Succeeded(text),
                ("not-found", _) => new(OperationOutcome.NotInstalled,
                    $"Unit {Name} does not exist on this node: install the service, or correct the name."),
                ("masked", _) => new(OperationOutcome.NotInstalled, $"{Name} is masked: systemctl unmask {Name}."),
                ("bad-setting" or "error", _) => new(OperationOutcome.NotInstalled,
                    $"{Name} cannot be loaded ({load}): see systemd-analyze verify {Name}."),
                (_, "inactive") => new(OperationOutcome.NotRunning, text),
                (_, "failed") => new(OperationOutcome.NotRunning,
                    $"{Name} has failed ({this["Result"]}): see journalctl -u {Name}."),
                // Activating and deactivating count as neither running nor stopped.
                _ => OperationResult.Failed(text),
            };
        }
    }

    // It has no process of its own, so it stays active whatever becomes of its parts.
    private bool IsMeta => Name.EndsWith(".target", StringComparison.Ordinal)
        || (this["Type"], this["RemainAfterExit"]) is ("oneshot", "yes");

    private string this[string property] => properties[property].FirstOrDefault("");

    // The value has the form "{ path=PROGRAM ; argv[]=WORDS ; ... }".
    private string StartField(string prefix) => this["ExecStart"].TrimStart('{', ' ').Split(" ; ")
        .FirstOrDefault(part => part.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..] ?? "";

    // systemctl quotes a name that contains a backslash.
    private IEnumerable<string> Units(string property) =>
        this[property].Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(static name => name.Trim('"').Replace(@"\\", @"\", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
}
