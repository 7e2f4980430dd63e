using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>
/// Gives ha-api and ha-web each a private copy of the selected certificate. The copies are beside the runtime
/// directory, which ha-web may not enter. For one thread.
/// </summary>
internal sealed class DashboardExport(string runtimeDirectory, BlobStore blobs)
{
    private const UnixFileMode Traversable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
        | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    private static readonly string[] Users = ["ha-api", "ha-web"];

    private readonly string directory = Path.TrimEndingDirectorySeparator(Path.GetFullPath(runtimeDirectory)) + "-tls";
    private string? exportedHash;

    /// <summary>Writes the copies, or deletes them if there is no certificate or only a placeholder.</summary>
    public void Update(StoredCertificate? selected)
    {
        var hash = selected is { Facts.IsPlaceholder: false } ? selected.File.Hash : null;
        foreach (var user in Users)
        {
            var path = Path.Join(directory, user + ".pem");
            var exists = File.Exists(path);
            if (hash is null && exists) File.Delete(path);
            if (hash is not null && (hash != exportedHash || !exists)) Write(path, user, blobs.Read(hash));
        }

        exportedHash = hash;
    }

    private void Write(string path, string user, byte[] content)
    {
        Directory.CreateDirectory(directory, Traversable);
        File.SetUnixFileMode(directory, Traversable); // regardless of the umask
        DurableFile.ReplaceWithoutSync(path, UnixFileMode.UserRead, file =>
        {
            file.Write(content);
            if (Environment.IsPrivilegedProcess && Accounts.UserId(user) is { } id)
                Accounts.SetAccess(file.DescriptorPath(), id, 0, UnixFileMode.UserRead);
        });
    }
}
