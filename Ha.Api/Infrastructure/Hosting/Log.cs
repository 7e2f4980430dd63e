namespace Ha.Api.Infrastructure.Hosting;

/// <summary>Everything this program logs. Event ids are append-only: operators alert on them.</summary>
internal static partial class Log
{
    [LoggerMessage(1, LogLevel.Information, "Connected to the agent on {Path}.")]
    public static partial void AgentConnected(this ILogger log, string path);

    [LoggerMessage(2, LogLevel.Warning,
        "The agent does not respond on {Path}: {Reason}. Until it reconnects, the state shown is stale and commands " +
        "are rejected.")]
    public static partial void AgentLost(this ILogger log, string path, string reason);

    [LoggerMessage(10, LogLevel.Warning, "Cannot read the journal into {Sink}; retrying: {Reason}")]
    public static partial void JournalHeldUp(this ILogger log, string sink, string reason);

    [LoggerMessage(11, LogLevel.Information, "Resumed reading the journal into {Sink}.")]
    public static partial void JournalGoesOn(this ILogger log, string sink);

    [LoggerMessage(12, LogLevel.Warning,
        "The agent's journal was replaced: {Sink} expected a different event at position {Position}. Reading the " +
        "journal from the beginning.")]
    public static partial void JournalRestarted(this ILogger log, string sink, long position);

    [LoggerMessage(13, LogLevel.Warning,
        "The agent's journal no longer contains the events after position {Position}; {Sink} continues with the " +
        "oldest remaining event.")]
    public static partial void JournalRotated(this ILogger log, string sink, long position);

    [LoggerMessage(20, LogLevel.Information, "Created database {Path}.")]
    public static partial void DatabaseCreated(this ILogger log, string path);

    [LoggerMessage(21, LogLevel.Warning, "Database {Path} was deleted or replaced while in use. Recreating it.")]
    public static partial void DatabaseGone(this ILogger log, string path);

    [LoggerMessage(22, LogLevel.Error,
        "Database {Path} is damaged ({Reason}). Moved it to {Aside}; recreating it.")]
    public static partial void DatabaseDamaged(this ILogger log, string path, string reason, string aside);

    [LoggerMessage(23, LogLevel.Warning, "Cannot store operations in the database; keeping them in memory: {Reason}")]
    public static partial void OperationsNotKept(this ILogger log, string reason);

    [LoggerMessage(24, LogLevel.Warning,
        "Cannot store an idempotency key ({Reason}). A repeated request still runs only once, but a changed body is " +
        "not detected.")]
    public static partial void IdempotencyNotKept(this ILogger log, string reason);

    [LoggerMessage(25, LogLevel.Error,
        "The incident archive {Path} cannot be read or written ({Reason}). Incidents are kept in memory, and ha-api " +
        "retries every minute. Check the free space and the permissions.")]
    public static partial void IncidentsNotStored(this ILogger log, string path, string reason);

    [LoggerMessage(30, LogLevel.Information, "TLS certificate {Path}, SHA-256 fingerprint {Fingerprint}.")]
    public static partial void CertificateLoaded(this ILogger log, string path, string fingerprint);

    [LoggerMessage(29, LogLevel.Warning, "Cannot write {Path}, with which clients verify this API: {Reason}")]
    public static partial void CertificateNotExported(this ILogger log, string path, string reason);

    [LoggerMessage(31, LogLevel.Warning,
        "Listening without TLS on {Address}. Tokens are sent in clear text; use an https URL.")]
    public static partial void ListeningWithoutTls(this ILogger log, string address);

    [LoggerMessage(32, LogLevel.Warning, "Rejected a request from {Address}: no valid token ({Path}).")]
    public static partial void TokenRefused(this ILogger log, string address, string path);

    [LoggerMessage(28, LogLevel.Warning, "Created an API token, because none is configured. It is in {Path}.")]
    public static partial void TokenCreated(this ILogger log, string path);

    [LoggerMessage(33, LogLevel.Information, "The API token was replaced; the old one is no longer accepted.")]
    public static partial void TokenReplaced(this ILogger log);

    [LoggerMessage(34, LogLevel.Error, "Cannot reload the API token; the previous token remains valid: {Reason}")]
    public static partial void TokenUnreadable(this ILogger log, string reason);

    [LoggerMessage(35, LogLevel.Warning, "TLS certificate {Path} is unusable ({Reason}). Created a new certificate.")]
    public static partial void CertificateRenewed(this ILogger log, string path, string reason);

    [LoggerMessage(36, LogLevel.Warning,
        "Connection limit reached: rejecting connections from {Address}, which has {Own} of the {All} open " +
        "connections. Logged at most once a minute.")]
    public static partial void ConnectionsRefused(this ILogger log, string address, int own, int all);

