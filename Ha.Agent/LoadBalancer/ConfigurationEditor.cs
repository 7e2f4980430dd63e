using Ha.Core.Configuration.Versions;

namespace Ha.Agent.LoadBalancer;

/// <summary>The configuration that a change leads to, or why it is rejected. Exactly one is set.</summary>
internal sealed record EditPlan(ProposedConfiguration? Proposed, ChangeRejection? Rejection = null);

/// <summary>The version that contains a change, unless it was rejected.</summary>
internal sealed record EditResult(ConfigurationDocument? Document, ChangeRejection? Rejection = null);

/// <summary>Submits partial changes of the configuration, and plans them again if another change came first.</summary>
/// <param name="submit">Passes a command to the engine.</param>
/// <param name="cluster">The latest snapshot.</param>
internal sealed class ConfigurationEditor(ConfigurationStore store,
    Func<OperatorCommand, ProposedConfiguration, CancellationToken, Task<CommandAnswer>> submit,
    Func<ClusterSnapshot?> cluster) : IDisposable
{
    public const string ConflictDetail = "the nodes have conflicting versions of the cluster configuration, so nothing "
        + "was changed; 'ha-agent status' shows how to resolve that";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly SemaphoreSlim turn = new(1, 1);

    /// <summary>The limit of a change, which is less than the time that clients of the control socket wait.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(9);

    public ConfigurationHistory History => store.Current;

    /// <summary>This node's own configuration.</summary>
    public ConfigurationDocument Current => History.Current?.Document ?? new();

    /// <summary>The configuration that the members run, which during a conflict may be another node's.</summary>
    public ConfigurationDocument InUse => store.Sides?.InUse ?? Current;

    /// <summary>Both sides of a conflict, if this node has them.</summary>
    public ConfigurationSides? Sides => Conflict is null ? null : store.Sides;

    /// <summary>Why no partial change is possible; null if one is.</summary>
    public ChangeRejection? Conflict => cluster() is { HasConfigurationConflict: true }
        ? new() { Kind = ChangeRejectionKind.Conflict, Detail = ConflictDetail } : null;

    /// <summary>Applies a change, and returns when this node has stored it.</summary>
    /// <param name="plan">Derives the next configuration from the current one, and keeps its version.</param>
    public async Task<EditResult> ApplyAsync(Func<ConfigurationDocument, EditPlan> plan, string actor, string reason)
    {
        using var deadline = new CancellationTokenSource(Timeout);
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
                if (proposed.Hash == hash) return new(basis);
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
                    await Task.Delay(RetryDelay, deadline.Token);
                }

                deadline.Token.ThrowIfCancellationRequested();
                if (FindAdopted(basis, proposed.Reading.Document!) is not { } adopted) continue;
                obstacle = "this node cannot write it to its disk";
                while (!(store.Written.Current?.Version >= adopted.Version))
                    await Task.Delay(PollInterval, deadline.Token);
                return new(adopted);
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
    }

    /// <summary>Submits the merge of two sides once. It fails if the members have any other version.</summary>
    public async Task SubmitMergeAsync(
        ProposedConfiguration merged, ConfigurationSides sides, string actor, string reason)
    {
        using var deadline = new CancellationTokenSource(Timeout);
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
            await Task.Delay(PollInterval, cancellation);
        }

        return null;
    }

    // This node may skip the version with the change, and adopt a later one that builds on it.
    private ConfigurationDocument? FindAdopted(ConfigurationDocument basis, ConfigurationDocument wanted)
    {
        var changed = basis.Services.Concat(wanted.Services).Select(static service => service.Id)
            .Except(ServiceEquality.Unchanged(basis, wanted).Keys).ToHashSet(StringComparer.Ordinal);
        bool IsUnrelated(ServiceDefinition service) => !changed.Contains(service.Id);
        return History.Records.FirstOrDefault(record => record.Version > basis.Version && ServiceEquality.AreEqual(
            record.Document.Services.RemoveAll(IsUnrelated), wanted.Services.RemoveAll(IsUnrelated)))?.Document;
    }
}
