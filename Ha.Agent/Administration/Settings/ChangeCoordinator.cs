using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Settings;

/// <summary>
/// Drives the change that this node has accepted. It stores each step before it orders it, so the change continues
/// after a restart of the agent or a power loss.
/// </summary>
internal sealed class ChangeCoordinator(
    AgentPaths paths, SettingsChannel channel, Func<ClusterSnapshot?> cluster, Action<string> warn) : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Enough for a reboot, and for a node to restore a file with which it could not rejoin.</summary>
    public static readonly TimeSpan SilenceLimit = TimeSpan.FromMinutes(3);

    private readonly string file = Path.Join(paths.StateDirectory, AgentPaths.SettingsDirectory, "change.json");
    private readonly Lock gate = new();
    private volatile RollingChange? change;
    private volatile bool isStopped;

    public SettingsChange? Progress => change?.Progress;

    public void Resume()
    {
        if (!File.Exists(file)) return;
        change = FileErrors.OrDefault(() => ForeignWriter.On(Path.GetFullPath(file)) is null
            ? SettingsJson.Default.RollingChange.ParseOrDefault(File.ReadAllBytes(file)) : null);
        if (change is { } stored) _ = Task.Run(() => DriveAsync(stored));
    }

    /// <exception cref="RejectedException">A change is running, or the disk fails.</exception>
    public void Begin(RollingChange first)
    {
        lock (gate)
        {
            if (change?.Current() is not null)
                throw new RejectedException(ChangeRejectionKind.Conflict, "Another change is in progress.");
            if (Store(first) is { } failure) throw new RejectedException(ChangeRejectionKind.Unavailable, failure);
            change = first;
        }

        _ = Task.Run(() => DriveAsync(first));
    }

    public void Dispose() => isStopped = true;

    private async Task DriveAsync(RollingChange current)
    {
        var silences = new Dictionary<string, Stopwatch>(StringComparer.Ordinal);
        while (!isStopped && current.Current() is { } order)
        {
            var (node, result) = (order.Step.Node, await OrderAsync(order));
            if (result is not null) silences.Remove(node);
            else if (!silences.TryAdd(node, Stopwatch.StartNew()) && silences[node].Elapsed > SilenceLimit)
                result = StepResult.Failed($"Node {node} has not responded for {ValueText.Duration(SilenceLimit)}");

            var next = result is null ? current : current.After(result, DateTimeOffset.UtcNow);
            if (result is not { HasEnded: true }) await Task.Delay(PollInterval);
            else if (Store(next) is { } failure) next = Abandon(current, failure);
            change = current = next;
            if (current.Progress.Detail is { } cause) warn($"{current.Progress.Title} has failed: {cause}");
        }
    }

    // After a restart, the stored step would run again out of order, so no later one may run.
    private RollingChange Abandon(RollingChange current, string cause)
    {
        FileErrors.Ignore(() => File.Delete(file));
        while (current.Current() is not null) current = current.After(StepResult.Failed(cause), DateTimeOffset.UtcNow);
        return current;
    }

    private async Task<StepResult?> OrderAsync(StepOrder order)
    {
        var (step, nodes) = (order.Step, cluster()?.Nodes ?? []);
        if (step.Action == StepAction.Leave
            && nodes.Any(node => (node.Name, node.State) == (step.Node, NodeState.Left))) return StepResult.Done;
        if (!nodes.Any(static node => node is { IsLocal: true, State: NodeState.Online })) return null;

        var call = new SettingsCall(order with { Step = step with { AuthKeys = null } });
        var response = await channel.AskAsync(step.Node, call, ResponseTimeout);
        if (response?.PublicKey is not { } recipient || step.AuthKeys is not { } keys) return response?.Result;
        call = call with { Keys = SealedText.Seal(keys, recipient) };
        return (await channel.AskAsync(step.Node, call, ResponseTimeout))?.Result;
    }

    private string? Store(RollingChange next) => FileErrors.Catch(() =>
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file)!, PrivateFile.DirectoryMode);
        DurableFile.Replace(file, PrivateFile.Mode,
            stream => JsonSerializer.Serialize(stream, next, SettingsJson.Default.RollingChange));
    }) is { } error ? $"Node {next.Progress.Node} cannot record the change ({error.Message}). Check its disk." : null;
}