    [LoggerMessage(37, LogLevel.Error,
        "Cannot read the users in {Path} ({Reason}). Their tokens are rejected until another node supplies them.")]
    public static partial void PeopleUnreadable(this ILogger log, string path, string reason);

    [LoggerMessage(38, LogLevel.Error,
        "Cannot replicate users to the other nodes; retrying: {Reason}")]
    public static partial void PeopleHeldUp(this ILogger log, string reason);

    [LoggerMessage(39, LogLevel.Error, "Cannot write the audit log entry for {Actor} ({What}): {Reason}")]
    public static partial void AuditNotKept(this ILogger log, string actor, string what, string reason);

    [LoggerMessage(47, LogLevel.Error,
        "Cannot replicate the audit log; retrying. Check the disk of the state directory: {Reason}")]
    public static partial void AuditNotReplicated(this ILogger log, string reason);

    [LoggerMessage(40, LogLevel.Error, "Request {Method} {Path} failed with an unexpected error.")]
    public static partial void RequestFailed(this ILogger log, Exception error, string method, string path);

    [LoggerMessage(41, LogLevel.Information, "{Actor} requested {Command}: {Outcome}")]
    public static partial void CommandAnswered(this ILogger log, string actor, string command, string outcome);

    [LoggerMessage(42, LogLevel.Error,
        "The sign-outs in {Path} cannot be read or written ({Reason}). After a restart the other nodes supply them.")]
    public static partial void SignOutsNotStored(this ILogger log, string path, string reason);

    [LoggerMessage(43, LogLevel.Error,
        "The token hashes in {Path} cannot be read or written ({Reason}). After a restart this node accepts the " +
        "token in its own file until another node supplies them.")]
    public static partial void TokensNotStored(this ILogger log, string path, string reason);

    [LoggerMessage(44, LogLevel.Warning,
        "This node's token of scope '{Scope}' is rejected because it has been replaced.")]
    public static partial void TokenStale(this ILogger log, string scope);

    [LoggerMessage(45, LogLevel.Error,
        "Cannot read or write {Path}: {Reason} After a restart the other nodes supply its content. Check the disk.")]
    public static partial void ReplicaNotStored(this ILogger log, string path, string reason);

    [LoggerMessage(46, LogLevel.Warning, "Single sign-on with {Issuer} is unavailable. {Reason}")]
    public static partial void ProviderUnavailable(this ILogger log, string issuer, string reason);

    [LoggerMessage(48, LogLevel.Error,
        "Cannot apply a change from the command line: {Reason} Delete {Name}-*.json in {Path} and repeat it.")]
    public static partial void CommandUnreadable(this ILogger log, string reason, string name, string path);

    [LoggerMessage(50, LogLevel.Warning, "Webhook {Id}: delivery of {Message} failed, attempt {Attempt}: {Reason}")]
    public static partial void WebhookFailed(this ILogger log, string id, string message, int attempt, string reason);

    [LoggerMessage(51, LogLevel.Error,
        "Webhook {Id}: {Message} is a dead letter ({Reason}). It is not retried, but you can redeliver it.")]
    public static partial void WebhookDead(this ILogger log, string id, string message, string reason);

    [LoggerMessage(52, LogLevel.Warning, "Webhook {Id} was disabled: {Reason}")]
    public static partial void WebhookGone(this ILogger log, string id, string reason);

    [LoggerMessage(58, LogLevel.Warning,
        "Cannot read or write {Path}: {Reason} Alerts are still sent, but a restart may repeat some. Check the disk.")]
    public static partial void LedgerNotStored(this ILogger log, string path, string reason);

    [LoggerMessage(59, LogLevel.Warning,
        "Cannot record deliveries: {Reason} Incident alerts are still sent, but not listed. Check the disk.")]
    public static partial void DeliveriesNotStored(this ILogger log, string reason);

    [LoggerMessage(53, LogLevel.Error, "Cannot send webhooks; retrying: {Reason}")]
    public static partial void WebhooksHeldUp(this ILogger log, string reason);

    [LoggerMessage(150, LogLevel.Warning, "Cannot serve 'ha-agent export' or 'ha-agent apply' on {Path}.")]
    public static partial void CommandSocketFailed(this ILogger log, Exception error, string path);

    [LoggerMessage(60, LogLevel.Error,
        "Failed to send a live update to SignalR client {Connection}. Closed its connection; the client can " +
        "reconnect.")]
    public static partial void LiveClientBroken(this ILogger log, Exception error, string connection);
}
