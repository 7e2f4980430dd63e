using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Ends the orphans of a resource after its stop and before its start: the processes in the process group of a daemon
/// that its start launched and that has ended. Many scripts overlook them, and they keep ports and files open.
/// </summary>
/// <remarks>
/// A daemon that still runs is never ended, nor are its descendants: other resources may use it (rpc.statd), or the
/// script leaves it on purpose. Neither is a child that moved to a process group of its own (an SSH session).
/// </remarks>
/// <param name="environment">Names the directory for the records.</param>
internal sealed class OrphanCleanup(IAgentClass scripts, ScriptEnvironment environment) : IAgentClass
{
    private const int KillRounds = 3;
    private static readonly TimeSpan KillTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    public OperationResult Run(AgentCall call)
    {
        if (FileOf(call.Resource) is not { } file) return scripts.Run(call);
        if (call.FormerId.Length > 0 && FileOf(call.Resource with { Id = call.FormerId }) is { } former
            && former != file && DaemonFile.Read(former) is { Count: > 0 } renamed)
        {
            DaemonFile.Write(file, renamed);
            DaemonFile.Write(former, []);
        }

        if (call.IsReadOnly) return Monitor(call, file);
        return call.Kind == OperationKind.Start ? Start(call, file) : Stop(call, file);
    }

    public static List<StartedDaemon> DaemonsOf(ResourceDefinition resource, ScriptEnvironment environment) =>
        FileOf(resource, environment) is { } file ? DaemonFile.Read(file) : [];

    private string? FileOf(ResourceDefinition resource) => FileOf(resource, environment);

    // Heartbeat resources with the same script and arguments are one service.
    private static string? FileOf(ResourceDefinition resource, ScriptEnvironment environment) => environment.RecordFile(
        resource.Class == "heartbeat" ? string.Join('\0', ["", resource.Type, .. resource.Arguments]) : resource.Id,
        ".daemons");

    private OperationResult Start(AgentCall call, string file)
    {
        var note = EndOrphans(call, file);
        var result = scripts.Run(call);
        if (call.Program is { Process: > 0 } program
            && Daemons(program.Mark, LowestIdSince(program.Process)) is { Count: > 0 } started)
            DaemonFile.Write(file, [.. DaemonFile.Read(file), .. started]);
        return WithNote(result, note);
    }

    private OperationResult Stop(AgentCall call, string file)
    {
        // A recorded process that has ended is a crashed daemon or a launcher (double fork). A monitor shows which.
        if (DaemonFile.Read(file).Exists(static daemon => daemon.Refresh() is null))
            Monitor(call.Part(OperationKind.Monitor, call.Left / 4), file);
        var result = scripts.Run(call);
        return result.Outcome == OperationOutcome.Succeeded ? WithNote(result, EndOrphans(call, file)) : result;
    }

    // A healthy resource may have replaced its daemon: a launcher has exited, or a binary was upgraded in place. The
    // processes are read first, so that a crash right after the monitor does not make daemons of its workers.
    private OperationResult Monitor(AgentCall call, string file)
    {
        var known = DaemonFile.Read(file);
        var current = Living(known);
        if (current.Count < known.Count)
            current = [.. known.Select(static daemon => daemon.Mark).Distinct().SelectMany(mark => Daemons(mark, 0))];
        var result = scripts.Run(call);
        if (result.Outcome == OperationOutcome.Succeeded && !current.SequenceEqual(known))
            DaemonFile.Write(file, current);
        return result;
    }

    private static List<StartedDaemon> Living(List<StartedDaemon> daemons) =>
        [.. daemons.Select(static daemon => daemon.Refresh()).OfType<StartedDaemon>()];

    private static List<StartedDaemon> Daemons(OperationMark mark, int lowestId)
    {
        var processes = mark.Find(lowestId);
        var ids = processes.Select(static process => process.Id).ToHashSet();
        return
        [
            .. processes.Where(process => !ids.Contains(process.Parent))
                .Select(process => new StartedDaemon(mark, process.Id, process.Started, process.Group)),
        ];
    }

    // Descendants have higher ids than their script, unless the ids have wrapped around since.
    private static int LowestIdSince(int script) =>
        int.TryParse(File.ReadAllText("/proc/loadavg").Split(' ')[^1], CultureInfo.InvariantCulture, out var newest)
        && newest >= script ? script : 0;

    /// <summary>Returns a message for the result; null if there was no orphan.</summary>
    private static string? EndOrphans(AgentCall call, string file)
    {
        var known = DaemonFile.Read(file);
        var living = Living(known);
        var ended = known.ExceptBy(living.Select(static daemon => daemon.Id), static daemon => daemon.Id).ToList();
        if (ended.Count == 0) return null;
        var orphans = Orphans(ended, living);
        var left = orphans;
        for (var round = 0; left.Count > 0 && round <= KillRounds; round++)
        {
            foreach (var orphan in left) orphan.Signal(round == 0 ? Libc.SignalTerminate : Libc.SignalKill);
            AwaitEnd(left, round == 0 ? call.Left / 2 : KillTimeout);
            left = Orphans(ended, living);
        }

        if (left.Count > 0) return $"The orphaned process {left[0].Id} is still running after SIGKILL.";
        DaemonFile.Write(file, living);
        return orphans.Count == 0 ? null : "ha-agent killed orphaned processes of a daemon that had exited: "
            + $"{string.Join(", ", orphans.Take(10).Select(static orphan => orphan.Id))}.";
    }

    private static List<ProcessStatus> Orphans(List<StartedDaemon> ended, List<StartedDaemon> living)
    {
        var orphans = new List<ProcessStatus>();
        foreach (var start in ended.GroupBy(static daemon => daemon.Mark))
        {
            // The daemon may have created a group of its own after it was last seen.
            var groups = start.SelectMany(static daemon => new[] { daemon.Group, daemon.Id })
                .Where(static group => Libc.Kill(-group, 0) == 0).ToHashSet();
            if (groups.Count == 0) continue;
            var processes = start.Key.Find();
            var children = processes.ToLookup(static process => process.Parent, static process => process.Id);
            var kept = living.Select(static daemon => daemon.Id).ToHashSet();
            for (var queue = new Queue<int>(kept); queue.TryDequeue(out var parent);)
            {
                foreach (var child in children[parent].Where(kept.Add)) queue.Enqueue(child);
            }

            orphans.AddRange(processes.Where(process => groups.Contains(process.Group) && !kept.Contains(process.Id)));
        }

        return orphans;
    }

    private static void AwaitEnd(List<ProcessStatus> processes, TimeSpan timeout)
    {
        var begin = Stopwatch.GetTimestamp();
        while (processes.Exists(static process => ProcessStatus.Read(process.Id)?.Started == process.Started)
            && Stopwatch.GetElapsedTime(begin) < timeout) Thread.Sleep(PollInterval);
    }

    private static OperationResult WithNote(OperationResult result, string? note) =>
        note is null ? result : result with { Output = $"{result.Output}\n{note}".TrimStart() };
}
