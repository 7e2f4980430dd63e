namespace Ha.Api.Rest.Problems;

/// <summary>One kind of problem. Codes are stable because API clients depend on them.</summary>
/// <param name="Code">Last part of the type URI.</param>
/// <param name="Help">What it means and what to do: the text behind the type URI.</param>
/// <param name="Retryable">Whether the same request may succeed later without any change.</param>
internal sealed record ProblemType(string Code, int Status, string Title, string Help, bool Retryable = false)
{
    public const string Root = "/problems/";

    public string Uri => Root + Code;

    public static readonly ProblemType MalformedRequest = new("malformed-request", 400, "Malformed request",
        "The body is not valid JSON, a field is unknown or missing, or a value is invalid. 'errors' lists each " +
        "invalid part: a JSON pointer into the body, ?name for a query parameter, or a header name. Correct the " +
        "request and retry.");

    public static readonly ProblemType Unauthorized = new("unauthorized", 401, "Authentication required",
        "Send the header 'Authorization: Bearer TOKEN' with a session token or an API token. 'ha-agent setup' stores " +
        "the API token in /etc/ha-appliance/api-token; without setup, it is in STATE-DIR/api/first-token. 'ha-api " +
        "token --new' replaces it on all nodes, and updates the former file only on the node where it runs.");

    public static readonly ProblemType SessionEnded = new("session-ended", 401, "Session ended",
        "The session has expired or was signed out, the password was changed, or the user has lost access. Sign in " +
        "again.");

    public static readonly ProblemType SignInFailed = new("sign-in-failed", 403, "Credentials rejected",
        "The password, the authenticator code or the provider's response was not accepted. Root can reset a " +
        "password with 'ha-agent user set NAME --reset-password' on any node.");

    public static readonly ProblemType ProviderUnavailable = new("provider-unavailable", 503,
        "Single sign-on provider unavailable",
        "This node cannot use the OpenID Connect provider. POST /api/v1/single-sign-on/test and the ha-api log " +
        "state the cause. Passwords and API tokens keep working.", Retryable: true);

    public static readonly ProblemType Forbidden = new("forbidden", 403, "Permission denied",
        "The token is valid but lacks the required permission. Fencing a node or confirming that it is off requires " +
        "the permission 'fence'. To create a token that has it, run 'ha-agent token replace --fencing' on any node.");

    public static readonly ProblemType NotAdmitted = new("network-not-admitted", 403, "Network not admitted",
        "The API admits private networks, the nodes' own, and those that root has named. Run 'ha-agent network add " +
        "NETWORK' on any node.");

    public static readonly ProblemType NotFound = new("not-found", 404, "Not found",
        "Check the path. Percent-encode slashes in ids: 192.168.1.100%2F24%2Feth0:0. /swagger lists all endpoints.");

    public static readonly ProblemType UnknownNode = new("unknown-node", 404, "Unknown node",
        "The node is not in ha.cf. GET /api/v1/nodes lists the nodes.");

    public static readonly ProblemType UnknownGroup = new("unknown-group", 404, "Unknown group",
        "GET /api/v1/groups lists the groups. The id of a group from haresources is the first resource on its line.");

    public static readonly ProblemType UnknownResource = new("unknown-resource", 404, "Unknown resource",
        "The resource is not in the cluster configuration. GET /api/v1/groups lists the resources.");

    public static readonly ProblemType UnknownServer = new("unknown-server", 404, "Unknown HAProxy server",
        "GET /api/v1/haproxy/backends lists the servers of the HAProxy on this node. If HAProxy is not running here, " +
        "send the request to a node where it runs.");

    public static readonly ProblemType MethodNotAllowed =
        new("method-not-allowed", 405, "Method not allowed",
            "The response header 'Allow' lists the methods that this path supports.");

    public static readonly ProblemType NodeNotOnline =
        new("node-not-online", 409, "Node is not online",
            "The node is unreachable, has left the cluster or is still joining. Wait until it is online, or choose " +
            "another node.",
            Retryable: true);

    public static readonly ProblemType NodeInStandby = new("node-in-standby", 409, "Node is in standby",
        "Bring the node online first: PUT /api/v1/nodes/{name}/mode with {\"mode\":\"active\"}.");

