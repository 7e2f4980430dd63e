using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Configuration.Documents;

namespace Ha.Agent.Administration.Backups;

/// <param name="CopiedAt">When the last archive that was copied with these settings was written.</param>
internal sealed record CopyState(DateTimeOffset? CopiedAt);

/// <summary>
/// The file that names the settings of the newest archive, and the last copied one. Plain archives need none.
/// </summary>
/// <param name="path">Not beside the archives, which leave the node: it would confirm a guessed passphrase.</param>
internal sealed class CopyRecord(string path)
{
    /// <summary>Null if the newest archive was written with other settings.</summary>
    public CopyState? Read(BackupCopy? settings)
    {
        var lines = File.Exists(path) ? File.ReadAllLines(path) : [];
        if (lines.FirstOrDefault() != DigestOf(settings)) return null;
        return new(DateTimeOffset.TryParse(lines.ElementAtOrDefault(1), CultureInfo.InvariantCulture, out var at)
            ? at : null);
    }

    public void Write(BackupCopy? settings, DateTimeOffset? copiedAt)
    {
        if (settings is null) File.Delete(path);
        else StateFile.Replace(path, Encoding.ASCII.GetBytes($"{DigestOf(settings)}\n{copiedAt:O}"), PrivateFile.Mode);
    }

    private static string? DigestOf(BackupCopy? settings) => settings is null ? null : Convert.ToHexString(
        SHA256.HashData(Encoding.UTF8.GetBytes($"{settings.Passphrase}\n{settings.Command}")));
}
