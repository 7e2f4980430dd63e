using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Runs the operations of <c>systemd:</c> resources, and between their monitors waits for the end of each unit's main
/// process. One thread serves all units.
/// </summary>
internal sealed class WatchedUnits : IAgentClass, IDisposable
{
    /// <summary>How long a restart or stop by an administrator may take before the cluster runs a monitor.</summary>
    private static readonly TimeSpan MaxJob = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan BetweenQueries = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Idle = TimeSpan.FromHours(1);

    private readonly SystemdUnit systemd;
    private readonly Action<ResourceDisturbed> report;
    private readonly SafeFileHandle wake = LoopCalls.NewEvent();
    private readonly Thread thread;
    private readonly Lock gate = new();
    private readonly HashSet<MainProcess> wanted = [];
    private volatile bool closed;

    // These belong to the thread.
    private readonly Dictionary<MainProcess, int> descriptors = [];
    private readonly Dictionary<MainProcess, MonotonicTime> ended = [];

    /// <param name="report">Takes the end of a main process that nothing has replaced; must not block.</param>
    public WatchedUnits(SystemdUnit systemd, Action<ResourceDisturbed> report)
    {
        (this.systemd, this.report) = (systemd, report);
        thread = BackgroundThread.Start("systemd units", Watch);
    }

    public OperationResult Run(AgentCall call)
    {
        var id = call.Resource.Id;
        if (!call.IsReadOnly)
        {
            Want(id, []);
            return systemd.Run(call);
        }

        var result = systemd.QueryStatus(call, call.Resource.Type, out var units);
        // Only after a monitor: without one, nothing would follow a report.
        if (call.Kind == OperationKind.Monitor && result.WaitsFor.IsNone)
            Want(id, result.Outcome == OperationOutcome.Succeeded ? units : []);
        return result;
    }

    public void Dispose()
    {
        lock (gate)
        {
            if (closed) return;
            closed = true;
            LoopCalls.Signal(wake);
        }

        if (thread.Join(MaxJob)) wake.Dispose();
    }

    private void Want(string resource, UnitState[] units)
    {
        lock (gate)
        {
            if (closed) return;
            wanted.RemoveWhere(process => process.Resource == resource);
            wanted.AddRange(units.Where(static unit => unit.MainProcess > 0)
                .Select(unit => new MainProcess(resource, unit.Name, unit.MainProcess)));
            LoopCalls.Signal(wake);
        }
    }

    private void Watch()
    {
        while (!closed)
        {
            try
            {
                OpenDescriptors();
                Wait();
                foreach (var (process, since) in ended.ToList()) HandleExit(process, since);
            }
            catch (Exception refused) when (Shortage.Of(refused) is not null)
            {
                Thread.Sleep(BetweenQueries);
            }
        }

        foreach (var descriptor in descriptors.Values) _ = Libc.Close(descriptor);
    }

    private void OpenDescriptors()
    {
        HashSet<MainProcess> now;
        lock (gate) now = [.. wanted];
        foreach (var process in ended.Keys.Except(now).ToList()) ended.Remove(process);
        foreach (var process in descriptors.Keys.Except(now).ToList()) Close(process);
        foreach (var process in now.Where(process => !descriptors.ContainsKey(process) && !ended.ContainsKey(process)))
        {
            // After any other error the next monitor causes a retry.
            if (Libc.OpenProcess(process.Id) is >= 0 and var descriptor) descriptors[process] = descriptor;
            else if (Marshal.GetLastPInvokeError() == Errno.NoProcess) ended[process] = LoopClocks.Monotonic;
        }
    }

    private void Wait()
    {
        var processes = descriptors.Keys.ToList();
        PollEntry[] entries =
        [
            .. processes.Select(process => descriptors[process]).Append((int)wake.DangerousGetHandle())
                .Select(static descriptor => new PollEntry { Descriptor = descriptor, Events = Libc.PollIn }),
        ];
        LoopCalls.Poll(entries, ended.Count > 0 ? BetweenQueries : Idle);
        if (entries[^1].Returned != 0) LoopCalls.Clear(wake);
        foreach (var process in processes.Where((_, i) => entries[i].Returned != 0))
        {
            Close(process);
            ended[process] = LoopClocks.Monotonic;
        }
    }

    // systemd may not have seen the end yet, and a restart or an upgrade in place brings a new main process.
    private void HandleExit(MainProcess process, MonotonicTime since)
    {
        var call = new ProgramCall(OperationKind.Probe, MaxJob, static _ => { });
        var unit = systemd.Show(call, [process.Unit], out var states) is null ? states[0] : null;
        var goesOn = unit is { IsRunning: true, HasJob: false } && unit.MainProcess != process.Id;
        if (!goesOn && unit is null or { IsRunning: true } or { HasJob: true }
            && LoopClocks.Monotonic - since < MaxJob) return;
        ended.Remove(process);
        lock (gate)
        {
            if (!wanted.Remove(process)) return;
            if (goesOn && unit!.MainProcess > 0) wanted.Add(process with { Id = unit.MainProcess });
        }

        if (!goesOn)
            report(new(process.Resource, ResourceMessages.ResourceMainProcessExited(process.Unit, process.Id)));
    }

    private void Close(MainProcess process)
    {
        if (descriptors.Remove(process, out var descriptor)) _ = Libc.Close(descriptor);
    }

    private sealed record MainProcess(string Resource, string Unit, int Id);
}
