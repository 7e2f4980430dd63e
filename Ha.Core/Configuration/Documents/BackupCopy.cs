namespace Ha.Core.Configuration.Documents;

/// <summary>How scheduled backups leave the nodes.</summary>
public sealed record BackupCopy
{
    /// <summary>Stands for the archive's path in the command.</summary>
    public const string Placeholder = "{file}";

    /// <summary>Required, because an archive gives root access to every node.</summary>
    public required string Passphrase { get; init; }

    public string? Command { get; init; }

    /// <summary>Omits the passphrase.</summary>
    public override string ToString() => nameof(BackupCopy);
}
