using Ha.Web.Client;
using Ha.Web.Model;
using Microsoft.AspNetCore.Components;

namespace Ha.Web.Components.Live;

/// <summary>What a live page shows at this moment, and whether it may ask for something.</summary>
/// <param name="View">The current data and its freshness.</param>
/// <param name="Cluster">The last snapshot.</param>
/// <param name="Now">The present, as viewer and cluster see it.</param>
/// <param name="Fresh">The freshness of the snapshot.</param>
/// <param name="Interactive">True once the page answers to clicks.</param>
/// <param name="Reader">Reads what the feed does not bring; null while the page does not answer to clicks.</param>
/// <param name="OnAsk">Raised when the user selects an action, which must then be confirmed.</param>
public sealed record LivePicture(
    ClusterView View, ClusterSnapshot Cluster, Moment Now, Freshness Fresh, bool Interactive,
    ApiReader? Reader, EventCallback<CommandPlan> OnAsk)
{
    /// <summary>The permissions of the signed-in user.</summary>
    public Permissions Permissions { get; init; } = Permissions.Unknown;

    /// <summary>The number of configuration changes from this page that have succeeded.</summary>
    public int Reconfigurations { get; init; }

    /// <summary>The number of changes made from this page. Each one reloads the affected lists.</summary>
    public int Done { get; init; }

    /// <summary>Confirms a change and shows its rollout. Completes when the user closes the dialog.</summary>
    public Func<ChangePlan, Task<ChangeOutcome>> ChangeAsync { get; init; } =
        static _ => Task.FromResult(ChangeOutcome.None);

    /// <summary>The cluster health of the snapshot.</summary>
    public ClusterVerdict Health { get; init; } = VerdictAppearance.Judge(Cluster, Fresh, Now);

    /// <summary>The time up to which the data is known. Running durations stop there while it is stale.</summary>
    public DateTimeOffset ObservedAt =>
        Fresh is { CanAct: false, Age: { } age } ? Now.ClusterNow - age : Now.ClusterNow;

    /// <summary>The operation that runs; null: none.</summary>
    public CommandSnapshot? Underway { get; } =
        Cluster.Operations.FirstOrDefault(operation => ProgressAppearance.IsUnderWay(operation.State));

    /// <summary>True if the user can send a command now.</summary>
    public bool CanAct => Hears && May(Right.Operate);

    /// <summary>True when an action may be asked for: one at a time.</summary>
    public bool MayAsk => CanAct && Underway is null;

    private bool Hears => Interactive && Fresh.CanAct && View.State == FeedState.Live;

    /// <summary>Whether the user is known to have a permission.</summary>
    public bool May(Right right) => Permissions.Allow(right);

    /// <summary>True when something that needs this right may be asked for.</summary>
    public bool MayDo(Right right) => Hears && Underway is null && May(right);

    /// <summary>Asks for an action.</summary>
    public Task AskAsync(CommandPlan plan) => OnAsk.InvokeAsync(plan);
}
