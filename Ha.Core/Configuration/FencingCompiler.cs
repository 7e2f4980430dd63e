using Ha.Core.Model.Safety;

namespace Ha.Core.Configuration;

public static class FencingCompiler
{
    public static bool IsEnabled(ConfiguredFencing? fencing) =>
        fencing is not null && (fencing.Enabled ?? !fencing.Devices.IsEmpty);

    public static SafetySettings Compile(ConfiguredFencing? fencing, int nodes)
    {
        var preset = new SafetySettings();
        if (fencing is null) return preset;
        var enabled = IsEnabled(fencing);
        var safety = new SafetySettings
        {
            // Configured devices are not used while fencing is disabled.
            Devices = enabled ? [.. fencing.Devices.Select(Device)] : [],
            Levels = enabled
                ? [.. fencing.Levels.Select(level => new FenceLevel(level.Node, level.Index, level.Devices))
                    .OrderBy(level => level.Node, StringComparer.Ordinal).ThenBy(level => level.Index)]
                : [],
            Watchdog = fencing.Watchdog is { } watchdog
                ? new WatchdogSettings(watchdog.Timeout, watchdog.ResetLatency ?? TimeSpan.FromSeconds(1)) : null,
            // With three or more nodes, the majority decides.
            HasArbiter = fencing is not { Arbiter: null, Witness: null } && nodes == 2,
            ArbiterEndpoints = fencing.Arbiter?.Endpoints ?? [],
            ArbiterAccess = fencing.Arbiter is { } arbiter ? Access(arbiter) : preset.ArbiterAccess,
            ArbiterLease = fencing.Arbiter?.Lease ?? preset.ArbiterLease,
            AuthorityValidity = fencing.AuthorityValidity ?? preset.AuthorityValidity,
            TakeoverDelay = fencing.TakeoverDelay,
            // Two nodes that fence each other at boot would do so for ever (docs/concepts/split-brain-protection.md).
            WaitForAll = fencing.WaitForAll ?? (enabled && nodes == 2),
            Unprotected = fencing.UnprotectedTakeover ?? preset.Unprotected,
        };
        return fencing.Witness is not { } witness ? safety : safety with
        {
            ArbiterEndpoints = [$"{WitnessSetup.ParseAddress(witness.Address)}"],
            ArbiterAccess = new() { WitnessKey = witness.SharedKey },
            ArbiterLease = witness.Lease ?? SelfFencing.WitnessLease(safety.Watchdog),
        };
    }

    private static ArbiterAccess Access(ConfiguredArbiter arbiter) => new()
    {
        Name = arbiter.Name, Authority = arbiter.Ca, Certificate = arbiter.Certificate, Key = arbiter.Key,
        Timeout = arbiter.Timeout,
    };

    private static FenceDevice Device(ConfiguredDevice device)
    {
        var compiled = new FenceDevice
        {
            Id = device.Id, Agent = device.Agent, Parameters = device.Parameters, Plugs = device.Plugs,
            Delay = device.Delay ?? TimeSpan.Zero,
        };
        return device.Timeout is { } timeout ? compiled with { Timeout = timeout } : compiled;
    }
}
