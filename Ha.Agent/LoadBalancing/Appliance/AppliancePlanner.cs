using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Appliance;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Appliance;

/// <summary>What makes the cluster match an appliance document.</summary>
/// <param name="Next">Null if the configuration stays.</param>
/// <param name="Files">One change for each set that differs.</param>
internal sealed record AppliancePlan(
    ConfigurationDocument Present, ConfigurationDocument? Next, List<FileChange> Files, ApplyResult Result);

/// <summary>Exports the agent's sections of the appliance, and compares a document with them. Blocks.</summary>
internal sealed class AppliancePlanner(ConfigurationEditor editor, DeclaredServices services,
    DeclaredCertificates certificates, FileSets sets, UndoPlanner undo)
{
    /// <exception cref="RejectedException">This node's state may be incomplete.</exception>
    public ApplianceDocument Export(bool withSecrets) =>
        DeclaredFiles.Export(services.Export(Settled()), sets, withSecrets) with
        {
            Certificates = certificates.Export(withSecrets),
        };

    /// <exception cref="RejectedException">The document is invalid, or this node's state may be incomplete.</exception>
    public AppliancePlan Plan(ApplianceDocument document, bool prunes, string actor, string reason)
    {
        var (present, review) = (Settled(), new ApplianceReview(prunes));
        var next = services.Plan(document, present, review);
        var users = review.Errors.Count > 0 ? [] : next.Services.AddRange(OpenConflicts.Services(next));
        List<FileChange?> parts =
        [
            document.Certificates is { } declared ? certificates.Plan(declared, users, review) : null,
            .. new DeclaredFiles(sets, review).Plan(document, next),
        ];
        return Join(present, next, parts.OfType<FileChange>(), review, actor, reason);
    }

    /// <exception cref="RejectedException">The change is unknown.</exception>
    public string ReasonFor(UndoRequest request) => undo.ReasonFor(undo.Find(request.Change));

    /// <exception cref="RejectedException">The change cannot be undone, or this node's state may be incomplete.
    /// </exception>
    public AppliancePlan Plan(UndoRequest request, string actor, string reason)
    {
        var (present, review, change) = (Settled(), new ApplianceReview(prunes: false), undo.Find(request.Change));
        var wanted = undo.Configuration(change, present);
        if (request.Restricted && !undo.IsOpenToOperators(change, present, wanted))
        {
            throw new RejectedException(
                ChangeRejectionKind.Forbidden, "undoing this change needs the permission 'configure'");
        }

        var next = services.Validate(present, wanted, review, static errors => errors);
        return Join(present, next, undo.Files(change, next, review), review, actor, reason);
    }

    /// <summary>Makes the errors of the nodes' validators point to the file or raw line that has caused them.</summary>
    public IEnumerable<ProblemError> Locate(
        ApplianceDocument document, AppliancePlan plan, ImmutableArray<FileError> errors)
    {
        if (errors.IsEmpty) return [];

        var generated = services.GeneratedLines(plan.Next ?? plan.Present, set => Proposed(set, plan.Files));
        var files = (document.Files ?? []).Index()
            .ToDictionary(static file => file.Item.Path, static file => $"/files/{file.Index}");
        var rawLines = (document.Services ?? []).SelectMany(static (service, index) =>
            service.FrontendLines.Select((line, at) => (line, $"/services/{index}/frontendLines/{at}"))
                .Concat(service.BackendLines.Select((line, at) => (line, $"/services/{index}/backendLines/{at}"))))
            .ToLookup(static raw => raw.line.Trim(), static raw => raw.Item2);
        return from error in errors
            let path = error.Path ?? ""
            let text = generated.GetValueOrDefault(path)?.ElementAtOrDefault((error.Line ?? 0) - 1) ?? ""
            select new ProblemError(files.GetValueOrDefault(path) ?? rawLines[text.Trim()].FirstOrDefault(""),
                $"{error.Node}: {(error.Line is { } line ? $"{path}:{line}: " : "")}{error.Message}");
    }

    private AppliancePlan Join(ConfigurationDocument present, ConfigurationDocument next, IEnumerable<FileChange> parts,
        ApplianceReview review, string actor, string reason)
    {
        RejectedException.ThrowIf(review.Rejection);

        var stays = ReferenceEquals(next, present);
        var whole = stays ? Guid.NewGuid().ToString("N") : $"{editor.History.Next(next).Version}";
        var files = parts.GroupBy(static part => part.Set).Select(set =>
            new FileChange(set.Key, actor, reason, [.. set.SelectMany(static part => part.Edits)])
            {
                Definition = set.Select(static part => part.Definition).FirstOrDefault(static one => one is not null),
                Originals = [.. set.SelectMany(static part => part.Originals)], PartOf = whole,
            }).ToList();
        review.Warnings.AddRange(files.SelectMany(change => services.Warnings(change, next)));
        if (stays) return new(present, null, files, review.Result);

        review.Warnings.AddRange(services.Warnings(present, next, set => Proposed(set, files)));
        return new(present, next, files, review.Result);
    }

    private FileSetContent? Proposed(string set, List<FileChange> changes) => sets.Committed(set) is { } content
        ? FileEdits.Apply(content, changes.Find(change => change.Set == set)?.Edits ?? []) : null;

    // A node that has just started would report objects as missing, or as unchanged, that the cluster has changed.
    private ConfigurationDocument Settled()
    {
        RejectedException.ThrowIf(editor.Conflict);
        if (sets.Overview is { IsCatchingUp: true } or { Cluster.View: null })
            RejectedException.ThrowIf(sets.Unavailable());
        return editor.Current;
    }
}
