namespace Ha.Core.Compatibility.Keepalived;

public sealed record KeepalivedFile(string Path, string Text)
{
    public const int MaxLength = 4 * 1024 * 1024;
}

/// <summary>What an import needs from the machine that has the files.</summary>
public sealed record KeepalivedHost
{
    /// <summary>The readable files that match a path with wildcards, in order.</summary>
    public Func<string, IEnumerable<KeepalivedFile>> Find { get; init; } = static _ => [];

    /// <summary>The beginning of an executable; null if it cannot be read.</summary>
    public Func<string, string?> ReadScript { get; init; } = static _ => null;

    /// <summary>Whether the user <c>keepalived_script</c> exists, as whom keepalived then runs scripts.</summary>
    public bool HasScriptUser { get; init; }
}

/// <summary>The recipients of <c>smtp_alert</c>.</summary>
public sealed record KeepalivedMail(ImmutableArray<string> To, string? From, string Server, int Port);
