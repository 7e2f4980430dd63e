using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Networks;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>The section <c>admittedNetworks</c>.</summary>
internal sealed class DeclaredNetworks(NetworkStore store) : IDeclaredSettings
{
    private const string Name = "admittedNetworks", At = $"/{Name}";

    public IReplicator Replicator => store;

    public ApplianceDocument Export(ApplianceDocument document, ClaimsPrincipal caller, bool withSecrets) =>
        !Rights.Has(caller, Right.Administer) ? document
            : document with { AdmittedNetworks = [.. NetworkStore.AdmittedIn(store.All)] };

    public void Plan(ApplianceDocument document, SettingsPlan plan)
    {
        if (document.AdmittedNetworks is not { } given || !plan.MayAdminister(At)) return;

        var ids = given.Select(NetworkRecord.IdOf).ToList();
        if (plan.Review.Reject(At, ids.Index().Where(static entry => entry.Item is null).Select(static entry =>
            new ProblemError($"/{entry.Index}", "Must be an IP address or the start of a network.")))) return;

        var (known, wanted) = (NetworkStore.AdmittedIn(store.All).ToList(), ids.OfType<string>().ToList());
        var removed = known.Except(wanted).Where(id => plan.Review.Prunes($"{Name}/{id}")).ToList();
        if (known.Union(wanted).Count() - removed.Count > NetworkRecord.Limit)
            plan.Review.Errors.Add(new(At, $"The limit of {NetworkRecord.Limit} networks is exceeded."));
        foreach (var id in wanted.Except(known))
        {
            Add(plan, id, isAdmitted: true);
            plan.Risks.Add(new(RiskKind.Addresses, $"{Name}/{id}", $"clients at {id}", "the dashboard and the API",
                $"Clients at {id} can reach the dashboard and the API."));
        }

        foreach (var id in removed) Add(plan, id, isAdmitted: false);
    }

    private void Add(SettingsPlan plan, string id, bool isAdmitted) => plan.Add(
        $"{Name}/{id}", isAdmitted ? null : id, isAdmitted ? id : null,
        new AuditNote { Target = new("setting", "networks") },
        () => store.Change(() => new([NetworkRecord.In(store.All, id).Set(isAdmitted, store.Node, store.Now)], [])));
}
