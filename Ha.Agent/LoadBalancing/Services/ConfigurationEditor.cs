using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>The configuration that a change leads to, or why it is rejected. Exactly one is set.</summary>
internal sealed record EditPlan(ProposedConfiguration? Proposed, ChangeRejection? Rejection = null);

/// <summary>The version that contains a change, unless it was rejected.</summary>
internal sealed record EditResult(ConfigurationDocument? Document, ChangeRejection? Rejection = null);

/// <summary>Submits partial changes of the configuration, and plans them again if another change came first.</summary>
/// <param name="submit">Passes a command to the engine.</param>
/// <param name="cluster">The latest snapshot.</param>
internal sealed class ConfigurationEditor(Func<NodeConfigurations> store,
    Func<OperatorCommand, ProposedConfiguration, CancellationToken, Task<CommandAnswer>> submit,
    Func<ClusterSnapshot?> cluster, TimeProvider clock) : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly SemaphoreSlim turn = new(1, 1);

    /// <summary>The limit of a change, which is less than the time that clients of the control socket wait.</summary>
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
    public async Task<EditResult> ApplyAsync(Func<ConfigurationDocument, EditPlan> plan, string actor, string reason)
    {
        using var deadline = new CancellationTokenSource(Timeout, clock);
        var (obstacle, hasTurn) = ("other changes are in progress", false);
        try
        {
            await turn.WaitAsync(deadline.Token);
            hasTurn = true;
            while (true)
            {
                if (Conflict is { } conflict) return new(null, conflict);
                var basis = Current;
                var (proposed, rejection) = plan(basis);
                if (proposed is null) return new(null, rejection);
                var hash = History.Find(basis.Version)?.Hash ?? "";
                // A repeated change may be one that has timed out because of the disk.
                if (proposed.Hash == hash) return await ConfirmAsync(basis);
                while (Current.Version == basis.Version && Conflict is null)
                {
                    var response =
                        await submit(Command(proposed, basis.Version, [hash], actor, reason), proposed, deadline.Token);
                    if (Permanent(response.Rejection) is { } permanent) return new(null, permanent);
                    obstacle = "the coordinator has not confirmed it";
                    var failure = response.Rejection?.Detail
                        ?? await AwaitOutcomeAsync(response.OperationId!, basis.Version, deadline.Token);
                    if (failure is null) break;
                    obstacle = failure;
                    await Task.Delay(RetryDelay, clock, deadline.Token);
                }

                deadline.Token.ThrowIfCancellationRequested();
                if (FindAdopted(basis.Version, proposed) is { } adopted) return await ConfirmAsync(adopted);
            }
        }
        catch (Exception e) when (e is OperationCanceledException or TimeoutException)
        {
            return new(null, new()
            {
                Kind = ChangeRejectionKind.Unavailable,
                Detail = $"the change timed out ({obstacle}); check whether it took effect, and retry if not",
            });
        }
        finally
        {
            if (hasTurn) turn.Release();
        }

        async Task<EditResult> ConfirmAsync(ConfigurationDocument adopted)
        {
            obstacle = "this node cannot write it to its disk";
            while (!store().HasWritten(adopted.Version)) await Task.Delay(PollInterval, clock, deadline.Token);
            return new(adopted);
        }
    }

    /// <summary>Submits the merge of two sides once. It fails if either has changed meanwhile.</summary>
    public async Task SubmitMergeAsync(
        ProposedConfiguration merged, ConfigurationSides sides, string actor, string reason)
    {
        using var deadline = new CancellationTokenSource(Timeout, clock);
        var command = Command(merged, sides.Own.Version, [sides.Own.Hash, sides.Offer.Hash], actor, reason);
        if (await submit(command, merged, deadline.Token) is { Rejection: null, OperationId: { } operation })
            await AwaitOutcomeAsync(operation, sides.Own.Version, deadline.Token);
    }

    public void Dispose() => turn.Dispose();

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

    // Returns null once any newer version is active.
    private async Task<string?> AwaitOutcomeAsync(
        string operation, ConfigurationVersion basis, CancellationToken cancellation)
    {
        while (Current.Version == basis)
        {
            if (cluster()?.Operations.FirstOrDefault(other => other.Id == operation)
                is { State: CommandState.Failed, Detail: { } failure }) return failure;
            await Task.Delay(PollInterval, clock, cancellation);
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
