namespace Ha.Agent.Haproxy;

internal sealed partial class HaproxyInstance
{
    /// <summary>Blocks for at most the check timeout.</summary>
    public HaproxyStatus Status()
    {
        HaproxySettings of;
        HaproxyFilesCheck? check;
        string? loaded;
        ImmutableArray<HaproxyCertificate> ending;
        int worker;
        lock (gate)
        {
            (of, check, loaded, ending) = (settings, configuration, loadedHash, endingCertificates);
            worker = run.Worker;
        }

        using var found = HaproxyProcesses.Find(of);
        var master = found.Master;
        var status = new HaproxyStatus
        {
            Resource = id,
            Node = surroundings.Node,
            At = DateTimeOffset.UtcNow,
            IsRunning = master is not null,
            // Until the unit has been read, its files are unknown.
            ForeignPid = found.ForeignPid == 0 || of is { Unit: not null, Command: null } ? null : found.ForeignPid,
            IsProgramReplaced = master is not null && RunningProcess.RunsReplacedProgram(worker),
            Configuration = new HaproxyConfiguration(of.Config, check?.Hash, check?.Problem?.Output, check?.At,
                master is null || loaded is null || check?.Hash is null ? null : loaded == check.Hash)
            {
                EndingCertificates = ending,
            },
        };
        if (master is null)
        {
            return found.All.IsEmpty ? status
                : status with { Problem = $"Process {found.All[0].Id} remains, but its master or worker has exited." };
        }

        var answer = line.Ask(of.Socket, of.CheckTimeout, StatusText.Commands);
        if (found.UnreachableWorker(answer) is not null) return status with { Problem = $"{FormerWorkers.Problem}." };
        if (answer.Problem is not { } silence) return StatusText.Read(answer.Text, master.Id, status);
        return status with
        {
            Problem = found.All.FirstOrDefault(static one => one.IsStopped) is { } stopped
                ? $"Process {stopped.Id} is stopped (SIGSTOP)." : $"The runtime socket {silence}.",
        };
    }
}