    public static readonly ProblemType NoOtherNode = new("no-other-node", 409, "No other node can run the resources",
        "The command would leave the service without a node. Bring another node online first.");

    public static readonly ProblemType WrongBelief =
        new("wrong-belief", 409, "Group is not on the expected node",
            "The group is not running on the node given in 'from'. Check its current location before you retry.");

    public static readonly ProblemType NotReady = new("not-ready", 409, "Node is not ready",
        "The node has not joined the cluster yet, or is leaving it. Retry shortly, or use another node.",
        Retryable: true);

    public static readonly ProblemType Blocked = new("group-blocked", 409, "Group is blocked by a failed stop",
        "Verify that all of the group's resources have stopped, then POST /api/v1/groups/{id}/cleanup.");

    public static readonly ProblemType WrongResourceType = new("wrong-resource-type", 409,
        "Wrong resource type", "Server states can be set only for a resource of type builtin:haproxy.");

    public static readonly ProblemType TooManyIntents = new("too-many-intents", 409,
        "Too many server overrides",
        "Too many HAProxy servers have a state or weight override. Set some to ready, or move permanent changes into " +
        "haproxy.cfg.");

    public static readonly ProblemType ConfigurationDrift = new("config-drift", 409,
        "Service configuration differs on the target node",
        "'detail' names the nodes. Copy the correct configuration to both and retry, or send \"force\": true.");

    public static readonly ProblemType CannotBeFenced = new("cannot-be-fenced", 409,
        "Node cannot be fenced from this node",
        "'detail' states the cause: no fence device covers the node, it is the node that received the request, or it " +
        "is already off.");

    public static readonly ProblemType ServiceWouldStop = new("service-would-stop", 409,
        "A service would stop",
        "'detail' names the service and the remedy. A configuration replaces the whole configuration, so GET " +
        "/api/v1/configuration, edit it and send it back. To stop its omitted groups, retry with ?force=true (for a " +
        "rollback: \"force\": true).");

    public static readonly ProblemType ConfirmationNeeded = new("confirmation-needed", 409,
        "The change needs confirmation",
        "'risks' names who would gain access to what. To accept them, retry with ?confirm=true. Add 'baseVersion' " +
        "from this response, so that the confirmation does not count after another change.");

    public static readonly ProblemType UnknownVersion = new("unknown-version", 404,
        "Unknown configuration version",
        "GET /api/v1/configuration/history lists the retained versions.");

    public static readonly ProblemType VersionConflict = new("version-conflict", 412,
        "Configuration version conflict",
        "The configuration has changed since you read it. GET /api/v1/configuration, review the differences and " +
        "reapply your change.");

    public static readonly ProblemType VersionNeeded = new("version-needed", 428,
        "If-Match header required",
        "Send the ETag of GET /api/v1/configuration in the If-Match header. This prevents overwriting a concurrent " +
        "change.");

    public static readonly ProblemType InvalidConfiguration = new("invalid-configuration", 422,
        "Invalid cluster configuration",
        "Nothing was changed. 'errors' lists each error with its JSON pointer.");

    public static readonly ProblemType Conflict = new("conflict", 409, "Request conflicts with the current state",
        "'detail' states the conflict. Check the current state before you retry.");

    public static readonly ProblemType CursorExpired = new("cursor-expired", 410, "Cursor expired",
        "The event history was rebuilt after the cursor was issued. Repeat the query without a cursor.");

    public static readonly ProblemType TooLarge = new("too-large", 413, "Request body too large",
        "The limit is 5 MiB for an appliance document, 4 MiB for a cluster configuration or a managed file, 512 KiB " +
        "for a service or a certificate, and otherwise 64 KiB. A file set holds up to 32 MiB in 4096 files.");

    public static readonly ProblemType UnsupportedMediaType =
        new("unsupported-media-type", 415, "Request body must be JSON",
            "Send the header 'Content-Type: application/json'.");

    public static readonly ProblemType KeyReused =
        new("idempotency-key-reused", 422, "Idempotency key already used",
            "The key was used for a different request or body. Use a new key for each new request.");

    public static readonly ProblemType Busy = new("busy", 429, "Too many operations in progress",
        "Wait for an operation to finish. Retry after the time in the Retry-After header.", Retryable: true);

