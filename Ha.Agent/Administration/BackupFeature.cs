using Ha.Agent.Administration.Backups;
using Ha.Agent.Node.Features;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.Administration;

/// <summary>Writes backups and support bundles, and sends this node's part of them to a peer.</summary>
/// <param name="backup">Writes a backup that is encrypted with a passphrase; blocks until it is done.</param>
/// <param name="supportBundle">Blocks until it is done.</param>
/// <param name="servePeer">Takes a peer's request for a chunk.</param>
/// <param name="importNpm">Converts an uploaded archive; blocks until it is done.</param>
internal sealed class BackupFeature(Func<string, BackupResult> backup, Func<BackupResult> supportBundle,
    Action<SideMessageReceived> servePeer, Func<NpmUpload, BackupResult> importNpm) : Feature
{
    public static BackupFeature Of(AgentContext agent)
    {
        var archives = new ArchiveProcess(agent.Paths with { Node = agent.Node });
        var canEncrypt = agent.Bootstrap.Keys.Active.Method != AuthenticationMethod.Crc;
        var server = new PeerArchiveServer(archives.Part, agent.Inputs.SendToPeers) { CanEncrypt = canEncrypt };
        return new(archives.Backup, archives.SupportBundle, server.Receive, archives.ImportNpm);
    }

    public override void Register(FeatureRoutes routes)
    {
        routes.OnBlockingRequest(ControlMethod.Backup, call =>
            BackupRequest.CheckPassphrase(call.Request.Backup?.Passphrase) is { } invalid
                ? call.Fail($"method backup needs the field backup with a passphrase: {invalid}")
                : call.Reply with { Backup = backup(call.Request.Backup!.Passphrase) });
        routes.OnBlockingRequest(ControlMethod.SupportBundle, call => call.Reply with { Backup = supportBundle() });
        routes.OnBlockingRequest(ControlMethod.ImportNpm, call =>
            call.Request.Npm is { Addresses.IsDefault: false, Servers.IsDefault: false } upload
                ? call.Reply with { Backup = importNpm(upload) }
                : call.Fail("method importNpm needs the field npm, with archive, addresses and servers"));
        routes.OnMessage(PeerTopics.ArchiveRequest, servePeer);
    }

    public override void Dispose()
    {
        // Each archive is written by a process that ends by itself.
    }
}
