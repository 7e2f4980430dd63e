using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Systemd;

/// <summary>
/// <c>systemd:UNIT</c>, controlled through <c>systemctl</c>, which waits for the job. A managed unit must not be
/// enabled, because the cluster decides where it runs. A meta unit, such as Debian's <c>postgresql.service</c>, is
/// started, monitored and stopped together with its parts.
/// </summary>
internal sealed class SystemdUnit(ScriptEnvironment environment, ProgramRun programs) : IAgentClass
{
    private const int MaxShowBytes = 64 * 1024;

    public bool IsInit => Directory.Exists(environment.UnitDirectory);

    public OperationResult Run(AgentCall call)
    {
        if (call.IsReadOnly) return QueryStatus(call, call.Resource.Type);
        return Unit(call.Resource.Type, out var unit) is { } refused ? refused : Change(call, call.Kind, unit);
    }

    /// <param name="name">Without a suffix, a service is assumed.</param>
    public OperationResult QueryStatus(ProgramCall call, string name) => QueryStatus(call, name, out _);

    /// <summary>The same, with the states of the unit and of those parts that stay active.</summary>
    public OperationResult QueryStatus(ProgramCall call, string name, out UnitState[] units)
    {
        units = [];
        if (Unit(name, out var unit) is { } refused) return refused;
        if (Show(call, [unit], out var states) is { } failure) return failure;
        var own = states[0].Result;
        if (Show(call, [.. states[0].WantedParts], out var parts) is { } unknown) return unknown;
        units = [states[0], .. parts.Where(static part => part.StaysActive)];
        List<OperationResult> all = [.. units.Select(static state => state.Result)];
        if (all.Count == 1 || own.Outcome == OperationOutcome.NotInstalled) return own;
        var down = all.FindAll(static result => result.Outcome != OperationOutcome.Succeeded);
        var text = string.Join(' ', (down.Count > 0 ? down : all).Take(3).Select(static result => result.Output));
        if (down.Count == 0) return OperationResult.Succeeded(text);
        // "Not running" would let the cluster start it elsewhere without a stop here.
        return all.Skip(1).All(static part => part.Outcome == OperationOutcome.NotRunning)
            ? new(OperationOutcome.NotRunning, text)
            : OperationResult.Failed($"{unit} is only partially running: {text}");
    }

    /// <summary>Reads the states of units, in their order; returns the failure if that is not possible.</summary>
    public OperationResult? Show(
        ProgramCall call, string[] units, out UnitState[] states, string properties = UnitState.Properties)
    {
        states = [];
        if (units.Length == 0) return null;
        var end = programs.Run(call, environment.Systemctl,
            ["--no-pager", "--no-ask-password", "show", properties, .. units], environment.Variables,
            $"show {units[0]}", new OutputExcerpt(MaxShowBytes), apart: true);
        if (end.Failure is { } failure) return failure;
        var blocks = end.Response.Split("\n\n");
        if (end.Code != 0 || blocks.Length != units.Length) return OperationResult.Failed(end.Description);
        states = [.. units.Zip(blocks, static (unit, lines) => new UnitState(unit, lines))];
        return null;
    }

    private static OperationResult? Unit(string name, out string unit)
    {
        unit = UnitName.Complete(name);
        return name.Length > 0 && name[0] != '-' && !name.Contains('/', StringComparison.Ordinal) ? null
            : new(OperationOutcome.NotConfigured,
                $"'{name}' is not a valid unit name: use systemd:NAME, for example systemd:nginx.");
    }

