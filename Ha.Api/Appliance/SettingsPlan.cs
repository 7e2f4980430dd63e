using System.Security.Claims;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Rest.Problems;
using Ha.Core.Appliance;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>A part of the appliance document that ha-api owns.</summary>
internal interface IDeclaredSettings
{
    IReplicator Replicator { get; }

    /// <summary>Adds its sections with their secrets, as far as the caller may read the objects.</summary>
    ApplianceDocument Export(ApplianceDocument document, ClaimsPrincipal caller, bool withSecrets);

    /// <summary>Validates its sections and records their changes. It stores nothing.</summary>
    void Plan(ApplianceDocument document, SettingsPlan plan);
}

/// <summary>The changes of ha-api's own objects that one document asks for.</summary>
internal sealed class SettingsPlan(ClaimsPrincipal caller, bool prunes)
{
    public ClaimsPrincipal Caller => caller;

    public ApplianceReview Review { get; } = new(prunes);

    public List<(AuditNote Note, Action Store)> Steps { get; } = [];

    /// <summary>For each changed object, how many more administrators it had than it will have.</summary>
    public List<(string Pointer, int Count)> RemovedAdministrators { get; } = [];

    /// <summary>The new passwords, by the names of their users. An earlier plan may supply them.</summary>
    public Dictionary<string, string> PasswordHashes { get; init; } = [];

    public List<ChangeRisk> Risks { get; } = [];

    public ChangeRejection? Denial { get; private set; }

    /// <summary>Records the change of an object, unless its note shows no difference.</summary>
    public void Add(string name, object? before, object? after, AuditNote note, Action store)
    {
        var action = before is null ? ObjectAction.Create : after is null ? ObjectAction.Delete : ObjectAction.Update;
        if (action == ObjectAction.Update && note.Changes.Count == 0) return;

        Review.Changes.Add(new(name, action, action == ObjectAction.Update ? [.. note.Changes] : []));
        note.Changes.Insert(0, new(name, New: AuditNote.Word(action)));
        Steps.Add((note, store));
    }

    /// <summary>Records a missing permission; false if there is no problem.</summary>
    public bool Deny(string pointer, ProblemResult? problem)
    {
        if (problem is null) return false;

        Denial ??= ApplianceReview.Invalid([new(pointer, problem.Detail)]) with
        {
            Kind = ChangeRejectionKind.Forbidden,
        };
        return true;
    }

    public bool MayAdminister(string section) => !Deny(section, Rights.Has(caller, Right.Administer) ? null
        : new(ProblemType.Forbidden, "This section requires the permission 'administer'."));
}
