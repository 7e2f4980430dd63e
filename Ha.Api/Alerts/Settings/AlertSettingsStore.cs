using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;
using static Ha.Api.Alerts.Settings.SettingRecord;

namespace Ha.Api.Alerts.Settings;

/// <summary>Stores and replicates the cluster-wide alert settings. For each setting the later change wins.</summary>
internal sealed class AlertSettingsStore : RecordReplicator<SettingRecord>
{
    private readonly Lock gate = new();
    private readonly string path;
    private readonly ILogger<AlertSettingsStore> log;
    private volatile ImmutableDictionary<string, SettingRecord> records =
        new[] { MailServerId, MailLoginId, DashboardUrlId, DeadMansSwitchId }
            .ToImmutableDictionary(static id => id, static id => new SettingRecord(id));

    public AlertSettingsStore(
        ApiOptions options, AgentClient agent, TimeProvider clock, ILogger<AlertSettingsStore> log)
        : base(agent, PeerTopics.AlertSettings, clock)
    {
        (path, this.log) = (options.OwnFile("alert-settings.json"), log);
        try
        {
            if (!File.Exists(path)) return;
            records = JsonSerializer.Deserialize(File.ReadAllBytes(path), ApiJson.Shared.ReplicaSettingRecord)
                is { Records.IsDefault: false } stored
                ? With(stored.Records) : throw new JsonException("The file contains no list of settings.");
        }
        catch (Exception error) when (error is JsonException || SqliteFault.IsStorageFault(error))
        {
            log.AlertSettingsUnreadable(path, error.Message);
        }
    }

    /// <summary>Raised after this node or another one has changed the mail server.</summary>
    public event EventHandler? MailServerChanged;

    /// <summary>The mail server with its login; null if the options of each node apply.</summary>
    public MailServerSettings? MailServer => MailServerOf(records);

    public string? DashboardUrl => records[DashboardUrlId].Url;

    /// <summary>The URL of the dead man's switch, with the stamp that identifies it.</summary>
    public SettingRecord DeadMansSwitch => records[DeadMansSwitchId];

    /// <summary>Sets or removes the mail server. A user without a password keeps the stored login.</summary>
    /// <exception cref="IOException">The file cannot be written; nothing has changed.</exception>
    public void SetMailServer(MailServerSettings? server)
    {
        var address = new SettingRecord(MailServerId)
        {
            Server = server is null ? null : server with { User = null, Password = null },
        };
        Set(server switch
        {
            { User: { } user, Password: { } password } =>
                [address, new(MailLoginId) { Login = new(server.Host, server.Port, user, password) }],
            { User: not null } => [address],
            _ => [address, new(MailLoginId)],
        });
    }

    public void SetDashboardUrl(string? url) => Set([new(DashboardUrlId) { Url = url }]);

    public void SetDeadMansSwitch(string? url) => Set([new(DeadMansSwitchId) { Url = url }]);

    protected override Replica<SettingRecord> Read() => ReplicaOf(records);

    protected override bool Merge(Replica<SettingRecord> theirs)
    {
        lock (gate)
        {
            var next = With(theirs.Records);
            if (next == records) return false;
            try
            {
                Write(next);
            }
            catch (Exception error) when (SqliteFault.IsStorageFault(error))
            {
                HeldUp(error.Message); // a removal must apply even if the disk is full
            }

            Apply(next);
            return true;
        }
    }

    protected override void HeldUp(string reason) => log.AlertSettingsNotStored(path, reason);

    private static MailServerSettings? MailServerOf(ImmutableDictionary<string, SettingRecord> records) =>
        (records[MailServerId].Server, records[MailLoginId].Login) switch
        {
            ({ } server, { } login) when login.IsFor(server) =>
                server with { User = login.User, Password = login.Password },
            var (server, _) => server,
        };

    private static Replica<SettingRecord> ReplicaOf(ImmutableDictionary<string, SettingRecord> records) =>
        new([.. records.Values], []);

    // Equal stamps are decided by the content, so that all nodes choose the same record.
    private static bool Wins(SettingRecord record, SettingRecord other) => record.ChangedAt != other.ChangedAt
        ? record.ChangedAt > other.ChangedAt
        : string.CompareOrdinal(JsonSerializer.Serialize(record, ApiJson.Shared.SettingRecord),
            JsonSerializer.Serialize(other, ApiJson.Shared.SettingRecord)) > 0;

    private void Set(SettingRecord[] changes)
    {
        lock (gate)
        {
            var now = Clock.GetUtcNow().ToMicroseconds();
            var next = With(changes.Select(change =>
                change with { ChangedAt = ChangeStamp.After(records[change.Id].ChangedAt, now) }));
            Write(next);
            Apply(next);
        }

        Announce();
    }

    // Returns the current instance if no record wins.
    private ImmutableDictionary<string, SettingRecord> With(IEnumerable<SettingRecord> others) =>
        others.Aggregate(records, static (next, other) =>
            other?.Id is { } id && next.TryGetValue(id, out var own) && Wins(other, own)
                ? next.SetItem(id, other) : next);

    private void Write(ImmutableDictionary<string, SettingRecord> next) => OwnerOnly.WriteFile(
        path, JsonSerializer.SerializeToUtf8Bytes(ReplicaOf(next), ApiJson.Shared.ReplicaSettingRecord));

    private void Apply(ImmutableDictionary<string, SettingRecord> next)
    {
        var before = MailServer;
        records = next;
        if (MailServer != before) MailServerChanged?.Invoke(this, EventArgs.Empty);
    }
}
