using Ha.Web.Model;
using Microsoft.AspNetCore.Components;

namespace Ha.Web.Components.Live;

/// <summary>The current data of a live page, and the actions that it may offer.</summary>
/// <param name="Reader">Reads data that the feed does not carry; null until the page is interactive.</param>
/// <param name="OnCommand">Raised when the user selects an action, which must then be confirmed.</param>
public sealed record LiveState(
    ClusterView View, ClusterSnapshot Cluster, Moment Now, Freshness Fresh, bool Interactive,
    ApiReader? Reader, EventCallback<CommandPlan> OnCommand)
{
    public Permissions Permissions { get; init; } = Permissions.Unknown;

    /// <summary>The number of configuration changes from this page that have succeeded.</summary>
    public int Reconfigurations { get; init; }

    /// <summary>The number of changes made from this page. Each one reloads the affected lists.</summary>
    public int Done { get; init; }

    /// <summary>Confirms a change and shows its rollout. Completes when the user closes the dialog.</summary>
    public Func<ChangePlan, Task<ChangeOutcome>> ChangeAsync { get; init; } =
        static _ => Task.FromResult(ChangeOutcome.None);

    public ClusterVerdict Health { get; init; } = VerdictAppearance.Evaluate(Cluster, Fresh, Now);

    /// <summary>The time up to which the data is known. Running durations stop there while it is stale.</summary>
    public DateTimeOffset ObservedAt =>
        Fresh is { CanAct: false, Age: { } age } ? Now.ClusterNow - age : Now.ClusterNow;

    /// <summary>The drain of a server can last, and blocks no other command.</summary>
    public CommandSnapshot? Underway { get; } = Cluster.Operations.FirstOrDefault(operation =>
        ProgressAppearance.IsInProgress(operation.State) && operation.Command?.Server?.Graceful != true);

    /// <summary>True if the user can send a command now.</summary>
    public bool CanAct => IsReceiving && May(Right.Operate);

    /// <summary>Only one operation may run at a time.</summary>
    public bool MaySend => CanAct && Underway is null;

    private bool IsReceiving => Interactive && Fresh.CanAct && View.State == FeedState.Live;

    public bool IsLimited => View.IsLimited;

    public bool May(Right right) => Permissions.Allow(right);

    public bool MayDo(Right right) => IsReceiving && Underway is null && May(right);

    public Task ConfirmAsync(CommandPlan plan) => OnCommand.InvokeAsync(plan);
}
