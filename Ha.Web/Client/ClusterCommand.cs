namespace Ha.Web.Client;

/// <summary>A request to REST that makes the cluster do something.</summary>
public sealed record ClusterCommand(HttpMethod Method, string Path, object? Body)
{
    public const string AccountsPath = "api/v1/accounts";
    public const string ProviderPath = "api/v1/single-sign-on";

    /// <summary>The only API that can do it; null: each of them can.</summary>
    public string? Api { get; init; }

    /// <summary>An API that cannot do it; null: none.</summary>
    public string? ExceptApi { get; init; }

    /// <summary>The address of the browser that it comes from; null: not known.</summary>
    public string? For { get; init; }

    /// <summary>Whether resources may run on a node.</summary>
    public static ClusterCommand SetMode(
        string node, NodeMode mode, string reason, DateTimeOffset? until = null, bool force = false) =>
        new(HttpMethod.Put, $"api/v1/nodes/{Uri.EscapeDataString(node)}/mode",
            new ModeChange { Mode = mode, Reason = reason, Until = until, Force = force ? true : null });

    /// <summary>Reboots a node or powers it off, by its fence devices.</summary>
    public static ClusterCommand Fence(string node, FenceAction action, string reason) =>
        new(HttpMethod.Post, $"api/v1/nodes/{Uri.EscapeDataString(node)}/fence", new FenceRequest(action, reason));

    /// <summary>Confirms that an unreachable node is off.</summary>
    public static ClusterCommand ConfirmOff(string node, uint generation, string reason) =>
        new(HttpMethod.Post, $"api/v1/nodes/{Uri.EscapeDataString(node)}/confirm-off",
            new OffConfirmation(generation, reason));

    /// <summary>Lets a node start without the peers that it has not seen since boot.</summary>
    public static ClusterCommand StartAlone(string node, string reason) =>
        new(HttpMethod.Post, $"api/v1/nodes/{Uri.EscapeDataString(node)}/start-alone", new StartAloneRequest(reason));

    /// <summary>Downloads an encrypted backup.</summary>
    public static ClusterCommand Backup(string passphrase) =>
        new(HttpMethod.Post, "api/v1/backups", new BackupRequest { Passphrase = passphrase });

    /// <summary>Downloads a support bundle.</summary>
    public static ClusterCommand SupportBundle() => new(HttpMethod.Post, "api/v1/support-bundles", null);

    /// <summary>
    /// Moves one group. The sender's belief about its holder travels along; a wrong belief is refused.
    /// </summary>
    public static ClusterCommand Move(string group, string? from, string to, string reason, bool force = false) =>
        new(HttpMethod.Post, "api/v1/takeovers",
            new TakeoverRequest { Group = group, To = to, From = from, Reason = reason, Force = force ? true : null });

    /// <summary>Begins or ends the maintenance of the cluster.</summary>
    public static ClusterCommand SetMaintenance(bool enabled, string reason, DateTimeOffset? until = null) =>
        new(HttpMethod.Put, "api/v1/maintenance",
            new MaintenanceChange { Enabled = enabled, Reason = reason, Until = until });

    /// <summary>Forgets failures of a group, so that it is tried again.</summary>
    public static ClusterCommand CleanUp(string group, string reason) =>
        new(HttpMethod.Post, $"api/v1/groups/{Uri.EscapeDataString(group)}/cleanup",
            new CleanupRequest { Reason = reason });

    /// <summary>Changes the state or weight of an HAProxy server.</summary>
    public static ClusterCommand SetServer(string backend, string server, ServerStateChange change) =>
        new(HttpMethod.Put,
            $"api/v1/haproxy/servers/{Uri.EscapeDataString(backend)}/{Uri.EscapeDataString(server)}/state", change);

    /// <summary>Reloads HAProxy on one node.</summary>
    /// <param name="resource">Which HAProxy.</param>
    /// <param name="api">The API of that node.</param>
    public static ClusterCommand ReloadHaproxy(string resource, string api) =>
        new(HttpMethod.Post, $"api/v1/haproxy/reload?resource={Uri.EscapeDataString(resource)}", null) { Api = api };

    /// <summary>Lets a document take the place of the cluster configuration.</summary>
    /// <param name="document">The document, with the version that it was made from.</param>
    /// <param name="reason">Why.</param>
    public static ClusterCommand Configure(DocumentText document, string reason) =>
        new(HttpMethod.Put, $"api/v1/configuration?reason={Uri.EscapeDataString(reason)}", document);

    /// <summary>An earlier version of the cluster configuration comes back.</summary>
    public static ClusterCommand RollBack(string version, string reason) =>
        new(HttpMethod.Post, "api/v1/configuration/rollback",
            new RollBackRequest { Version = version, Reason = reason });

    /// <summary>Adds a receiver of alerts.</summary>
    public static ClusterCommand AddWebhook(WebhookSettings settings) =>
        new(HttpMethod.Post, "api/v1/webhooks", settings);

    /// <summary>A receiver gets other alerts.</summary>
    public static ClusterCommand ChangeWebhook(string id, WebhookSettings settings) =>
        new(HttpMethod.Put, $"api/v1/webhooks/{Uri.EscapeDataString(id)}", settings);

