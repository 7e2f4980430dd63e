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
/// because only they can fail after validation. The agents keep the others meanwhile, so that any node can store them.
/// </summary>
internal sealed class ApplianceDocuments(
    AgentClient agent, IEnumerable<IDeclaredSettings> sections, Administrators administrators)
{
    private const int ChangesPerEntry = 20;

    private static readonly TimeSpan AgentLimit = ApplyOptions.TimeLimit + TimeSpan.FromMinutes(2);

    private long begun, ended;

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

    /// <summary>Has the agent complete or undo an interrupted change, and stores the rest of a completed one.</summary>
    /// <returns>That change, if any, and why the cluster does not match it.</returns>
    public async Task<(BegunApply? Apply, ChangeRejection? Rejection)> ResumeAsync(AuditNote note)
    {
        // The change of a running request looks the same to the agent.
        var before = Interlocked.Read(ref ended);
        if (Interlocked.Read(ref begun) != before) return default;
        var reply = await SendAsync(new() { Resume = true }, caller: null);
        if (reply is not { Begun: { } apply, Rejection: null }) return (reply.Begun, reply.Rejection);

        ChangeRejection? failure = null;
        if (apply.Rest is { } rest)
        {
            if (Interlocked.Read(ref begun) != before) return default;
            var pending = JsonSerializer.Deserialize(rest, PendingJson.Default.PendingApply)!;
            var caller = new ClaimsPrincipal(new ClaimsIdentity(Rights.Claims(apply.Actor, pending.Rights)));
            failure = await CompleteAsync(apply, () => Store(pending, caller, note, isLate: true));
        }

        return (apply, failure ?? (reply.Applied?.Warnings is not [_, ..] missing ? null : new()
        {
            Kind = ChangeRejectionKind.Conflict, IsActive = true, Detail = string.Join("; ", missing),
        }));
    }

    private async Task<ApplianceAnswer> ApplyAsync(
        ApplianceDocument document, ApplyOptions options, ClaimsPrincipal caller, AuditNote note)
    {
        var plan = Plan(document, new(caller, options.Prune));
        if (plan.Denial is { } denial) return new(Rejection: denial);

        Interlocked.Increment(ref begun);
        try
        {
            return await RunAsync(document, plan, options, note);
        }
        finally
        {
            Interlocked.Increment(ref ended);
        }
    }

    private async Task<ApplianceAnswer> RunAsync(
        ApplianceDocument document, SettingsPlan plan, ApplyOptions options, AuditNote note)
    {
        var review = new RiskReview(agent.State.Snapshot?.ConfigurationVersion ?? "", [.. plan.Risks]);
        var isUnconfirmed = !options.DryRun && !review.Permits(options.Confirmation);
        // After an error, the agent still validates, so that one run lists all of them. The same holds for risks.
        var isDryRun = options.DryRun || isUnconfirmed || plan.Review.Errors.Count > 0;
        var pending = isDryRun || plan.Steps.Count == 0 ? null : Describe(document, options, plan);
        var rest = pending is null ? null : JsonSerializer.Serialize(pending, PendingJson.Default.PendingApply);
        var reply = await SendAsync(new(
            document with { Users = null, SignIn = null, AdmittedNetworks = null, Receivers = null, Alerts = null },
            options with { DryRun = isDryRun }) { Rest = rest }, plan.Caller);
        if (plan.Review.Errors.Count > 0) plan.Review.Errors.AddRange(reply.Rejection?.Errors ?? []);
        if ((plan.Review.Rejection ?? reply.Rejection) is { } rejection) return new(Rejection: rejection);

        var (applied, own) = (reply.Applied!, plan.Review.Result);
        review = new(applied.BaseVersion ?? review.BaseVersion, [.. review.Risks, .. applied.Risks]);
        if (isUnconfirmed) return new(Rejection: ChangeRejection.Of(review));

        note.Parts.AddRange(applied.Changes.Chunk(ChangesPerEntry).Select(NoteOf));
        if (pending is not null
            && await CompleteAsync(reply.Begun, () => Store(pending, plan.Caller, note, isLate: false)) is { } failure)
            return new(Rejection: failure);

        return new(Result: new([.. applied.Changes.Select(ApplianceMasks.Hide), .. own.Changes],
            [.. applied.Kept, .. own.Kept], applied.Warnings)
        {
            Risks = review.Risks, BaseVersion = review.BaseVersion,
        });
    }

    // The other nodes get the objects before the end, after which none of them would store those again.
    private async Task<ChangeRejection?> CompleteAsync(BegunApply? apply, Func<ChangeRejection?> store)
    {
        var senders = sections.Select(static section => section.Replicator.Track()).ToList();
        var failure = store();
        foreach (var send in senders) await send();
        if (apply is not null) await SendAsync(new() { End = apply.Id }, caller: null);
        return failure;
    }

    private PendingApply Describe(ApplianceDocument document, ApplyOptions options, SettingsPlan plan) => new(
        new()
        {
            Users = document.Users?.Select(user => user with
            {
                Password = null, PasswordHash = plan.PasswordHashes.GetValueOrDefault(user.Name, user.PasswordHash!),
            }).ToImmutableArray(),
            SignIn = document.SignIn, AdmittedNetworks = document.AdmittedNetworks, Receivers = document.Receivers,
            Alerts = document.Alerts,
        },
        options.Prune, Rights.Of(plan.Caller), plan.PasswordHashes, BasisOf(plan));

    private Dictionary<string, string> BasisOf(SettingsPlan plan)
    {
        var present = ApplianceText.ToTree(sections.Aggregate(
            new ApplianceDocument(), (partial, section) => section.Export(partial, plan.Caller, withSecrets: true)));
        return plan.Review.Changes.Select(static change => change.Name).Distinct().ToDictionary(static name => name,
            name => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{Find(name.Split('/', 2))}"))));

        JsonNode? Find(string[] path) => present[path[0]] is JsonArray items
            ? items.FirstOrDefault(item => (string?)(item is JsonObject ? item["name"] : item) == path[1])
            : present[path[0]]?[path[1]];
    }

    // Plans again, because the objects may have changed during the rollout.
    private ChangeRejection? Store(PendingApply apply, ClaimsPrincipal caller, AuditNote note, bool isLate)
    {
        using var scope = administrators.Gate.EnterScope();
        try
        {
            var plan = Plan(apply.Document, new(caller, apply.Prune) { PasswordHashes = apply.PasswordHashes });
            if ((plan.Denial ?? plan.Review.Rejection) is { } rejection) return Incomplete(rejection.Errors);
            // What others have changed during the interruption is newer than the document.
            if (isLate && BasisOf(plan).Except(apply.Basis).Any()) return Incomplete([]);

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

    private SettingsPlan Plan(ApplianceDocument document, SettingsPlan plan)
    {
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
    private async Task<ControlReply> SendAsync(ApplianceRequest appliance, ClaimsPrincipal? caller)
    {
        var request = new ControlRequest(ControlMethod.Appliance)
        {
            Appliance = appliance, Actor = caller?.Identity!.Name,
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
