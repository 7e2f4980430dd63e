using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Safety.Fencing;

/// <summary>Powers a node off and confirms it with a status query, because a device may report false success.</summary>
/// <param name="pause">Waits between queries; returns true if the agent is stopping.</param>
internal sealed class PowerSwitch(DevicePrograms programs, Func<TimeSpan, bool> pause)
{
    /// <summary>How long to poll, because some devices respond before the power is off.</summary>
    private static readonly TimeSpan PowerOffTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>A query gets at least this time, even at the deadline.</summary>
    private static readonly TimeSpan MinQueryTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Fences a node. After a reboot request to a device that does not reset, the node is off.</summary>
    /// <param name="call">A request for a reboot or for off.</param>
    /// <param name="limit">The total timeout.</param>
    public DeviceResponse Fence(FenceNode call, FenceAbilities abilities, TimeSpan limit)
    {
        if (abilities.Refusal is { } refusal) return new(FenceOutcome.Failed, refusal);
        var began = Stopwatch.GetTimestamp();
        var (device, node) = (call.Device, call.Target);
        if (call.Action == FenceAction.Reboot && abilities.Resets)
            return programs.Of(device).Invoke(device, DeviceVerb.Reset, node, limit);
        var off = abilities.CanSwitchOff ? Off(device, abilities, node, limit)
            : new(FenceOutcome.Failed, $"the device can only reset {node}, not power it off: request a reboot");
        if (off.IsGood)
        {
            return off with
            {
                Effect = abilities.Isolates ? FenceEffect.Isolated
                    : abilities.CanSwitchOn ? FenceEffect.AsRequested : FenceEffect.LeftOff,
            };
        }

        var left = limit - Stopwatch.GetElapsedTime(began);
        if (!call.MayReset || !abilities.Resets || left <= TimeSpan.Zero) return off;
        var reset = programs.Of(device).Invoke(device, DeviceVerb.Reset, node, left);
        return reset.IsGood ? reset with { Effect = FenceEffect.Reset } : reset;
    }

    /// <summary>Switches a node on. This is the only sender of <c>on</c>, and it never lifts a fence.</summary>
    public DeviceResponse On(FenceNode call, FenceAbilities abilities) => abilities.CanSwitchOn
        ? programs.Of(call.Device).Invoke(call.Device, DeviceVerb.On, call.Target, call.Timeout)
        : new(FenceOutcome.Failed, $"`on` was not sent: this device is not known to restart {call.Target} with it");

    private DeviceResponse Off(FenceDevice device, FenceAbilities abilities, string node, TimeSpan limit)
    {
        var began = Stopwatch.GetTimestamp();
        var program = programs.Of(device);
        var result = program.Invoke(device, DeviceVerb.Off, node, limit);
        if (!result.IsGood || !abilities.HasStatus) return result;
        var doneAt = Stopwatch.GetTimestamp();
        while (true)
        {
            var left = limit - Stopwatch.GetElapsedTime(began);
            var state = program.Invoke(device, DeviceVerb.Status, node,
                left > MinQueryTimeout ? left : MinQueryTimeout);
            if (state is { IsGood: true, Power: DevicePower.Off }) return result;
            if (Stopwatch.GetElapsedTime(began) + PollInterval >= limit
                || Stopwatch.GetElapsedTime(doneAt) >= PowerOffTimeout || pause(PollInterval))
            {
                return new(FenceOutcome.Failed, state.IsGood
                    ? $"the device reported success, but {node} still has power"
                    : $"the device reported success, but the power state of {node} is unknown: {state.Output}");
            }
        }
    }
}
