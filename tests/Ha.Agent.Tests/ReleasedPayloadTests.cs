using System.Text;
using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Addresses.Clients;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Administration.Settings;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Blocking;
using Ha.Agent.LoadBalancing.Requests;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Monitoring.Incidents;
using Ha.Agent.Monitoring.Moves;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Journal;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Tests;

namespace Ha.Agent.Tests;

public sealed class ReleasedPayloadTests() : ReleasedPayloads(TopicOwner.Agent)
{
    protected override IReadOnlyDictionary<PeerTopic, JsonTypeInfo> Types { get; } =
        new Dictionary<PeerTopic, JsonTypeInfo>
        {
            [PeerTopics.MissedEvents] = MissedEventsJson.Default.MissedEventsMessage,
            [PeerTopics.Drill] = HaJson.Default.DrillMessage,
            [PeerTopics.ValidationResponse] = ValidationJson.Default.ValidationResponse,
            [PeerTopics.Files] = RolloutJson.Default.Packet,
            [PeerTopics.TablePeers] = LoadBalancerJson.Default.PeerAnnouncement,
            [PeerTopics.ArchiveRequest] = BackupJson.Default.ChunkRequest,
            [PeerTopics.ArchiveChunk] = BackupJson.Default.ChunkReply,
            [PeerTopics.Observations] = IncidentJson.Default.IncidentState,
            [PeerTopics.ServicePorts] = ServiceJson.Default.ImmutableArrayServicePorts,
            [PeerTopics.ServiceProbes] = ServiceJson.Default.ProbeMessage,
            [PeerTopics.EmptyBackends] = HaJson.Default.ImmutableArrayEmptyBackend,
            [PeerTopics.DownServers] = ServiceJson.Default.ImmutableArrayDownServer,
            [PeerTopics.ServiceFindings] = HaJson.Default.ImmutableArrayServiceFinding,
            [PeerTopics.DuplicateAddresses] = HaJson.Default.ImmutableArrayDuplicateAddress,
            [PeerTopics.AlertSenders] = HaJson.Default.ImmutableArrayAlertSender,
            [PeerTopics.ServerStateRequest] = HaJson.Default.ServerStateRequest,
            [PeerTopics.ServerStateResponse] = HaJson.Default.ServerStateResponse,
            [PeerTopics.Mirrors] = ServiceJson.Default.ImmutableArrayMirrorStatus,
            [PeerTopics.Blocks] = BlockJson.Default.BlockMessage,
            [PeerTopics.MoveProbes] = MoveJson.Default.MoveProbe,
            [PeerTopics.ListPages] = ServiceJson.Default.ListPage,
            [PeerTopics.UrlRequests] = UrlRequestJson.Default.UrlRequestMessage,
            [PeerTopics.Settings] = SettingsJson.Default.SettingsMessage,
        };

    // The topic also carries the summaries of a series.
    [Fact]
    public void ReleasedConnectionUpdates_AreReadWithoutLoss() => Assert.All(
        Of(PeerTopics.Clients).Where(static text => !text.StartsWith("sent ", StringComparison.Ordinal)),
        static text => Assert.Equal(text, ConnectionUpdate.Read(text)?.ToText()));

    [Fact]
    public void ReleasedValidationRequests_AreValidConfigurations() =>
        Assert.All(Of(PeerTopics.ValidationRequest), static text => Assert.NotNull(
            ConfigurationReader.Read(Encoding.UTF8.GetBytes(text),
                new ClusterFacts(["s1", "s2"], TimeSpan.FromSeconds(2), TimeSpan.FromMilliseconds(200))).Document));

    [Fact]
    public void ReleasedForeignClaim_IsEmpty() => Assert.All(Of(PeerTopics.ForeignClaim), Assert.Empty);

    [Fact]
    public void ReleasedProbeResults_AreAccepted() => Assert.All(Of(PeerTopics.ServiceProbes), static text =>
    {
        var sent = System.Text.Json.JsonSerializer.Deserialize(text, ServiceJson.Default.ProbeMessage)!.Probes;
        if (sent.GetArrayLength() == 0) return;
        var (exchange, from) = (new ProbeExchange(static () => default, static _ => true), sent[0].GetProperty("from"));

        exchange.Receive(new SideMessageReceived(from.GetString()!, PeerTopics.ServiceProbes.Name, text), default);

        Assert.Equal(sent.GetArrayLength(), exchange.All(ExampleCluster.Snapshot(), TimeSpan.Zero).Length);
    });

    // The message of the probes contains them as untyped JSON.
    protected override IEnumerable<string> Shapes() => base.Shapes().Concat(
        JsonShape.OfType(ServiceJson.Default.ImmutableArrayServiceProbe, $"{PeerTopics.ServiceProbes.Name} $.probes"));
}