    /// <summary>Removes a receiver of alerts.</summary>
    public static ClusterCommand RemoveWebhook(string id) =>
        new(HttpMethod.Delete, $"api/v1/webhooks/{Uri.EscapeDataString(id)}", null);

    /// <summary>A receiver gets a test.</summary>
    public static ClusterCommand TestWebhook(string id) =>
        new(HttpMethod.Post, $"api/v1/webhooks/{Uri.EscapeDataString(id)}/test", null);

    /// <summary>A message is sent again.</summary>
    /// <param name="webhook">To which receiver.</param>
    /// <param name="delivery">Which message.</param>
    /// <param name="api">The API that has it.</param>
    public static ClusterCommand Redeliver(string webhook, long delivery, string api) => new(
        HttpMethod.Post, $"api/v1/webhooks/{Uri.EscapeDataString(webhook)}/deliveries/{delivery}/redeliver", null)
    {
        Api = api,
    };

    /// <summary>Sets the mail server of all nodes.</summary>
    public static ClusterCommand SetMailServer(MailServerSettings server) =>
        new(HttpMethod.Put, "api/v1/alert-settings/mail-server", server);

    /// <summary>Removes the mail server and its password.</summary>
    public static ClusterCommand RemoveMailServer() =>
        new(HttpMethod.Delete, "api/v1/alert-settings/mail-server", null);

    /// <summary>Sets the URL that alerts link to.</summary>
    public static ClusterCommand SetDashboardUrl(string url) =>
        new(HttpMethod.Put, "api/v1/alert-settings/dashboard-url", new UrlSetting { Url = url });

    /// <summary>Lets alerts link to the node that sends them.</summary>
    public static ClusterCommand RemoveDashboardUrl() =>
        new(HttpMethod.Delete, "api/v1/alert-settings/dashboard-url", null);

    /// <summary>Sets the URL of the dead man's switch.</summary>
    public static ClusterCommand SetDeadMansSwitch(string url) =>
        new(HttpMethod.Put, "api/v1/alert-settings/dead-mans-switch", new UrlSetting { Url = url });

    /// <summary>Stops the calls of the dead man's switch.</summary>
    public static ClusterCommand RemoveDeadMansSwitch() =>
        new(HttpMethod.Delete, "api/v1/alert-settings/dead-mans-switch", null);

    /// <summary>Calls the URL of the dead man's switch once.</summary>
    public static ClusterCommand TestDeadMansSwitch() =>
        new(HttpMethod.Post, "api/v1/alert-settings/dead-mans-switch/test", null);

    /// <summary>Adds a user.</summary>
    public static ClusterCommand AddPerson(PersonSettings person) => new(HttpMethod.Post, "api/v1/people", person);

    /// <summary>Changes a user's permissions.</summary>
    public static ClusterCommand ChangePerson(string id, PersonSettings person) =>
        new(HttpMethod.Put, $"api/v1/people/{Uri.EscapeDataString(id)}", person);

    /// <summary>Rotates a user's token.</summary>
    public static ClusterCommand RenewToken(string id) =>
        new(HttpMethod.Post, $"api/v1/people/{Uri.EscapeDataString(id)}/token", null);

    /// <summary>Removes a user.</summary>
    public static ClusterCommand RemovePerson(string id) =>
        new(HttpMethod.Delete, $"api/v1/people/{Uri.EscapeDataString(id)}", null);

    public static ClusterCommand AddAccount(NewAccount user) => new(HttpMethod.Post, AccountsPath, user);

    public static ClusterCommand ChangeAccount(string id, AccountSettings settings) =>
        new(HttpMethod.Put, $"{AccountsPath}/{Uri.EscapeDataString(id)}", settings);

    public static ClusterCommand ResetPassword(string id, string password) =>
        new(HttpMethod.Put, $"{AccountsPath}/{Uri.EscapeDataString(id)}/password", new PasswordReset(password));

    public static ClusterCommand RemoveTotp(string id) =>
        new(HttpMethod.Delete, $"{AccountsPath}/{Uri.EscapeDataString(id)}/totp", null);

    public static ClusterCommand RemoveAccount(string id) =>
        new(HttpMethod.Delete, $"{AccountsPath}/{Uri.EscapeDataString(id)}", null);

    public static ClusterCommand SetProvider(SingleSignOnSettings settings) =>
        new(HttpMethod.Put, ProviderPath, settings);

    public static ClusterCommand TestProvider() => new(HttpMethod.Post, $"{ProviderPath}/test", null);

    public static ClusterCommand RemoveProvider() => new(HttpMethod.Delete, ProviderPath, null);

    /// <summary>A node takes everything over.</summary>
    public static ClusterCommand TakeOver(string node, string reason) =>
        new(HttpMethod.Post, "api/v1/takeovers",
            new TakeoverRequest { To = node, Kind = GroupSet.All, Reason = reason });
}

/// <summary>A configuration as the user entered it.</summary>
/// <param name="Text">UTF-8.</param>
/// <param name="Version">The version that it was made from; null where that does not matter.</param>
public sealed record DocumentText(ReadOnlyMemory<byte> Text, string? Version);
