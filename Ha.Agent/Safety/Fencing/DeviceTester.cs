using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Fencing;

/// <summary>Tests a fence device that need not be configured. It sends only <c>status</c> or <c>monitor</c>.</summary>
internal sealed class DeviceTester(string node, FenceAgents agents, DevicePrograms programs)
{
    private static readonly TimeSpan QueryLimit = TimeSpan.FromSeconds(20);

    // A later line overrides the action. Some agents ignore case, or accept the older names of that parameter.
    private static readonly ImmutableArray<string> Reserved =
        [.. FenceDeviceCheck.OwnParameters, "option", "operation"];

    /// <summary>Queries each plug in turn, unless the request has errors. Blocks, so not for the loop thread.</summary>
    /// <param name="configured">The devices of the active configuration, whose secrets replace masks.</param>
    public (ImmutableArray<FenceDeviceState> Results, ImmutableArray<ProblemError> Errors) Run(
        FenceDeviceTest test, ImmutableArray<ConfiguredDevice> configured)
    {
        var began = Stopwatch.GetTimestamp();
        var stored = configured.FirstOrDefault(device => device.Id == test.Id);
        ImmutableArray<ProblemError> errors = [.. Validate(test, stored)];
        if (!errors.IsEmpty) return ([], errors);

        var device = new FenceDevice
        {
            Id = test.Id ?? "", Agent = test.Agent, Plugs = test.Plugs.ToImmutableSortedDictionary(
                static plug => plug.Key, static plug => plug.Value, StringComparer.Ordinal),
            Parameters = ParametersOf(test).ToImmutableSortedDictionary(static parameter => parameter.Key,
                parameter => parameter.Value == SecretParameters.Hidden
                    ? stored!.Parameters[parameter.Key] : parameter.Value, StringComparer.Ordinal),
        };
        errors = [.. CompareWithMetaData(device)];
        return errors.IsEmpty ? ([.. device.Plugs.Keys.Select(target => Query(device, target, began))], [])
            : ([], errors);
    }

    private static IEnumerable<KeyValuePair<string, string>> ParametersOf(FenceDeviceTest test) =>
        test.Parameters ?? ImmutableDictionary<string, string>.Empty;

    private static bool IsName(string name) =>
        name.Length > 0 && name.All(static c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-' or '.');

    // The agent reads one parameter per line.
    private static bool IsLine(string? text) => text?.All(static c => c == '\t' || !char.IsControl(c)) == true;

    private IEnumerable<ProblemError> Validate(FenceDeviceTest test, ConfiguredDevice? stored)
    {
        if (test.Agent != StonithDevices.Agent && !agents.List().Contains(test.Agent))
            yield return new("/agent", $"This fence agent is not installed on {node}. Install it or correct the name.");
        if (test.Plugs is not { Count: > 0 and <= MembershipView.MaxNodes })
            yield return new("/plugs", $"Specify the plugs of 1 to {MembershipView.MaxNodes} nodes.");
        else if (test.Plugs.Any(static plug => !IsName(plug.Key) || plug.Value is "" || !IsLine(plug.Value)))
            yield return new("/plugs", "Map each node name to a plug without control characters.");

        foreach (var (name, value) in ParametersOf(test))
        {
            var at = $"/parameters/{name}";
            if (!IsName(name))
                yield return new("/parameters", "A name may contain only letters, digits, '_', '-' and '.'.");
            else if (Reserved.Contains(name, StringComparer.OrdinalIgnoreCase))
                yield return new(at, "The cluster sets the action and the target. Remove this parameter.");
            else if (!IsLine(value))
                yield return new(at, "Must be a string without control characters.");
            else if (value == SecretParameters.Hidden && stored?.Parameters.ContainsKey(name) != true)
                yield return new(at, "*** keeps a stored secret, but none is stored for this field. Enter the value.");
        }
    }

    private IEnumerable<ProblemError> CompareWithMetaData(FenceDevice device)
    {
        if (device.Agent == StonithDevices.Agent || agents.Read(device.Agent).MetaData is not { } metaData) return [];
        var configured = new ConfiguredDevice
        {
            Id = device.Id.Length > 0 ? device.Id : device.Agent, Agent = device.Agent, Parameters = device.Parameters,
            Plugs = device.Plugs,
        };
        return FenceDeviceCheck.Check("", configured, metaData)
            .Where(static finding => finding.Severity == FindingSeverity.Error)
            .Select(finding => new ProblemError(
                finding.Pointer, SecretParameters.Hide($"{finding.Problem}; {finding.Advice}", device.Parameters)));
    }

    private FenceDeviceState Query(FenceDevice device, string target, long began)
    {
        // An agent without usable metadata runs twice for one query.
        var (responds, detail) = Stopwatch.GetElapsedTime(began) + (2 * QueryLimit) > FenceDeviceTest.TimeLimit
            ? (false, "not queried, because the device is too slow: test fewer plugs at a time")
            : programs.Query(device, target, QueryLimit);
        return new(node, device.Id, target, responds, detail, DateTimeOffset.UtcNow);
    }
}
