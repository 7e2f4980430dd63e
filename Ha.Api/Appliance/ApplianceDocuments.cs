using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Appliance;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.Appliance;

/// <summary>
/// Exports and applies the whole appliance, for REST and the command line. The agent's sections are applied first,
/// because only they can fail after validation.
/// </summary>
internal sealed class ApplianceDocuments(
    AgentClient agent, IEnumerable<IDeclaredSettings> sections, Administrators administrators)
{
    private const int ChangesPerEntry = 20;

    private static readonly TimeSpan AgentLimit = ApplyOptions.TimeLimit + TimeSpan.FromMinutes(2);

    /// <param name="secretsDirectory">Only for root: no route returns a secret.</param>
    public async Task<ApplianceAnswer> ExportAsync(ClaimsPrincipal caller, string? secretsDirectory = null)
    {
        var withSecrets = secretsDirectory is not null;
        var reply = await SendAsync(new(WithSecrets: withSecrets), caller);
        if (reply.Appliance is not { } document) return new(Rejection: reply.Rejection);

        document = sections.Aggregate(document, (partial, section) => section.Export(partial, caller, withSecrets));
        var masked = ApplianceText.ToTree(ApplianceMasks.Hide(document));
        var secrets = secretsDirectory is null ? null
            : ApplianceText.ExtractSecrets(masked, ApplianceText.ToTree(document), secretsDirectory);
        return new(ApplianceText.Write(masked), secrets);
    }

    /// <param name="note">Gets a part for each stored change.</param>
    public async Task<ApplianceAnswer> ApplyAsync(ApplianceCall call, ClaimsPrincipal caller, AuditNote note)
    {
        var (file, options) = (new ApplianceFile(call.File), call.Options ?? new());
        (note.IsDryRun, note.Reason) = (options.DryRun, options.Reason);
        file.Resolve(call.Values ?? []);
        var answer = await RestoreMasksAsync(file) is [_, ..] errors ? new(Rejection: ApplianceReview.Invalid(errors))
            : file.Validate() is { } document ? await ApplyAsync(document, options, caller, note)
            : new(Rejection: ApplianceReview.Invalid(file.Errors));
        note.IsDryRun |= answer.Result is { Changed: false };
        note.Parts.ForEach(part => part.Reason = options.Reason);
        return answer.Rejection is { } why ? new(Rejection: why with { Errors = file.Locate(why.Errors) }) : answer;
    }

    private async Task<ApplianceAnswer> ApplyAsync(
        ApplianceDocument document, ApplyOptions options, ClaimsPrincipal caller, AuditNote note)
    {
        var plan = Plan(document, options, caller);
        if (plan.Denial is { } denial) return new(Rejection: denial);

        var review = new RiskReview(agent.State.Snapshot?.ConfigurationVersion ?? "", [.. plan.Risks]);
        var isUnconfirmed = !options.DryRun && !review.Permits(options.Confirmation);
        // After an error, the agent still validates, so that one run lists all of them. The same holds for risks.
        var reply = await SendAsync(new(
            document with { Users = null, SignIn = null, AdmittedNetworks = null, Receivers = null, Alerts = null },
            options with { DryRun = options.DryRun || isUnconfirmed || plan.Review.Errors.Count > 0 }), caller);
        if (plan.Review.Errors.Count > 0) plan.Review.Errors.AddRange(reply.Rejection?.Errors ?? []);
        if ((plan.Review.Rejection ?? reply.Rejection) is { } rejection) return new(Rejection: rejection);

        var (applied, own) = (reply.Applied!, plan.Review.Result);
        review = new(applied.BaseVersion ?? review.BaseVersion, [.. review.Risks, .. applied.Risks]);
        if (isUnconfirmed) return new(Rejection: ChangeRejection.Of(review));

        note.Parts.AddRange(applied.Changes.Chunk(ChangesPerEntry).Select(NoteOf));
        if (!options.DryRun && own.Changed && Store(document, options, caller, note) is { } failure)
            return new(Rejection: failure);
        return new(Result: new([.. applied.Changes.Select(ApplianceMasks.Hide), .. own.Changes],
            [.. applied.Kept, .. own.Kept], applied.Warnings)
        {
            Risks = review.Risks, BaseVersion = review.BaseVersion,
        });
    }

    // Plans again, because the objects may have changed during the rollout.
    private ChangeRejection? Store(
        ApplianceDocument document, ApplyOptions options, ClaimsPrincipal caller, AuditNote note)
    {
        using var scope = administrators.Gate.EnterScope();
        try
        {
            var plan = Plan(document, options, caller);
            if ((plan.Denial ?? plan.Review.Rejection) is { } rejection) return Incomplete(rejection.Errors);

            foreach (var (part, store) in plan.Steps)
            {
                store();
                note.Parts.Add(part);
            }

            return null;
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            return Incomplete([new("", $"ha-api cannot write: {error.GetBaseException().Message}")]);
        }

        static ChangeRejection Incomplete(ImmutableArray<ProblemError> errors) => new()
        {
            Kind = ChangeRejectionKind.Unavailable, IsActive = true, Errors = errors,
            Detail = "the document is applied, except for users, receivers or their settings; apply it again",
        };
    }

    private SettingsPlan Plan(ApplianceDocument document, ApplyOptions options, ClaimsPrincipal caller)
    {
        var plan = new SettingsPlan(caller, options.Prune);
        foreach (var section in sections) section.Plan(document, plan);
        var removed = plan.RemovedAdministrators;
        // An invalid user is missing from the plan, and may be the new administrator.
        if (plan.Review.Errors.Count == 0 && administrators.AreLast(removed.Sum(static change => change.Count)))
            plan.Review.Errors.Add(new(removed.Find(static change => change.Count > 0).Pointer, Administrators.Rule));
        return plan;
    }

    // Names only: the histories of the configuration and the files have the values.
    private AuditNote NoteOf(ObjectChange[] changes)
    {
        var note = new AuditNote { Target = AuditTargets.Cluster(agent.State.Snapshot) };
        foreach (var change in changes) note.Set(change.Name, AuditNote.Word(change.Action));
        return note;
    }

    private async Task<List<ProblemError>> RestoreMasksAsync(ApplianceFile file)
    {
        const string Section = "configuration";
        var text = Encoding.UTF8.GetBytes(file.Tree[Section]?.ToJsonString() ?? "");
        if (!HiddenSecrets.MayHide(text)) return [];

        var present = await PresentCluster.FetchAsync(agent, CancellationToken.None);
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        file.Tree[Section] = JsonNode.Parse(HiddenSecrets.Restore(text, present.Text.Span, errors).Span);
        return [.. errors.Select(static error => ApplianceReview.NothingStored($"/{Section}{error.Pointer}"))];
    }

    // A client that disconnects must not leave a document half applied.
    private async Task<ControlReply> SendAsync(ApplianceRequest appliance, ClaimsPrincipal caller)
    {
        var request = new ControlRequest(ControlMethod.Appliance)
        {
            Appliance = appliance, Actor = caller.Identity!.Name,
        };
        if (JsonSerializer.SerializeToUtf8Bytes(request, HaJson.Default.ControlRequest).Length
            < ControlProtocol.MaxLineBytes)
            return await agent.RequestAsync(request, AgentLimit, CancellationToken.None);

        return new()
        {
            Id = request.Id,
            Rejection = new()
            {
                Kind = ChangeRejectionKind.TooLarge, Detail = "the document is too large; apply it in parts",
            },
        };
    }
}
