using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;

namespace Ha.Agent.Administration.Appliance;

/// <summary>The steps of one document, as they are stored before the first one runs.</summary>
/// <param name="Basis">The version of the configuration at that time.</param>
/// <param name="Before">The <see cref="ContentOf"/> that version.</param>
/// <param name="After">That of the new configuration; null if it stays.</param>
/// <param name="Attached">The sets that change in one rollout with the configuration.</param>
/// <param name="Separate">The sets that follow.</param>
internal sealed record BegunChange(string Id, string Basis, string Before, string? After,
    ImmutableArray<BegunFiles> Attached, ImmutableArray<BegunFiles> Separate)
{
    public static BegunChange Of(string id, AppliancePlan plan, FileSets sets)
    {
        var tried = plan.Next is null ? [] : ConfigurationTrial.SetsOf(plan.Present, plan.Next);
        var files = plan.Files.ToLookup(change => tried.Contains(change.Set), change => BegunFiles.Of(change, sets));
        return new(id, $"{plan.Present.Version}", ContentOf(plan.Present),
            plan.Next is null ? null : ContentOf(plan.Next), [.. files[true]], [.. files[false]]);
    }

    public static string ContentOf(ConfigurationDocument document) =>
        ConfigurationText.Hash(document with { Version = ConfigurationVersion.None });

    /// <summary>Whether the cluster has adopted the configuration, and has not undone it.</summary>
    /// <param name="history">The stored versions, oldest first.</param>
    public bool IsAdopted(IEnumerable<ConfigurationDocument> history) =>
        ConfigurationVersion.TryParse(Basis, out var basis)
        && history.Where(document => document.Version > basis).Select(ContentOf)
            .SkipWhile(content => content != After).Take(2).ToList() is [.., var last] && last != Before;
}

/// <param name="Head">The hash of the set's revision before the change.</param>
internal sealed record BegunFiles(FileChange Change, FileChange Reversal, string? Head)
{
    public static BegunFiles Of(FileChange change, FileSets sets) =>
        new(change, Reverse(change, sets.Committed(change.Set)), sets.Overview[change.Set].Head?.Hash);

    public static FileChange Reverse(FileChange change, FileSetContent? before)
    {
        var earlier = (before?.Files ?? []).Concat(change.Originals).ToDictionary(static file => file.Path);
        var edits = change.Edits.Select(edit =>
            new FileEdit(edit.Path, earlier.GetValueOrDefault(edit.Path), edit.File?.Hash ?? FileEdit.Absent));
        return new(change.Set, change.Author, "undo of a failed change", [.. edits])
        {
            Definition = change.Definition is null ? null : before?.Definition,
        };
    }

    public bool IsUntouched(FileSets sets) => sets.Overview[Change.Set].Head?.Hash == Head;

    public bool IsCommitted(FileSets sets) => !IsUntouched(sets) && sets.Committed(Change.Set) is { } content
        && Change.Edits.All(edit =>
            content.Files.FirstOrDefault(file => file.Path == edit.Path)?.Hash == edit.File?.Hash);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(BegunChange))]
internal sealed partial class BegunJson : JsonSerializerContext;
