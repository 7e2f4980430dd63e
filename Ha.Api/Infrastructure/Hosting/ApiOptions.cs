namespace Ha.Api.Infrastructure.Hosting;

/// <summary>The <c>Api</c> configuration section, and the command-line settings.</summary>
internal sealed class ApiOptions
{
    public const int MaxConnections = 1000;
    public const string HubPath = "/hubs/cluster";

    public string RuntimeDirectory { get; set; } = "/run/ha-appliance";

    public string StateDirectory { get; set; } = "/var/lib/ha-appliance";

    /// <summary>A file with the token, for clusters whose nodes share one; null: generated at first start.</summary>
    public string? TokenFile { get; set; }

    /// <summary>
    /// Set on the node that has created the cluster. The upgrade of a node that joined it then admits no network.
    /// </summary>
    public bool IsNewCluster { get; set; }

    /// <summary>The maximum number of events; the oldest are deleted first.</summary>
    public int HistoryEvents { get; set; } = 1_000_000;

    /// <summary>The retention of events and operations.</summary>
    public int HistoryDays { get; set; } = 400;

    /// <summary>The size limit of this node's request log; the oldest requests are deleted first.</summary>
    public int RequestLogMegabytes { get; set; } = 256;

    /// <summary>The retention of the request log.</summary>
    public int RequestLogDays { get; set; } = 7;

    /// <summary>The timeout of one event search.</summary>
    public int SearchSeconds { get; set; } = 10;

    /// <summary>The sustained rate per token, or per address for anonymous clients.</summary>
    public int RequestsPerSecond { get; set; } = 50;

    public int RequestBurst { get; set; } = 100;

    /// <summary>Concurrent connections; the local machine is exempt.</summary>
    public int ConnectionsPerAddress { get; set; } = 100;

    /// <summary>The idle timeout of a connection that has presented no token.</summary>
    public int AnonymousIdleSeconds { get; set; } = 10;

    /// <summary>Seconds that <c>token --new</c> waits for the confirmations of the nodes.</summary>
    public int RenewalSeconds { get; set; } = 10;

    public WebhookOptions Webhooks { get; set; } = new();

    /// <summary>The private directory of ha-api; mode 0700.</summary>
    public string OwnDirectory => Path.Combine(StateDirectory, "api");

    public string OwnFile(string name) => Path.Combine(OwnDirectory, name);

    /// <summary>The validation errors, each with its configuration key.</summary>
    public IEnumerable<string> Errors()
    {
        if (!Path.IsPathRooted(RuntimeDirectory)) yield return "--runtime-dir must be an absolute path.";
        if (!Path.IsPathRooted(StateDirectory)) yield return "--state-dir must be an absolute path.";
        if (HistoryEvents is < 1000 or > 100_000_000) yield return "Api:HistoryEvents must be 1,000 to 100,000,000.";
        if (HistoryDays is < 1 or > 36_500) yield return "Api:HistoryDays must be 1 to 36,500.";
        if (RequestLogMegabytes is < 8 or > 2048) yield return "Api:RequestLogMegabytes must be 8 to 2,048.";
        if (RequestLogDays is < 1 or > 400) yield return "Api:RequestLogDays must be 1 to 400.";
        if (SearchSeconds is < 1 or > 3600) yield return "Api:SearchSeconds must be 1 to 3,600.";
        if (RequestsPerSecond is < 1 or > 100_000) yield return "Api:RequestsPerSecond must be 1 to 100,000.";
        if (RequestBurst is < 1 or > 100_000) yield return "Api:RequestBurst must be 1 to 100,000.";
        if (ConnectionsPerAddress is < 1 or > MaxConnections)
            yield return "Api:ConnectionsPerAddress must be 1 to 1,000.";
        if (AnonymousIdleSeconds is < 1 or > 3600) yield return "Api:AnonymousIdleSeconds must be 1 to 3,600.";
        if (RenewalSeconds is < 1 or > 3600) yield return "Api:RenewalSeconds must be 1 to 3,600.";
        foreach (var error in Webhooks.Errors()) yield return error;
    }
}
