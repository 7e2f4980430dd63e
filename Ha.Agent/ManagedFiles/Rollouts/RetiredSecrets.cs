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
    /// Those that a node erases. The predecessor of each certificate stays while its version does, so that a
    /// replacement can be undone.
    /// </summary>
    public static IEnumerable<string> ToErase(Revision head, RevisionStore store)
    {
        var versions = head.History.Where(static entry => entry.Kind != VersionKind.Superseded)
            .Take(Revision.RecentVersions).Select(entry => store.FindContent(entry.Manifest)?.Files ?? []).ToList();
        var current = versions[0].Where(static file => file.Origin == FileOrigin.Certificates)
            .ToDictionary(static file => file.Path, static file => file.Hash);
        // An upload over an ordered certificate replaces its PEM file, and deletes its record.
        var names = current.Keys.Select(Path.GetFileNameWithoutExtension).ToHashSet();
        return Of(head, store).Except(versions.SelectMany(static files => files)
            .Where(file => file.Origin == FileOrigin.Certificates && file.Hash != current.GetValueOrDefault(file.Path)
                && names.Contains(Path.GetFileNameWithoutExtension(file.Path)))
            .DistinctBy(static file => file.Path).Select(static file => file.Hash));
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
