using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Chooses among the certificates of diverged nodes, so that these never need an operator.</summary>
internal sealed class CertificateMerge(BlobStore blobs, Func<string, GeneratedLayout?> layoutOf)
{
    /// <summary>One edit for each file that is decided. A removal waits for the merged configuration.</summary>
    public IEnumerable<FileEdit> Resolve(MergingFiles files)
    {
        if (layoutOf(files.Content.Name) is not { } layout) return [];
        var current = ByPath(files.Content);
        var open = files.Values.Unused(files.Content).Where(value => !FileEdits.IsOfUser(files.Content, value))
            .Select(static value => value.Path).ToHashSet();
        var needed = files.Configuration?.Services.Concat(OpenConflicts.Services(files.Configuration))
            .SelectMany(static service => service.Certificates).ToList();
        var edits = new Dictionary<string, ManagedFile?>();
        foreach (var path in open)
        {
            var kept = files.Values[path].Where(static value => !IsRemoval(value));
            var chosen = Path.GetDirectoryName(path) == layout.CertificateDirectory
                ? kept.MaxBy(value => Rank(value.File!, files.Restored.Contains(value), files.Now))
                : kept.MaxBy(value => (!files.Restored.Contains(value), value.File == current.GetValueOrDefault(path)));
            if (chosen is not null || needed is not null) edits[path] = chosen?.File;
        }

        // One side has removed a certificate that the other has put to use, or has renewed.
        var renewed = edits.Where(edit => edit.Value is not null && files.Values[edit.Key].Any(IsRemoval))
            .Select(static edit => Path.GetFileNameWithoutExtension(edit.Key));
        foreach (var name in (needed ?? []).Concat(renewed).ToList())
        {
            var (pem, record) = (layout.Certificate(name), Path.Join(layout.AcmeDirectory, name + ".json"));
            if (!files.Values[pem].Any(IsRemoval)) continue;
            var other = files.Earlier.Select(ByPath).FirstOrDefault(version => version.ContainsKey(pem)) ?? [];
            Restore(pem, other);
            Restore(record, other);
        }

        return edits.Select(static edit => new FileEdit(edit.Key, edit.Value));

        void Restore(string path, Dictionary<string, ManagedFile> other)
        {
            if ((edits.GetValueOrDefault(path) ?? current.GetValueOrDefault(path) ?? other.GetValueOrDefault(path))
                is { } file) edits[path] = file;
        }
    }

    private static bool IsRemoval(FileValue value) => value.File is null;

    private static Dictionary<string, ManagedFile> ByPath(FileSetContent content) =>
        content.Files.ToDictionary(static file => file.Path);

    // A self-signed certificate is valid for years, but clients reject it. A restored one may be what the other side
    // has deliberately replaced.
    private (bool, bool, bool, bool, DateTimeOffset) Rank(ManagedFile file, bool isRestored, DateTimeOffset now)
    {
        var facts = CertificateFacts.Parse(blobs.Read(file.Hash));
        return (!facts.IsPlaceholder, !facts.IsSelfSigned, facts.NotAfter > now, !isRestored, facts.NotAfter);
    }
}
