using System.Text.Json.Serialization.Metadata;
using Ha.Api.Access.Audit;
using Ha.Api.Monitoring.Statistics;
using Ha.Tests;

namespace Ha.Api.Tests;

public sealed class ReleasedPayloadTests() : ReleasedPayloads(TopicOwner.Api)
{
    protected override IReadOnlyDictionary<PeerTopic, JsonTypeInfo> Types { get; } =
        new Dictionary<PeerTopic, JsonTypeInfo>
        {
            [PeerTopics.HaproxyFiles] = ApiJson.Shared.FilesMessage,
            [PeerTopics.RequestSearch] = ApiJson.Readable.RequestLogMessage,
            [PeerTopics.UserRecords] = ApiJson.Shared.SyncMessageUserRecord,
            [PeerTopics.ClusterTokens] = ApiJson.Shared.SyncMessageTokenRecord,
            [PeerTopics.TokenRenewal] = ApiJson.Shared.TokenRecord,
            [PeerTopics.TokenRenewed] = ApiJson.Shared.TokenRecord,
            [PeerTopics.Accounts] = ApiJson.Shared.SyncMessageAccountRecord,
            [PeerTopics.AccountChange] = ApiJson.Shared.AccountChange,
            [PeerTopics.AccountChanged] = ApiJson.Shared.AccountChange,
            [PeerTopics.SingleSignOn] = ApiJson.Shared.SyncMessageProviderRecord,
            [PeerTopics.ProviderSessions] = ApiJson.Shared.SyncMessageProviderSession,
            [PeerTopics.Networks] = ApiJson.Shared.SyncMessageNetworkRecord,
            [PeerTopics.NetworkChange] = ApiJson.Shared.NetworkChange,
            [PeerTopics.NetworkChanged] = ApiJson.Shared.NetworkChange,
            [PeerTopics.SignOuts] = ApiJson.Shared.SyncMessageSignOutRecord,
            [PeerTopics.AuditEntries] = AuditJson.Default.AuditMessage,
            [PeerTopics.WebhookRecords] = ApiJson.Shared.SyncMessageWebhookRecord,
            [PeerTopics.WebhookStatus] = ApiJson.Shared.OutboxMessage,
            [PeerTopics.AlertLedger] = ApiJson.Shared.SyncMessageLedgerEntry,
            [PeerTopics.AlertSettings] = ApiJson.Shared.SyncMessageSettingRecord,
            [PeerTopics.Silences] = ApiJson.Shared.SyncMessageSilenceRecord,
            [PeerTopics.CheckIns] = ApiJson.Shared.SyncMessageCheckInRecord,
            [PeerTopics.IncidentRecords] = ApiJson.Shared.SyncMessageIncidentRecord,
            [PeerTopics.ObservationStarts] = ApiJson.Shared.SyncMessageObservationStart,
            [PeerTopics.Statistics] = FrameJson.Default.FrameMessage,
        };
}
