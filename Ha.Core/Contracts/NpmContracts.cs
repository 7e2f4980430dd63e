namespace Ha.Core.Contracts;

/// <summary>Nginx Proxy Manager's data, with the options of <c>ha-agent import --npm</c>.</summary>
/// <param name="Archive">Its folders <c>data</c> and <c>letsencrypt</c> as tar, with or without gzip.</param>
/// <param name="Addresses">The virtual IPs on which the services listen; empty for the cluster's only one.</param>
/// <param name="Servers">Replacements of servers, each as <c>OLD=NEW</c>.</param>
public sealed record NpmUpload(
    ReadOnlyMemory<byte> Archive, ImmutableArray<string> Addresses, ImmutableArray<string> Servers)
{
    /// <summary>The size limit of the archive, so that it fits into a request to the agent.</summary>
    public const int MaxBytes = 4 << 20;
}

/// <summary>The result of converting Nginx Proxy Manager's data.</summary>
/// <param name="Document">The text of an appliance document. It contains the private keys of the upload.</param>
/// <param name="Report">What has become of each host, list and certificate.</param>
public sealed record NpmConversion(string Document, ImmutableArray<NpmLine> Report);

/// <summary>A line of the report of an import.</summary>
/// <param name="Subject">A row, such as <c>proxy host 3</c>, a file or a setting.</param>
/// <param name="Outcome">What has become of it.</param>
/// <param name="Message">Quotes no password, key or argument of a directive.</param>
public sealed record NpmLine(string Subject, NpmOutcome Outcome, string Message);

/// <summary>What an import has done with a part of Nginx Proxy Manager's data.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<NpmOutcome>))]
public enum NpmOutcome
{
    /// <summary>It is imported, and behaves the same.</summary>
    Translated = 0,

    /// <summary>It is imported, but behaves differently.</summary>
    Changed = 1,

    /// <summary>It is not needed, or has no equivalent.</summary>
    Skipped = 2,

    /// <summary>The service is in maintenance, and has all of its protection.</summary>
    Paused = 3,

    /// <summary>The service denies every client, because it may lack some of its protection.</summary>
    Closed = 4,
}
