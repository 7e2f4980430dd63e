using System.Security.Claims;
using Ha.Web.Components.Drafts;
using Ha.Web.Model;
using Ha.Web.Security;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.JSInterop;

namespace Ha.Web.Components.Live;

/// <summary>A live page: follows the feed, confirms actions, and shows their outcome.</summary>
public sealed partial class LivePage
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Coalesce = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan PermissionsInterval = TimeSpan.FromSeconds(3);

    private readonly CancellationTokenSource stop = new();
    private FeedLease lease = default!;
    private ClusterView view = default!;
    private ClaimsPrincipal user = default!;
    private Fingerprints fingerprints = default!;
    private SubmissionMark mark = default!;
    private TimeZoneInfo zone = TimeZoneInfo.Utc;
    private Task follow = Task.CompletedTask;
    private string? announcement;

    private Permissions permissions = Permissions.Unknown;
    private CommandPlan? plan;
    private CommandPlan? amended;
    private (ChangePlan Plan, TaskCompletionSource<ChangeOutcome> Closed)? change;
    private string? secret;
    private int done;
    private int reconfigurations;
    private ApiFault? fault;
    private bool sending;
    private string? nextFocus;
    private (string OperationId, CommandPlan Plan)? followed;
    private (Appearance Look, string Text)? outcome;

    /// <summary>Null for the overview.</summary>
    [Parameter]
    public string? Name { get; set; }

    /// <summary>The content below the cluster health.</summary>
    [Parameter, EditorRequired]
    public RenderFragment<LiveState> ChildContent { get; set; } = default!;

    [Inject]
    private FeedPool Feeds { get; set; } = default!;

    [Inject]
    private TimeProvider Time { get; set; } = default!;

    [Inject]
    private NavigationManager Navigation { get; set; } = default!;

    [Inject]
    private IJSRuntime Script { get; set; } = default!;

    [CascadingParameter]
    private Task<AuthenticationState> SignedIn { get; set; } = default!;

    private Moment Now => new(Time.GetUtcNow() + view.ClockOffset, zone);

    private string? BrowserAddress => Session.From(user);

    private string? Blocked =>
        view.State == FeedState.Live && Freshness.Of(view, Time).CanAct ? null
        : "The dashboard has no current cluster state. You can confirm once it reconnects.";

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await follow;
        lease?.Dispose();
        stop.Dispose();
    }

    protected override async Task OnInitializedAsync()
    {
        user = (await SignedIn).User;
        fingerprints = Session.FingerprintsOf(user);
        lease = Feeds.Acquire(Session.Token(user));
        view = lease.Feed.View;
        if (RendererInfo.IsInteractive)
        {
            follow = Task.WhenAll(
                RepeatAsync(FollowFeedAsync, stop.Token), RepeatAsync(FollowPermissionsAsync, stop.Token));
        }
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            var name = await Script.InvokeAsync<string>("haWeb.timeZone");
            zone = TimeZoneInfo.TryFindSystemTimeZoneById(name, out var found) ? found : TimeZoneInfo.Utc;
            StateHasChanged();
        }
    }

    /// <summary>Renders each new snapshot, and once a second to update ages.</summary>
    private async Task FollowFeedAsync(CancellationToken stop)
    {
        await lease.Feed.WaitForChangeAsync(view, Tick, stop);
        await Task.Delay(Coalesce, Time, stop);
        await InvokeAsync(ShowLatest);
    }

    /// <summary>Polls the permissions, because an administrator can change them while the page is open.</summary>
    private async Task FollowPermissionsAsync(CancellationToken stop)
    {
        // Without a feed, the API is unreachable or rejects the token.
        if (lease.Feed.View is { State: not FeedState.Live } waiting)
        {
            await lease.Feed.WaitForChangeAsync(waiting, Tick, stop);
            return;
        }

        const string Path = "api/v1/session";
        if (permissions.AreKnown)
        {
            // Pages of one token share this read, and the next tick shows its result.
            permissions = permissions.After(
                await lease.Reader.OfOneAsync<Caller>(lease.Feed.Current.Name, Path).WaitAsync(stop));
        }
        else
        {
            permissions = permissions.After(await lease.Reader.OfAnyAsync<Caller>(Path, stop));
            await InvokeAsync(StateHasChanged);
        }

        await Task.Delay(permissions.AreKnown ? PermissionsInterval : Tick, Time, stop);
    }

    private async Task RepeatAsync(Func<CancellationToken, Task> step, CancellationToken stop)
    {
        try
        {
            while (true)
            {
                stop.ThrowIfCancellationRequested();
                await step(stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The page was closed.
        }
        catch (Exception error)
        {
            await DispatchExceptionAsync(error); // a page must not stop updating silently
        }
    }

    private void ShowLatest()
    {
        if (Session.HasEnded(user, Time.GetUtcNow()))
        {
            var here = "/" + Navigation.ToBaseRelativePath(Navigation.Uri);
            Navigation.NavigateTo($"/sign-in?ReturnUrl={Uri.EscapeDataString(here)}", forceLoad: true);
            return;
        }

        var before = view.Snapshot;
        view = lease.Feed.View;
        if (view.Snapshot is { } after && !ReferenceEquals(before, after))
        {
            announcement = Announcement.Between(before, after) ?? announcement;
            ShowOutcome(after);
        }

        StateHasChanged();
    }

    private Task OpenDialogAsync(CommandPlan plan)
    {
        // The dialog opens once for each instance, and a button can pass the same plan twice.
        this.plan = plan with { };
        (fault, amended) = (null, null);
        plan.Input?.Show(null);
        nextFocus = null;
        return mark.OfferAsync(new(plan.Title.TrimEnd('?')) { ReturnsSecret = plan.Secret is not null }, plan.Evidence);
    }

    private async Task<ChangeOutcome> ChangeAsync(ChangePlan requested)
    {
        if (change is not null) return ChangeOutcome.None;
        var closed = new TaskCompletionSource<ChangeOutcome>();
        change = (view.IsLimited ? requested with { OffersUndo = false, Differences = null } : requested, closed);
        StateHasChanged();
        var offer = mark.OfferAsync(new(requested.Title.TrimEnd('?')) { RollsOut = true }, requested.Evidence);
        var result = await closed.Task;
        change = null;
        mark.Withdraw();
        StateHasChanged();
        await offer;
        return result;
    }

    private void CloseDialog()
    {
        // A command that is being sent has an outcome, even if its dialog is closed.
        if (!sending) mark.Withdraw();
        (plan, secret) = (null, null);
    }

    private async Task ConfirmAsync(ConfirmDialog.Confirmation given)
    {
        if (plan is null || sending) return;
        var confirmed = amended ?? plan;
        sending = true;
        mark.NoteSending();
        var until = given.For is { } span ? Now.ClusterNow + span : (DateTimeOffset?)null;
        var answered = await new CommandSequence(SendAsync, lease.Feed, Time).RunAsync(
            [.. confirmed.Preceding.Append(confirmed.Request).Select(request => request(given.Reason, until))
                .Select(command => command with { Path = Url.Confirming(command.Path, confirmed.Review) })],
            stop.Token);
        sending = false;
        switch (answered)
        {
            case CommandOutcome.Accepted { Operation: var operation }:
                plan = null;
                followed = (operation.Id, confirmed);
                mark.NoteResponse(ChangeOutcome.None with { Operation = operation });
                outcome = (ProgressAppearance.Of(CommandState.Running), $"In progress: {operation.Title}.");
                nextFocus = "outcome"; // the steps are about to replace the pressed button
                break;
            case CommandOutcome.Done { Response: { } response } when confirmed.Secret is { } field:
                done++;
                secret = response.GetProperty(field).GetString();
                break;
            case CommandOutcome.Done { Response: var response }:
                done++;
                plan = null;
                mark.Withdraw();
                outcome = response is { } reported && confirmed.Failure?.Invoke(reported) is { } failure
                    ? (ProgressAppearance.Of(CommandState.Failed), failure)
                    : (ProgressAppearance.Of(CommandState.Succeeded), confirmed.Done);
                nextFocus = "outcome";
                break;
            case CommandOutcome.Refused { Fault: var fault }:
                (this.fault, amended) = (fault, confirmed.After(fault));
                mark.NoteResponse(ChangeOutcome.None);
                if (confirmed.Input is not { } input || !input.Show(fault)) return;
                nextFocus = input.Id;
                CloseDialog();
                return;
        }

        StateHasChanged();
        await Script.InvokeVoidAsync("haDrafts.end");
    }

    private Task<CommandOutcome> SendAsync(ClusterCommand command)
    {
        var key = Guid.NewGuid().ToString("N"); // one key per click: a rejected request may be edited and resent
        var current = lease.Feed.Current;
        var apis = Feeds.Apis.Where(api => api != current).Prepend(current)
            .Where(api => (command.Api is null || api.Name == command.Api) && api.Name != command.ExceptApi);
        return lease.Session.CommandAsync(apis, command with { For = BrowserAddress }, key, stop.Token);
    }

    private void ShowOutcome(ClusterSnapshot cluster)
    {
        if (this.followed is not { } followed
            || cluster.Operations.FirstOrDefault(command => command.Id == followed.OperationId) is not { } operation
            || ProgressAppearance.IsInProgress(operation.State))
        {
            return;
        }

        this.followed = null;
        if (plan is null && change is null) mark.Withdraw();
        if (operation is { Kind: CommandKind.Configure or CommandKind.RollBack, State: CommandState.Succeeded })
            reconfigurations++;
        var took = operation.FinishedAt is { } end ? $" Completed in {Moment.Span(end - operation.RequestedAt)}." : "";
        var text = operation.State == CommandState.Succeeded
            ? followed.Plan.Done + took
            : $"Failed: {operation.Title}. {operation.Detail}";
        outcome = (ProgressAppearance.Of(operation.State), text);
    }
}
