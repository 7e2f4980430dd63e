using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// The keys and credentials of deleted or replaced certificates, and replaced generated keys. No rollback needs them,
/// so backups and the transfer of the history omit them.
/// </summary>
internal static class RetiredSecrets
{
    /// <summary>Whether a file is retired when it leaves the committed version.</summary>
    public static bool Includes(ManagedFile file) => file is { IsSecret: true, Origin: not FileOrigin.User };

    /// <summary>The blobs of earlier versions that a revision no longer needs.</summary>
    public static HashSet<string> Of(Revision head, RevisionStore store)
    {
        var current = store.FindContent(head.Manifest)?.Files ?? [];
        var paths = current.Select(static file => file.Path).ToHashSet();
        var secrets = (
            from entry in head.History.Skip(1)
            from file in store.FindContent(entry.Manifest)?.Files ?? []
            where Includes(file)
            select (file.Hash, IsNeeded: entry.Kind == VersionKind.Superseded && IsRecoverable(file))).ToList();
        return [.. secrets.Select(static secret => secret.Hash)
            .Except(secrets.Where(static secret => secret.IsNeeded).Select(static secret => secret.Hash))
            .Except(current.Select(static file => file.Hash)).Except(head.UnusedBlobs)];

        // A merge or an operator may yet take a certificate from the losing side of a divergence.
        bool IsRecoverable(ManagedFile file) => file.Origin == FileOrigin.Certificates
            && (head.IsMerging == true || !(paths.Contains(file.Path) || head.HasRemoved(file.Path)));
    }

    /// <summary>
    /// Those that a node erases. For an undo, the recent versions keep the predecessor of each certificate, and those
    /// that an <c>apply</c> has pruned: unlike a removed one, they may have been in use until then.
    /// </summary>
    public static IEnumerable<string> ToErase(Revision head, RevisionStore store)
    {
        var entries = head.History.Where(static entry => entry.Kind != VersionKind.Superseded)
            .Take(Revision.RecentVersions).ToList();
        var versions = entries.ConvertAll(entry => (store.FindContent(entry.Manifest)?.Files ?? [])
            .Where(static file => file.Origin == FileOrigin.Certificates).ToList());
        // By name, because an upload over an ordered certificate deletes its record.
        var names = versions[0].Select(static file => Path.GetFileNameWithoutExtension(file.Path)).ToHashSet();
        var needed = entries.Zip(versions, versions.Skip(1))
            .SelectMany(static step => step.Third.Except(step.Second), static (step, file) => (step.First, File: file))
            .DistinctBy(static left => left.File.Path).Where(left =>
                left.First.PartOf is not null || names.Contains(Path.GetFileNameWithoutExtension(left.File.Path)));
        return Of(head, store).Except(needed.Select(static left => left.File.Hash));
    }

    /// <summary>The certificates that services name, but no set has.</summary>
    public static IEnumerable<string> MissingCertificates(
        IEnumerable<ServiceDefinition> services, IEnumerable<FileSetContent> sets) =>
        services.SelectMany(static service => service.Certificates).Except(
            from set in sets
            from file in set.Files
            where file.Origin == FileOrigin.Certificates && Path.GetExtension(file.Path) == ".pem"
            select Path.GetFileNameWithoutExtension(file.Path));
}
