using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Settings;

/// <summary>
/// Runs this node's steps in a systemd unit, because they restart the agent. The two exchange files in the runtime
/// directory, so a step that a reboot has interrupted runs again.
/// </summary>
internal sealed class StepUnit(AgentPaths paths)
{
    private const string Unit = "ha-settings.service";
    private const int MaxBytes = 1 << 20;

    private readonly Lock gate = new();
    private readonly string orderFile = Path.Join(paths.RuntimeDirectory, "settings-step.json");
    private readonly string resultFile = Path.Join(paths.RuntimeDirectory, "settings-result.json");

    /// <summary>The time since this node began its last step; centuries without one.</summary>
    public TimeSpan OrderAge => (DateTime.UtcNow - File.GetLastWriteTimeUtc(orderFile)).Duration();

    public StepOrder? ReadOrder() => SettingsJson.Default.StepOrder.ParseOrDefault(StateFile.Read(orderFile, MaxBytes));

    public void Report(StepResult result) => StateFile.Replace(
        resultFile, JsonSerializer.SerializeToUtf8Bytes(result, SettingsJson.Default.StepResult), PrivateFile.Mode);

    /// <summary>Starts a step unless it has been started, and returns its state.</summary>
    public StepResult Run(StepOrder order)
    {
        try
        {
            lock (gate) return Advance(order);
        }
        catch (Exception e) when (e is SetupException or StateException or IOException)
        {
            return StepResult.Failed($"{order.Step.Node}: {e.Message}");
        }
    }

    /// <summary>Lets a running invitation fail.</summary>
    public void CancelInvitation(string actor)
    {
        lock (gate)
        {
            if (ReadOrder()?.Step.Action is not (StepAction.AwaitHost or StepAction.Invite)) return;
            HostServices.Control("stop", Unit);
            if (ReadResult()?.HasEnded != true) Report(StepResult.Failed($"The invitation was canceled by {actor}"));
        }
    }

    private StepResult Advance(StepOrder order)
    {
        // Before the result, which the unit writes last.
        var isActive = HostServices.IsActive(Unit);
        if (ReadOrder() is { } last && last.Change == order.Change && last.Number >= order.Number)
        {
            var result = ReadResult() ?? StepResult.Running;
            return result.HasEnded || isActive ? result
                : StepResult.Failed($"The step was interrupted on {order.Step.Node}; see: journalctl -u ha-settings");
        }

        if (isActive) return StepResult.Running;
        if (paths with { Node = null } != AgentPaths.Default || !HostServices.IsActive(HostServices.Own[0]))
            return StepResult.Failed($"The agent of {order.Step.Node} is not the package's service; edit its files");
        File.Delete(resultFile);
        StateFile.Replace(
            orderFile, JsonSerializer.SerializeToUtf8Bytes(order, SettingsJson.Default.StepOrder), PrivateFile.Mode);
        HostServices.Control("start", Unit);
        return StepResult.Running;
    }

    private StepResult? ReadResult() =>
        SettingsJson.Default.StepResult.ParseOrDefault(StateFile.Read(resultFile, MaxBytes));
}
