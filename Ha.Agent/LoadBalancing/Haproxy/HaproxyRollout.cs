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

    public ImmutableArray<FileError> Validate()
    {
        var of = operations.RefreshCommand(state.Settings) ?? state.Settings;
        var check = host.Control(of).Check(host.OwnCall(HaproxyHost.MaxCheck));
        if (check.Problem is not null) return ErrorsOf(check);
        if (FindUnsafeVersion(of) is { } old)
            return ErrorsOf(HaproxyFileMessages.HaproxyTooOldForProxies($"{old}", $"{OldestForServices}").Text);
        validatedHash = check.Hash;
        var now = state.Run;
        // Where HAProxy is stopped, its addresses may still arrive with the virtual IP.
        return now.IsRunning
            ? ErrorsOf(BindProbe.FindProblem(of.Config, host.EnvironmentOf(of), now.Worker)) : [];
    }

    public ImmutableArray<FileError> Load(Func<bool> write)
    {
        state.BeginRollout();
        if (operations.Exclusively(() => WriteAndReload(write)) is { IsEmpty: false } errors) return errors;
        if (!state.NeedsRestart()) return [];
        if (!status().Frontends.IsEmpty) host.Context.Evacuate(host.Id);
        return operations.Exclusively(() => state.NeedsRestart() ? Verify(operations.Restart()) : []);
    }

    // HAProxy 2.4 accepts set-src, but applies it to the connection: a proxy's next client gets the previous address.
    private Version? FindUnsafeVersion(HaproxySettings of) => !HaproxyFiles.Lines([of.Generated.ServicesFile])
        .Any(static line => line.Contains(" set-src req.hdr_ip(", StringComparison.Ordinal)) ? null
            : FindTooOld(host.Context.Programs
                .Run(host.OwnCall(HaproxyHost.MaxCheck), of.Binary, ["-v"], host.EnvironmentOf(of), "-v").Output);

    private ImmutableArray<FileError> WriteAndReload(Func<bool> write)
    {
        if (ProbeIfUnknown() is { } unknown) return ErrorsOf(unknown);
        var of = state.Settings;
        var definitions = ServerStates.ReadDefinitions(of.Generated);
        write();
        ServerStates.Clear(of.Generated);
        var files = host.FindFiles(of);
        var check = files.Hash() is { } hash && hash == validatedHash
            ? new HaproxyFilesCheck(files, hash, Problem: null, DateTimeOffset.UtcNow)
            : host.Control(of).Check(host.OwnCall(HaproxyHost.MaxCheck));
        if (check.Problem is not null) return ErrorsOf(check);
        state.Checked(of, check);
        var (run, _, _, loaded) = state.Current;
        return !run.IsRunning || loaded == check.Hash || state.NeedsRestart() ? []
            : Verify(operations.ReloadNow(check, definitions).Result);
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
