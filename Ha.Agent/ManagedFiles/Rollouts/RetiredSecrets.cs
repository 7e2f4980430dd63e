using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// The keys and credentials of deleted or replaced certificates, and replaced generated keys. No rollback needs them,
/// so the history keeps only their hashes.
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

    /// <summary>The certificates that services name, but no set has.</summary>
    public static IEnumerable<string> MissingCertificates(
        IEnumerable<ServiceDefinition> services, IEnumerable<FileSetContent> sets) =>
        services.SelectMany(static service => service.Certificates).Except(
            from set in sets
            from file in set.Files
            where file.Origin == FileOrigin.Certificates && Path.GetExtension(file.Path) == ".pem"
            select Path.GetFileNameWithoutExtension(file.Path));
}
