using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Features;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Appliance;

/// <summary>The steps of one document or undo, with all that another node needs to carry them out.</summary>
/// <param name="Present">The blob of the configuration before the change; null if it stays.</param>
/// <param name="Next">That of the new one.</param>
/// <param name="Attached">The sets that change in one rollout with the configuration.</param>
/// <param name="Separate">The sets that follow.</param>
/// <param name="Rest">As <see cref="ApplianceRequest.Rest"/>.</param>
internal sealed record BegunChange(string Id, string User, string? Actor, ApplyOptions Options, string? Present,
    string? Next, ImmutableArray<BegunFiles> Attached, ImmutableArray<BegunFiles> Separate, string? Rest)
{
    public static BegunChange Of(AppliancePlan plan, ControlCall call, ApplyOptions options, FileSets sets)
    {
        var tried = plan.Next is null ? [] : ConfigurationTrial.SetsOf(plan.Present, plan.Next);
        var files = plan.Files.ToLookup(change => tried.Contains(change.Set),
            change => BegunFiles.Of(change with { IsRehearsed = !options.Force }, sets));
        return new(Guid.NewGuid().ToString("N"), call.User, call.Request.Actor, options, BlobOf(plan.Present),
            BlobOf(plan.Next), [.. files[true]], [.. files[false]], call.Request.Appliance?.Rest);

        string? BlobOf(ConfigurationDocument? document) =>
            plan.Next is null ? null : sets.Blobs.Add(ConfigurationText.Write(document!));
    }

    public static BegunChange Read(PlanState plan, RevisionStore store) =>
        store.Read(store.Read(plan.Id, RolloutJson.Default.ImmutableArrayString)[0], BegunJson.Default.BegunChange);

    /// <returns>The <see cref="PlanState.Id"/>.</returns>
    public string AddTo(RevisionStore store)
    {
        var contents = Attached.Concat(Separate).SelectMany(static files => files.Change.Edits
            .Select(static edit => edit.File).Concat(files.Change.Originals)).Select(static file => file?.Hash);
        return store.Add(
            [store.Add(this, BegunJson.Default.BegunChange), .. contents.Append(Present).Append(Next).OfType<string>()],
            RolloutJson.Default.ImmutableArrayString);
    }
}

/// <summary>The change of one set, and its undo.</summary>
/// <param name="Before">The set's manifest before the change.</param>
internal sealed record BegunFiles(FileChange Change, FileChange Reversal, string? Before)
{
    public static BegunFiles Of(FileChange change, FileSets sets)
    {
        var before = sets.Committed(change.Set);
        var files = (before?.Files ?? []).ToDictionary(static file => file.Path);
        var reversed = change.Edits.Select(edit => new FileEdit(edit.Path,
            files.GetValueOrDefault(edit.Path) ?? change.Originals.FirstOrDefault(file => file.Path == edit.Path),
            edit.File?.Hash ?? FileEdit.Absent));
        var reversal = new FileChange(change.Set, change.Author, "undo of a failed change", [.. reversed])
        {
            Definition = change.Definition is null ? null : before?.Definition,
        };
        return new(change, reversal, sets.Overview[change.Set].Head?.Manifest);
    }

    public bool IsCommitted(FileSets sets) => sets.Committed(Change.Set) is { } content
        && FileEdits.Apply(content, Change.Edits).Files.ToHashSet().SetEquals(content.Files)
        && Text(Change.Definition ?? content.Definition) == Text(content.Definition);

    /// <summary>Whether one of its files is neither as before the change nor as after it.</summary>
    public bool IsOverwritten(FileSets sets) => (sets.Committed(Change.Set)?.Files ?? [])
        .Except(sets.Store.FindContent(Before)?.Files ?? [])
        .Any(file => Change.Edits.Any(edit => edit.Path == file.Path && edit.File != file));

    private static string Text(FileSetDefinition one) =>
        JsonSerializer.Serialize(one, HaJson.Default.FileSetDefinition);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(BegunChange))]
internal sealed partial class BegunJson : JsonSerializerContext;
