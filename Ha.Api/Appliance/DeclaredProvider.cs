using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Access.SignIn;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Rest.Requests;
using Ha.Core.Appliance;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>The section <c>signIn</c>.</summary>
internal sealed class DeclaredProvider(ProviderStore store) : IDeclaredSettings
{
    private const string Name = "signIn/singleSignOn", At = $"/{Name}";

    public IReplicator Replicator => store;

    public ApplianceDocument Export(ApplianceDocument document, ClaimsPrincipal caller, bool withSecrets) =>
        !Rights.Has(caller, Right.Administer) ? document : document with
        {
            SignIn = new(store.Current is not { } provider ? null : provider.Show().Settings! with
            {
                ClientSecret = provider.ClientSecret.Value is { Length: > 0 } secret ? secret : null,
                Fencing = FencingOf(provider),
            }),
        };

    public void Plan(ApplianceDocument document, SettingsPlan plan)
    {
        if (document.SignIn is null || !plan.MayAdminister("/signIn")) return;

        var before = store.Current;
        if (document.SignIn.SingleSignOn is not { } given)
        {
            if (before is not null && plan.Review.Prunes(Name)) Add(plan, before, null);
            return;
        }

        var settings = given with { ClientSecret = ApplianceReview.Unmasked(given.ClientSecret) };
        var errors = Text.Collect(
        [
            .. ProviderEndpoints.Validate(settings, before), ProviderEndpoints.CheckSecret(settings, before),
            given.ClientSecret != settings.ClientSecret && before is not { ClientSecret.Value.Length: > 0 }
                ? ApplianceReview.NothingStored("/clientSecret") : null,
        ]);
        if (plan.Review.Reject(At, errors)) return;

        var fencing = settings.Fencing ?? FencingOf(before) ?? Rights.Has(plan.Caller, Right.Fence);
        Add(plan, before, store.Preview(settings, fencing));
    }

    private static bool? FencingOf(ProviderRecord? provider) =>
        provider?.MappedGroups().Max(static group => group.Value.Fencing);

    private void Add(SettingsPlan plan, ProviderRecord? before, ProviderRecord? after)
    {
        var note = new AuditNote { Target = new("setting", "single-sign-on") };
        AuditAccounts.Record(note, before, after);
        if (note.Changes.Count == 0) return;

        plan.Deny(At, ProviderEndpoints.Denial(before, plan.Caller) ?? ProviderEndpoints.Denial(after, plan.Caller));
        plan.RemovedAdministrators.Add((At, Administrators.CountIn(before) - Administrators.CountIn(after)));
        plan.Add(Name, before, after, note, () => store.Change(() => store.ChangeTo(after)));
    }
}
