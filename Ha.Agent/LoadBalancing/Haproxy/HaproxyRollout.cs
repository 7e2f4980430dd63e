using Ha.Agent.Linux.Programs;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Agent.LoadBalancing.Haproxy.HaproxyVersion;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Validates and loads the versions of an HAProxy's managed files.</summary>
internal sealed class HaproxyRollout(HaproxyHost host, HaproxyState state, HaproxyOperations operations,
    Func<HaproxyStatus> status) : IFileService
{
    private volatile string? validatedHash;

    public ImmutableArray<FileError> Validate() => Validate(prepare: null);

    /// <summary>How to validate an installation in its staged view; null if HAProxy cannot reject it.</summary>
    /// <param name="changes">Null unless it writes only generated files.</param>
    public Func<StagedView, ImmutableArray<FileError>>? PlanValidation(List<GeneratedChange>? changes)
    {
        var (_, of, check, _) = state.Current;
        if (changes is null || check is not { StillGood: true }) return _ => Validate();
        if (state.IsRunning && RuntimeChange.Of(changes, of.Generated, check.Files) is { NeedsValidation: false })
            return null;
        return view => Validate(files => CertificateLists.Abridge(view, files, of.Generated, changes));
    }

    public ImmutableArray<FileError> Load(Func<bool> write) => Load(write, changes: null);

    /// <param name="changes">Null unless it writes only generated files.</param>
    public ImmutableArray<FileError> Load(Func<bool> write, List<GeneratedChange>? changes)
    {
        state.BeginRollout();
        if (operations.Exclusively(() => WriteAndLoad(write, changes)) is { IsEmpty: false } errors) return errors;
        if (!state.NeedsRestart()) return [];
        if (!status().Frontends.IsEmpty) host.Context.Evacuate(host.Id);
        return operations.Exclusively(() => state.NeedsRestart() ? Verify(operations.Restart()) : []);
    }

    private ImmutableArray<FileError> Validate(Action<HaproxyFiles>? prepare)
    {
        var of = operations.RefreshCommand(state.Settings) ?? state.Settings;
        var check = host.Control(of).Check(host.OwnCall(HaproxyHost.MaxCheck), prepare);
        if (check.Problem is not null) return ErrorsOf(check);
        if (FindUnsafeVersion(of) is { } old)
            return ErrorsOf(HaproxyFileMessages.HaproxyTooOldForProxies($"{old}", $"{OldestForServices}").Text);
        validatedHash = check.Hash;
        var now = state.Run;
        // Where HAProxy is stopped, its addresses may still arrive with the virtual IP.
        return now.IsRunning
            ? ErrorsOf(BindProbe.FindProblem(of.Config, host.EnvironmentOf(of), now.Worker)) : [];
    }

    // HAProxy 2.4 accepts set-src, but applies it to the connection: a proxy's next client gets the previous address.
    private Version? FindUnsafeVersion(HaproxySettings of) => !HaproxyFiles.Lines([of.Generated.ServicesFile])
        .Any(static line => line.Contains(" set-src req.hdr_ip(", StringComparison.Ordinal)) ? null
            : FindTooOld(host.Context.Programs
                .Run(host.OwnCall(HaproxyHost.MaxCheck), of.Binary, ["-v"], host.EnvironmentOf(of), "-v").Output);

    private ImmutableArray<FileError> WriteAndLoad(Func<bool> write, List<GeneratedChange>? changes)
    {
        if (ProbeIfUnknown() is { } unknown) return ErrorsOf(unknown);
        var (run, of, before, loaded) = state.Current;
        var change = run.IsRunning && changes is not null && before is not null
            ? RuntimeChange.Of(changes, of.Generated, before.Files) : null;
        var isCurrent = before is { StillGood: true } && before.Hash == loaded;
        var revoked = new RevokedClients(host, of);
        write();
        if (change is { IsRotation: true } && !isCurrent)
        {
            // A reload would put an administrator's pending edit into effect.
            _ = Send(change, run, of);
            return [];
        }

        var errors = change is not null && isCurrent && TryAtRuntime(change, run, of, before!)
            ? Verify(OperationResult.Succeeded()) : Reload(of);
        if (state.Run is { IsRunning: true } next && next.Worker != run.Worker) revoked.LockOut(next.Worker);
        return errors;
    }

    private bool TryAtRuntime(RuntimeChange change, ProcessRun run, HaproxySettings of, HaproxyFilesCheck before)
    {
        var files = before.Files.Refresh();
        if (files.Hash() is not { } hash) return false;
        // Whatever interrupts the commands, the worker counts as matching no files.
        state.ChangedAtRuntime(run, LoadedContent.Unknown(hash));
        if (!Send(change, run, of) || !state.ChangedAtRuntime(run, hash)) return false;
        state.Checked(of, before with { Files = files, Hash = hash });
        return true;
    }

    private bool Send(RuntimeChange change, ProcessRun run, HaproxySettings of) =>
        change.TryApply(command => host.Line.Query(of.Socket, of.CheckTimeout, run.Worker, command),
            servers => operations.ReconcileServers(of, servers));

    private ImmutableArray<FileError> Reload(HaproxySettings of)
    {
        host.Control(of).StateFile.Create();
        var files = host.FindFiles(of);
        var check = files.Hash() is { } hash && hash == validatedHash
            ? new HaproxyFilesCheck(files, hash, Problem: null, DateTimeOffset.UtcNow)
            : host.Control(of).Check(host.OwnCall(HaproxyHost.MaxCheck));
        if (check.Problem is not null) return ErrorsOf(check);
        state.Checked(of, check);
        var (run, _, _, loaded) = state.Current;
        if (run.IsRunning && loaded != check.Hash && !state.NeedsRestart())
            return Verify(operations.ReloadNow(check).Result);
        // A saved state would override the new port of a server.
        operations.PrepareServers(of);
        return [];
    }

    // A restarted agent undoes its interrupted rollout before the cluster's probe, and must reload what still runs.
    private string? ProbeIfUnknown()
    {
        if (state.Run.State != RunState.Unknown) return null;

        var of = operations.RefreshCommand(state.Settings) ?? state.Settings;
        using var found = HaproxyProcesses.Find(of);
        if (found.All.IsEmpty) return null;
        var result = operations.ApplyProbe(
            host.OwnCall(HaproxyHost.MaxCheck), of, host.Control(of).Probe(of.CheckTimeout, through: false));
        return state.IsRunning ? null : result.Output;
    }

    private ImmutableArray<FileError> Verify(OperationResult loaded)
    {
        var result = loaded.Outcome != OperationOutcome.Succeeded ? loaded
            : state.TolerateDelay(host.Control(state.Settings).Probe(state.Settings.CheckTimeout, through: true))
                .Result;
        return ErrorsOf(result.Outcome == OperationOutcome.Succeeded ? null : result.Output);
    }

    private ImmutableArray<FileError> ErrorsOf(HaproxyFilesCheck check)
    {
        if (check.Alerts.IsEmpty) return ErrorsOf(check.Problem?.Output);
        var errors = ValidatorOutput.Parse(host.Node, check.Alerts);
        return check.Version is { } version && version < OldestForServices
            && errors.Any(error => error.Path == state.Settings.Generated.ServicesFile)
            ? [.. ErrorsOf(HaproxyFileMessages.HaproxyTooOld($"{version}", $"{OldestForServices}").Text), .. errors]
            : errors;
    }

    private ImmutableArray<FileError> ErrorsOf(string? problem) =>
        problem is null ? [] : [new() { Node = host.Node, Message = problem }];
}