    /// <summary>Starts or stops a unit, given by its complete name.</summary>
    public OperationResult Change(ProgramCall call, OperationKind kind, string unit)
    {
        var verb = ScriptVerb.Of(kind);
        var starts = kind == OperationKind.Start;
        if (Show(call, [unit], out var states) is { } failed) return failed;
        if (Show(call, [.. starts ? states[0].WantedParts : states[0].Parts], out var parts) is { } unknown)
            return unknown;
        // systemctl waits only for the jobs of the units that it is given.
        string[] units =
            [unit, .. parts.Where(part => starts ? part.CanStart : part.CanStop).Select(static part => part.Name)];
        if (starts && WasStartedExternally(call, states[0], parts)) verb = "restart";
        if (starts && Order(call, units) is { } refused) return refused;
        if (!starts) RemoveOrdering(call, units);
        var end = Call(call, [verb, .. units]);
        if (end.Failure is { } failure) return failure;
        if (end.Code == 0) return OperationResult.Succeeded(end.Output);
        var state = QueryStatus(call, unit);
        if (state.Outcome == OperationOutcome.NotInstalled)
        {
            // A missing unit is not running, so the stop has succeeded.
            return kind == OperationKind.Stop ? OperationResult.Succeeded(state.Output) : state;
        }

        // The API masks what follows the parentheses.
        return OperationResult.Failed(ProgramEnd.WithOutput(
            $"systemctl {verb} {unit} exited with {end.Code} (see journalctl -u {string.Join(" -u ", units)})",
            end.Output));
    }

    // A service that was started outside the cluster may have loaded outdated files. One that an active service has
    // pulled in is current, and its restart would also restart that service.
    private bool WasStartedExternally(ProgramCall call, UnitState unit, UnitState[] parts) =>
        ((unit.IsRunning && UnitName.IsService(unit.Name)) || parts.Any(static part => part.IsRunning))
        && Show(call, [.. unit.Dependents], out var dependents) is null
        && !dependents.Any(static dependent => dependent.IsRunning);

    /// <summary>
    /// At shutdown systemd stops all units at once. The agent must leave the cluster before its services are stopped,
    /// and only the agent may restart them.
    /// </summary>
    public OperationResult? Order(ProgramCall call, string[] units)
    {
        const string text = "# Written by ha-agent: the cluster controls this unit.\n[Unit]\nBefore=ha-agent.service\n"
            + "StartLimitIntervalSec=0\n[Service]\nRestart=no\n";
        var files = units.Where(UnitName.IsService).Select(OrderFile).Where(static file => !File.Exists(file)).ToList();
        if (files.Count == 0) return null;
        foreach (var file in files)
        {
            try
            {
                Directory.CreateDirectory(Path.GetDirectoryName(file)!);
                File.WriteAllText(file, text);
            }
            catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
            {
                files.FindAll(File.Exists).ForEach(File.Delete);
                return OperationResult.Failed($"{file} could not be written: {refused.Message}");
            }
        }

        var failure = ReloadDefinitions(call);
        if (failure is not null) files.ForEach(File.Delete);
        return failure;
    }

    /// <summary>Has systemd read its unit files again; returns the failure, if any.</summary>
    public OperationResult? ReloadDefinitions(ProgramCall call)
    {
        var end = Call(call, "daemon-reload");
        return end.Failure ?? (end.Code == 0 ? null : OperationResult.Failed(end.Description));
    }

    /// <summary>The path of a drop-in that lasts until the next boot.</summary>
    public string DropIn(string unit, string file) => Path.Combine(environment.UnitDirectory, unit + ".d", file);

    /// <summary>
    /// Removes the ordering to avoid a deadlock: while the agent is stopping, systemd would delay the unit's stop until
    /// the agent exits. The stop is attempted even if this fails.
    /// </summary>
    private void RemoveOrdering(ProgramCall call, string[] units)
    {
        var files = units.Select(OrderFile).Where(File.Exists).ToList();
        if (files.Count == 0) return;
        try
        {
            files.ForEach(File.Delete);
            Call(call, "daemon-reload");
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            // A stop that hangs as a result reports its own timeout.
        }
    }

    private string OrderFile(string unit) => DropIn(unit, "50-ha-appliance.conf");

    private ProgramEnd Call(ProgramCall call, params string[] words)
    {
        string[] all = ["--no-pager", "--no-ask-password", .. words];
        return programs.Run(call, environment.Systemctl, all, environment.Variables, string.Join(' ', words));
    }
}
