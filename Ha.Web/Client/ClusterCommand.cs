namespace Ha.Web.Client;

/// <summary>A REST request that operates on the cluster.</summary>
public sealed record ClusterCommand(HttpMethod Method, string Path, object? Body)
{
    public const string AccountsPath = "api/v1/accounts";
    public const string ProviderPath = "api/v1/single-sign-on";

    /// <summary>The only API that can run the command; null for any.</summary>
    public string? Api { get; init; }

    /// <summary>An API that cannot run the command.</summary>
    public string? ExceptApi { get; init; }

    /// <summary>Whether the API waits for an outside system, which can take longer than a usual request.</summary>
    public bool IsSlow { get; init; }

    /// <summary>The browser's address, if known.</summary>
    public string? For { get; init; }

    public static ClusterCommand SetMode(
        string node, NodeMode mode, string reason, DateTimeOffset? until = null, bool force = false) =>
        new(HttpMethod.Put, $"api/v1/nodes/{Uri.EscapeDataString(node)}/mode",
            new ModeChange { Mode = mode, Reason = reason, Until = until, Force = force ? true : null });

    public static ClusterCommand Fence(string node, FenceAction action, string reason) =>
        new(HttpMethod.Post, $"api/v1/nodes/{Uri.EscapeDataString(node)}/fence", new FenceRequest(action, reason));

    public static ClusterCommand ConfirmOff(string node, uint generation, string reason) =>
        new(HttpMethod.Post, $"api/v1/nodes/{Uri.EscapeDataString(node)}/confirm-off",
            new OffConfirmation(generation, reason));

    public static ClusterCommand StartAlone(string node, string reason) =>
        new(HttpMethod.Post, $"api/v1/nodes/{Uri.EscapeDataString(node)}/start-alone", new StartAloneRequest(reason));

    public static ClusterCommand Backup(string passphrase) =>
        new(HttpMethod.Post, "api/v1/backups", new BackupRequest { Passphrase = passphrase });

    public static ClusterCommand SupportBundle() => new(HttpMethod.Post, "api/v1/support-bundles", null);

    /// <summary>The cluster rejects the move if <c>from</c> is not the group's current owner.</summary>
    public static ClusterCommand Move(string group, string? from, string to, string reason, bool force = false) =>
        new(HttpMethod.Post, "api/v1/takeovers",
            new TakeoverRequest { Group = group, To = to, From = from, Reason = reason, Force = force ? true : null });

    public static ClusterCommand SetMaintenance(bool enabled, string reason, DateTimeOffset? until = null) =>
        new(HttpMethod.Put, "api/v1/maintenance",
            new MaintenanceChange { Enabled = enabled, Reason = reason, Until = until });

    /// <summary>Clears the failures of a group, so that it is retried.</summary>
    public static ClusterCommand CleanUp(string group, string reason) =>
        new(HttpMethod.Post, $"api/v1/groups/{Uri.EscapeDataString(group)}/cleanup",
            new CleanupRequest { Reason = reason });

    public static ClusterCommand SetServer(string backend, string server, ServerStateChange change) =>
        new(HttpMethod.Put,
            $"api/v1/haproxy/servers/{Uri.EscapeDataString(backend)}/{Uri.EscapeDataString(server)}/state", change);

    /// <param name="api">The API of the node to reload.</param>
    public static ClusterCommand ReloadHaproxy(string resource, string api) =>
        new(HttpMethod.Post, $"api/v1/haproxy/reload?resource={Uri.EscapeDataString(resource)}", null) { Api = api };

    public static ClusterCommand Configure(DocumentText document, string reason) =>
        new(HttpMethod.Put, $"api/v1/configuration?reason={Uri.EscapeDataString(reason)}", document);

    public static ClusterCommand RollBack(string version, string reason, bool force = false) =>
        new(HttpMethod.Post, "api/v1/configuration/rollback",
            new RollBackRequest { Version = version, Reason = reason, Force = force ? true : null });

    public static ClusterCommand Resolve(string name, string node, string reason) =>
        new(HttpMethod.Post, "api/v1/configuration/conflicts/resolve",
            new ResolveRequest { Name = name, Node = node, Reason = reason });

    public static ClusterCommand AddWebhook(WebhookSettings settings) =>
        new(HttpMethod.Post, "api/v1/webhooks", settings);

    public static ClusterCommand ChangeWebhook(string id, WebhookSettings settings) =>
        new(HttpMethod.Put, $"api/v1/webhooks/{Uri.EscapeDataString(id)}", settings);

    public static ClusterCommand RemoveWebhook(string id) =>
        new(HttpMethod.Delete, $"api/v1/webhooks/{Uri.EscapeDataString(id)}", null);

    public static ClusterCommand TestWebhook(string id) =>
        new(HttpMethod.Post, $"api/v1/webhooks/{Uri.EscapeDataString(id)}/test", null) { IsSlow = true };

    /// <param name="api">The API that stores the delivery.</param>
    public static ClusterCommand Redeliver(string webhook, long delivery, string api) => new(
        HttpMethod.Post, $"api/v1/webhooks/{Uri.EscapeDataString(webhook)}/deliveries/{delivery}/redeliver", null)
    {
        Api = api,
    };

    public static ClusterCommand SetMailServer(MailServerSettings server) =>
        new(HttpMethod.Put, "api/v1/alert-settings/mail-server", server);

    public static ClusterCommand RemoveMailServer() =>
        new(HttpMethod.Delete, "api/v1/alert-settings/mail-server", null);

    public static ClusterCommand SetDashboardUrl(string url) =>
        new(HttpMethod.Put, "api/v1/alert-settings/dashboard-url", new UrlSetting { Url = url });

    /// <summary>Lets alerts link to the node that sends them.</summary>
    public static ClusterCommand RemoveDashboardUrl() =>
        new(HttpMethod.Delete, "api/v1/alert-settings/dashboard-url", null);

    public static ClusterCommand SetDeadMansSwitch(string url) =>
        new(HttpMethod.Put, "api/v1/alert-settings/dead-mans-switch", new UrlSetting { Url = url });

    public static ClusterCommand RemoveDeadMansSwitch() =>
        new(HttpMethod.Delete, "api/v1/alert-settings/dead-mans-switch", null);

    public static ClusterCommand TestDeadMansSwitch() =>
        new(HttpMethod.Post, "api/v1/alert-settings/dead-mans-switch/test", null) { IsSlow = true };

    public static ClusterCommand AddUser(PersonSettings user) => new(HttpMethod.Post, "api/v1/users", user);

    public static ClusterCommand ChangeUser(string id, PersonSettings user) =>
        new(HttpMethod.Put, $"api/v1/users/{Uri.EscapeDataString(id)}", user);

    /// <summary>Rotates a user's token.</summary>
    public static ClusterCommand RenewToken(string id) =>
        new(HttpMethod.Post, $"api/v1/users/{Uri.EscapeDataString(id)}/token", null);

    public static ClusterCommand RemoveUser(string id) =>
        new(HttpMethod.Delete, $"api/v1/users/{Uri.EscapeDataString(id)}", null);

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

    public static ClusterCommand TakeOver(string node, string reason) =>
        new(HttpMethod.Post, "api/v1/takeovers",
            new TakeoverRequest { To = node, Kind = GroupSet.All, Reason = reason });
}

/// <summary>A configuration as the user entered it.</summary>
/// <param name="Text">UTF-8.</param>
/// <param name="Version">The version that it was made from; null where that does not matter.</param>
public sealed record DocumentText(ReadOnlyMemory<byte> Text, string? Version);
