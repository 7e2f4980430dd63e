using System.Buffers.Text;
using System.Text.Unicode;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Appliance;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Appliance;

/// <summary>Plans the sections <c>fileSets</c> and <c>files</c> of one appliance document.</summary>
internal sealed class DeclaredFiles(FileSets sets, ApplianceReview review)
{
    /// <summary>A few larger files would exceed the size of a document.</summary>
    private const int MaxShownBytes = 256 << 10;

    private const string UsualMode = "0644", Root = "root:root";

    private readonly List<FileChange> changes = [];
    private ImmutableArray<FileSetContent> all = sets.All();

    public static ApplianceDocument Export(ApplianceDocument document, FileSets sets, bool withSecrets)
    {
        var (all, haproxies) = (sets.All(), sets.Local.ImplicitSets().Select(static set => set.Name));
        var others = all.ExceptBy(haproxies, static set => set.Name)
            .Where(static set => !set.Files.IsEmpty && !set.Definition.Validate.IsEmpty).ToList();
        var used = all.IntersectBy(haproxies, static set => set.Name).Concat(others).ToList();
        return document with
        {
            FileSets = [.. others.Select(static set => new DeclaredFileSet(set.Name, set.Definition.Resource,
                set.Definition.Directories, set.Definition.Validate, set.Definition.Reload))],
            Files = [.. used.SelectMany(OfUsers, (set, file) => Export(file, sets.Blobs, withSecrets) with
            {
                Set = used.Count > 1 ? set.Name : null,
            })],
        };
    }

    /// <summary>The changes, of which several may concern one set.</summary>
    public List<FileChange> Plan(ApplianceDocument document, ConfigurationDocument next)
    {
        ForEach("/fileSets", document.FileSets ?? [], set => Define(set, next));
        if (document.Files is not { } files) return changes;

        ForEach("/files", files, Put);
        var declared = files.Select(static file => file.Path).ToHashSet();
        var haproxies = new ServiceTopology(next).Haproxies;
        foreach (var set in all.Where(set => haproxies.Contains(set.Name) || !set.Definition.Validate.IsEmpty))
        {
            foreach (var path in OfUsers(set).Select(static file => file.Path)
                .Where(path => !declared.Contains(path) && review.Prunes($"files{path}")))
            {
                changes.Add(new(set.Name, "", "", [new(path, null)]));
                review.Changes.Add(new($"files{path}", ObjectAction.Delete, []));
            }

            review.Warnings.AddRange(sets.Overview[set.Name].Statuses.SelectMany(
                node => node.Value.Drifted.Where(declared.Contains), static (node, path) =>
                    $"{path} was edited on {node.Key}. Run 'ha-agent files overwrite' to discard that edit."));
        }

        return changes;
    }

    private static IEnumerable<ManagedFile> OfUsers(FileSetContent set) =>
        set.Files.Where(static file => file.Origin == FileOrigin.User);

    private static string ModeOf(ManagedFile file) => FileModes.Text(FileModes.Of(file));

    private static DeclaredFile Export(ManagedFile file, BlobStore blobs, bool withSecrets)
    {
        var declared = new DeclaredFile(file.Path)
        {
            Mode = ModeOf(file) == UsualMode ? null : ModeOf(file), Owner = file.Owner == Root ? null : file.Owner,
            IsSecret = file.IsSecret,
        };
        if (!withSecrets && (file.IsSecret || file.Size > MaxShownBytes))
            return declared with { Content = SecretParameters.Hidden };

        var content = blobs.Read(file.Hash);
        return Utf8.IsValid(content) && !content.Contains((byte)0) && !content.AsSpan().SequenceEqual("***"u8)
            ? declared with { Content = Encoding.UTF8.GetString(content) }
            : declared with { Base64 = Convert.ToBase64String(content) };
    }

    private void ForEach<T>(string pointer, ImmutableArray<T> items, Action<T> plan)
    {
        foreach (var (index, item) in items.Index())
        {
            try
            {
                plan(item);
            }
            catch (RejectedException rejected)
            {
                review.Errors.Add(new($"{pointer}/{index}", rejected.Message));
            }
        }
    }

