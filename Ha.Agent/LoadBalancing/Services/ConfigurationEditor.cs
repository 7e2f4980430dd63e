using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>The configuration that a change leads to, or why it is rejected.</summary>
internal union EditPlan(ProposedConfiguration, ChangeRejection)
{
    /// <summary>Null if the change is rejected.</summary>
    public readonly ConfigurationDocument? Document =>
        this is ProposedConfiguration proposed ? proposed.Reading.Document : null;
}

/// <summary>The version that contains a change, unless it was rejected.</summary>
internal sealed record EditResult(ConfigurationVersion Version, ChangeRejection? Rejection = null)
{
    /// <summary>Whether the configuration had the change already.</summary>
    public bool IsUnchanged { get; init; }

    /// <summary>The rollout that has rejected the change, or rolled it back.</summary>
    public string? FailedRollout { get; init; }
}

/// <summary>Submits partial changes of the configuration, and plans them again if another change came first.</summary>
/// <param name="submit">Passes a command to the engine.</param>
/// <param name="cluster">The latest snapshot.</param>
internal sealed class ConfigurationEditor(Func<NodeConfigurations> store,
    Func<OperatorCommand, ProposedConfiguration, CancellationToken, Task<CommandAnswer>> submit,
    Func<ClusterSnapshot?> cluster, TimeProvider clock)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>The limit of a change including its rollout, and those that it waits for.</summary>
    private static readonly TimeSpan TotalLimit = TimeSpan.FromMinutes(20);

    private Task last = Task.CompletedTask;

    /// <summary>How long a change waits while no rollout explains the delay.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(9);

    public TimeProvider Clock => clock;

    public ConfigurationHistory History => store().History;

    /// <summary>This node's own configuration.</summary>
    public ConfigurationDocument Current => History.Current?.Document ?? new();

    /// <summary>The configuration that the members run, which during a conflict may be another node's.</summary>
    public ConfigurationDocument InUse => store().Sides?.InUse ?? Current;

    /// <summary>Both sides of a conflict, if this node has them.</summary>
    public ConfigurationSides? Sides => Conflict is null ? null : store().Sides;

    /// <summary>Why no partial change is possible; null if one is.</summary>
    public ChangeRejection? Conflict => cluster() is { HasConfigurationConflict: true }
        ? new() { Kind = ChangeRejectionKind.Conflict, Detail = MergeMessages.MergeInProgress().Text } : null;

    /// <summary>Applies a change, and returns when this node has stored it.</summary>
    /// <param name="plan">Derives the next configuration from the current one, and keeps its version.</param>
    /// <param name="id">Names the rollout of the change.</param>
    /// <param name="force">Skips the rehearsal.</param>
    public async Task<EditResult> ApplyAsync(
        Func<ConfigurationDocument, EditPlan> plan, string actor, string reason, string? id = null, bool force = false)
    {
        var (turn, began) = (new TaskCompletionSource(), clock.GetTimestamp());
        await Interlocked.Exchange(ref last, turn.Task);
        var (obstacle, progress, isAdopted) = ("other changes are in progress", clock.GetTimestamp(), false);
        try
        {
            while (true)
            {
                while (IsRollingOut()) await PauseAsync(PollInterval);
                if (Conflict is { } conflict) return new(default, conflict);
                var basis = Current;
                var planned = plan(basis);
                if (planned is not ProposedConfiguration proposed) return new(default, (ChangeRejection)planned.Value!);
                var hash = History.Find(basis.Version)?.Hash ?? "";
                // A repeated change may be one that has timed out because of the disk.
                if (proposed.Hash == hash) return await ConfirmAsync(basis) with { IsUnchanged = true };
                while (Current.Version == basis.Version && Conflict is null)
                {
                    var command = Command(proposed, basis.Version, [hash], actor, reason)
                        with { EditId = id, Force = force };
                    if (await SubmitAsync(command, proposed, basis.Version) is { } failure) return failure;
                }

                if (FindAdopted(basis.Version, proposed) is { } adopted) return await ConfirmAsync(adopted);
                await PauseAsync(TimeSpan.Zero);
            }
        }
        catch (TimeoutException) when (isAdopted)
        {
            return new(default, new()
            {
                Kind = ChangeRejectionKind.Unavailable, IsActive = true,
                Detail = StorageMessages.StorageVersionUnsaved(cluster()?.Node ?? "this node").Text,
            });
        }
        catch (TimeoutException)
        {
            return new(default, new()
            {
                Kind = ChangeRejectionKind.Unavailable,
                Detail = $"the change timed out ({obstacle}); check whether it took effect, and retry if not",
            });
        }
        finally
        {
            turn.SetResult();
        }

        // Null unless the change has failed for good.
        async Task<EditResult?> SubmitAsync(
            OperatorCommand command, ProposedConfiguration proposed, ConfigurationVersion basis)
        {
            var response = await submit(command, proposed, CancellationToken.None);
            if (Permanent(response.Rejection) is { } permanent) return new(default, permanent);
            obstacle = response.Rejection?.Detail ?? "the cluster has not confirmed it";
            if (response.OperationId is { } operation)
            {
                if (await AwaitFailureAsync(operation, basis, () => PauseAsync(PollInterval)) is not { } failed)
                    return null;
                obstacle = failed.Detail;
                if (failed.RolloutId is { } rollout && failed.Changed == false)
                    return new(Version: default) { FailedRollout = rollout };
            }

            do await PauseAsync(RetryDelay);
            while (IsRollingOut());
            return null;
        }

        Task PauseAsync(TimeSpan delay)
        {
            if (IsRollingOut()) progress = clock.GetTimestamp();
            return clock.GetElapsedTime(progress) < Timeout && clock.GetElapsedTime(began) < TotalLimit
                ? Task.Delay(delay, clock) : throw new TimeoutException();
        }

        async Task<EditResult> ConfirmAsync(ConfigurationDocument adopted)
        {
            isAdopted = true;
            while (!store().HasWritten(adopted.Version)) await PauseAsync(PollInterval);
            return new(adopted.Version);
        }
    }

    /// <summary>Submits the merge of two sides once. It fails if either has changed meanwhile.</summary>
    public async Task SubmitMergeAsync(
        ProposedConfiguration merged, ConfigurationSides sides, string actor, string reason)
    {
        using var deadline = new CancellationTokenSource(Timeout, clock);
        var command = Command(merged, sides.Own.Version, [sides.Own.Hash, sides.Offer.Hash], actor, reason);
        if (await submit(command, merged, deadline.Token) is { Rejection: null, OperationId: { } operation })
        {
            await AwaitFailureAsync(
                operation, sides.Own.Version, () => Task.Delay(PollInterval, clock, deadline.Token));
        }
    }

    private static OperatorCommand Command(ProposedConfiguration proposed, ConfigurationVersion basis,
        ImmutableArray<string> sources, string actor, string reason) => new()
    {
        Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.Configure, Document = proposed.Text,
        ExpectedVersion = basis.ToString(), DerivesFrom = sources, Actor = actor, Reason = reason,
    };

    private static ChangeRejection? Permanent(CommandRejection? rejection) =>
        rejection is null or { Code: RejectionCode.Busy or RejectionCode.VersionConflict } ? null : new()
        {
            Kind = rejection.Code is RejectionCode.Malformed or RejectionCode.InvalidConfiguration
                ? ChangeRejectionKind.Invalid : ChangeRejectionKind.Unavailable,
            Detail = rejection.Detail,
        };

    private bool IsRollingOut() => cluster() is { View: not null } state && state.Operations.Any(static operation =>
        operation is { Kind: CommandKind.Configure or CommandKind.RollBack, State: CommandState.Queued });

    // Returns null once any newer version is active.
    private async Task<CommandSnapshot?> AwaitFailureAsync(
        string operation, ConfigurationVersion basis, Func<Task> pause)
    {
        while (Current.Version == basis)
        {
            if (cluster()?.Operations.FirstOrDefault(other => other.Id == operation)
                is { State: CommandState.Failed } failed) return failed;
            await pause();
        }

        return null;
    }

    // This node may skip the version with the change. Repeating the change would undo a later one.
    private ConfigurationDocument? FindAdopted(ConfigurationVersion basis, ProposedConfiguration proposed) =>
        History.Current is { } newest && newest.Lineage.Insert(0, newest.Identity).LastOrDefault(known =>
            known.Version > basis
            && known.Hash == ConfigurationText.Hash(ConfigurationText.WithVersion(proposed.Text.Span, known.Version)))
            is { } adopted ? proposed.Reading.Document! with { Version = adopted.Version } : null;
}
