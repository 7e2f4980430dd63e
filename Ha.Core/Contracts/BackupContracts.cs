namespace Ha.Core.Contracts;

/// <summary>Requests an encrypted backup: the body of <c>POST /api/v1/backups</c>.</summary>
public sealed record BackupRequest
{
    /// <summary>The fewest characters of a passphrase.</summary>
    public const int MinPassphraseLength = 12;

    /// <summary>The most characters of a passphrase.</summary>
    public const int MaxPassphraseLength = 1024;

    /// <summary>How long an agent works on an archive at most.</summary>
    public static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(5);

    /// <summary>Encrypts the archive: 12 to 1,024 characters. It is neither stored nor logged.</summary>
    public required string Passphrase { get; init; }

    /// <summary>Why a text cannot be the passphrase of a new backup; null if it can.</summary>
    public static string? CheckPassphrase(string? passphrase) =>
        passphrase is { Length: >= MinPassphraseLength and <= MaxPassphraseLength } && !passphrase.Any(char.IsControl)
            ? null
            : $"a passphrase must have {MinPassphraseLength} to {MaxPassphraseLength} characters and no control "
                + "characters";

    /// <summary>Omits the passphrase.</summary>
    public override string ToString() => nameof(BackupRequest);
}

/// <summary>The result of a request for a backup or support bundle.</summary>
[JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
public union BackupResult(WrittenArchive, ArchiveFailure);

/// <summary>An archive on the agent's disk.</summary>
/// <param name="Path">The agent deletes the file when the connection that requested it ends.</param>
public sealed record WrittenArchive(string Path);

/// <summary>Why there is no archive.</summary>
public sealed record ArchiveFailure(string Failure);