    private void Define(DeclaredFileSet declared, ConfigurationDocument next)
    {
        var known = all.FirstOrDefault(set => set.Name == declared.Name);
        var definition = new FileSetDefinition
        {
            Resource = declared.Resource, Directories = declared.Directories, Validate = declared.Validate,
            Reload = declared.Reload,
        };
        definition = definition with
        {
            Validate = ServiceMasks.Restore(definition.Validate, known?.Definition.Validate ?? []),
            Reload = ServiceMasks.Restore(definition.Reload, known?.Definition.Reload ?? []),
        };
        if (definition.Validate.Concat(definition.Reload).Contains(SecretParameters.Hidden))
            throw RequestedSet.Invalid(ApplianceReview.NothingStored("").Detail);
        if (known is not null && Text(known.Definition) == Text(definition)) return;

        // The same document may add the resource.
        var exists = next.Resources.Any(one => one.Id == declared.Resource && one.Type != HaproxyParameters.Type);
        var content = new RequestedSet(sets, new()
        {
            Action = FileAction.Add, Set = declared.Name,
            Definition = exists ? definition with { Resource = null } : definition,
        }).Content;
        all = all.RemoveAll(set => set.Name == declared.Name).Add(content with { Definition = definition });
        changes.Add(new(declared.Name, "", "", []) { Definition = definition });
        review.Changes.Add(
            new($"fileSets/{declared.Name}", known is null ? ObjectAction.Create : ObjectAction.Update, []));

        static string Text(FileSetDefinition one) => JsonSerializer.Serialize(one, HaJson.Default.FileSetDefinition);
    }

    private void Put(DeclaredFile declared)
    {
        var stored = all.SelectMany(OfUsers).FirstOrDefault(file => file.Path == declared.Path);
        var content = ContentOf(declared, stored);
        if (stored?.Hash == BlobStore.HashOf(content) && WithAccess(stored, declared) == stored) return;

        var request = new FileRequest
        {
            Action = FileAction.Put, Set = declared.Set, Path = declared.Path, Content = content,
            ExpectedHash = stored?.Hash ?? FileEdit.Absent,
        };
        var change = new RequestedChange(sets, request, "", all).Put();
        var edit = change.Edits[0];
        var file = WithAccess(edit.File!, declared);
        var before = stored ?? sets.ReadDisk(sets.Node, all.First(set => set.Name == change.Set).Definition,
            [declared.Path], withLoaded: false).Files.FirstOrDefault();
        changes.Add(change with
        {
            Edits = [edit with { File = file }],
            Originals = stored is null && before is not null && before != file ? [before] : [],
        });

        AuditChange[] access = before is null ? []
            : [new("mode", ModeOf(before), ModeOf(file)), new("owner", before.Owner ?? Root, file.Owner ?? Root)];
        var isPublic = ((UnixFileMode)FileModes.Of(file)).HasFlag(UnixFileMode.OtherRead);
        review.Changes.Add(new($"files{declared.Path}", before is null ? ObjectAction.Create : ObjectAction.Update,
            [.. access.Where(static field => field.Old != field.New)])
        {
            File = before is not null && isPublic ? FileComparison.Of(sets.Blobs, [before], [file]).FirstOrDefault()
                : null,
        });
    }

    private byte[] ContentOf(DeclaredFile declared, ManagedFile? stored) => (declared.Content, declared.Base64) switch
    {
        (SecretParameters.Hidden, null) or (null, SecretParameters.Hidden) => stored is not null
            ? sets.Blobs.Read(stored.Hash) : throw RequestedSet.Invalid(ApplianceReview.NothingStored("").Detail),
        ({ } text, null) => Encoding.UTF8.GetBytes(text),
        (null, { } encoded) when Base64.IsValid(encoded) => Convert.FromBase64String(encoded),
        _ => throw RequestedSet.Invalid("a file needs either `content` or valid `base64`"),
    };

    private static ManagedFile WithAccess(ManagedFile file, DeclaredFile declared)
    {
        if (declared.Owner?.Contains(':', StringComparison.Ordinal) == false)
            throw RequestedSet.Invalid("the owner lacks a group; use the form USER:GROUP");
        if (declared.Owner is { } owner && owner != (file.Owner ?? Root)) file = file with { Owner = owner };
        return declared.Mode is not { } mode || mode == ModeOf(file) ? file
            : DiskFiles.NoWiderThanOnDisk(file with { Mode = mode }) is var next && ModeOf(next) != ModeOf(file)
                ? next : file;
    }
}