    public static readonly ProblemType TooManyRequests = new("too-many-requests", 429, "Too many requests",
        "Retry after the time in the Retry-After header.", Retryable: true);

    public static readonly ProblemType InternalError =
        new("internal-error", 500, "Internal error",
            "ha-api failed unexpectedly. Search its log for the 'traceId' of this response.");

    public static readonly ProblemType NotReloaded =
        new("not-reloaded", 409, "HAProxy was not reloaded",
            "HAProxy keeps running with its previous configuration. Fix the cause stated in 'detail' and retry.");

    public static readonly ProblemType BackupFailed = new("backup-failed", 409, "No archive was created",
        "'detail' states the cause, for example a full disk or another archive in progress. Fix it and retry, or " +
        "use another node.");

    public static readonly ProblemType InvalidChange = new("invalid-change", 422,
        "Invalid change",
        "Nothing was changed. 'detail' states the cause, and 'errors' lists invalid fields by their JSON pointers.");

    public static readonly ProblemType PreconditionFailed = new("precondition-failed", 412, "Concurrent change",
        "The file or service has changed since you read it. Read it again and reapply your change.");

    public static readonly ProblemType ChangeUnavailable = new("change-unavailable", 503, "Temporarily unavailable",
        "'detail' states why the cluster cannot process the request at the moment. Retry after the time in the " +
        "Retry-After header, or use another node.", Retryable: true);

    public static readonly ProblemType RolloutRejected = new("rollout-rejected", 422, "Change was rejected",
        "No node was changed. 'rollout.errors' lists each error with its node, file and line.");

    public static readonly ProblemType RolledBack = new("rolled-back", 409, "Change was rolled back",
        "A node could not apply the change, so the nodes restored the previous version. 'rollout.errors' lists " +
        "each error with its node, file and line.");

    public static readonly ProblemType AgentRefused =
        new("agent-refused", 502, "Agent rejected the request",
            "The versions of ha-api and ha-agent are incompatible. Install the same version of both.");

    public static readonly ProblemType AgentNotRunning =
        new("agent-not-running", 503, "Agent is not running",
            "The request was not executed. Start ha-agent on this node, or use another node.", Retryable: true);

    public static readonly ProblemType NoState = new("no-state", 503, "Cluster state is not available yet",
        "The local agent has not responded since ha-api started. Start ha-agent, or use another node.",
        Retryable: true);

    public static readonly ProblemType StorageUnavailable =
        new("storage-unavailable", 503, "Database unavailable",
            "The disk is full or the database file is damaged. ha-api recreates the file if it can. See the ha-api " +
            "log for details.",
        Retryable: true);

    public static readonly ProblemType NotInRole = new("not-in-role", 503, "Node does not have this role",
        "This response is for load balancers. It reports the node's role, not its health.", Retryable: true);

    public static readonly ProblemType AgentNoAnswer = new("agent-no-answer", 504, "Agent timed out",
        "The command may or may not have run. Check the cluster state, or retry with the same Idempotency-Key: the " +
        "command then runs at most once.", Retryable: true);

    public static readonly ProblemType OtherError = new("http-error", 400, "Request failed",
        "See the HTTP status for the cause.");

    public static readonly ImmutableArray<ProblemType> All =
    [
        MalformedRequest, Unauthorized, Forbidden, NotFound, UnknownNode, UnknownGroup, MethodNotAllowed, NodeNotOnline,
        NodeInStandby, NoOtherNode, WrongBelief, NotReady, Blocked, UnknownVersion, VersionConflict,
        VersionNeeded, InvalidConfiguration, UnknownResource, UnknownServer, WrongResourceType, TooManyIntents,
        ConfigurationDrift, CannotBeFenced, ServiceWouldStop, ConfirmationNeeded, Conflict,
        CursorExpired, TooLarge,
        UnsupportedMediaType, KeyReused, Busy, TooManyRequests, InternalError, NotReloaded, AgentRefused,
        AgentNotRunning, NoState, StorageUnavailable, NotInRole, AgentNoAnswer, BackupFailed, OtherError,
        InvalidChange, PreconditionFailed, ChangeUnavailable, RolloutRejected, RolledBack,
        SessionEnded, SignInFailed, ProviderUnavailable, NotAdmitted,
    ];
}
