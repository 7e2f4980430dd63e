using System.Text.Json;
using Ha.Agent.Administration.Backups;

namespace Ha.Agent.Tests.Backups;

/// <summary>The transfer of one node's part of an archive to another node.</summary>
public sealed class PeerArchiveTests
{
    [Fact]
    public void LostReplies_DoNotChangeTheArchive_WhichIsWrittenOnce()
    {
        var (content, written, requests) = (new byte[100_000], 0, 0);
        new Random(1).NextBytes(content);
        var server = new PeerArchiveServer(_ =>
        {
            written++;
            return new MemoryStream(content);
        }, static _ => null);

        var pulled = PeerArchives.Pull(Manifest.NodeFiles,
            request => server.Reply(request) is var reply && ++requests % 2 == 1 ? Transmitted(reply) : null);

        Assert.Equal(content, pulled.ToArray());
        Assert.Equal(1, written);
    }

    [Fact]
    public void NodeThatNeverReplies_IsGivenUp()
    {
        var requests = 0;

        Assert.Throws<BackupException>(() => PeerArchives.Pull(Manifest.SupportBundle, _ =>
        {
            requests++;
            return null;
        }));

        Assert.Equal(5, requests);
    }

    [Fact]
    public void FailureOnTheOtherNode_IsTheReason()
    {
        var server = new PeerArchiveServer(static _ => throw new IOException("disk full"), static _ => null);

        var error = Assert.Throws<BackupException>(() => PeerArchives.Pull(Manifest.NodeFiles, server.Reply));

        Assert.Equal("disk full", error.Message);
    }

    [Fact]
    public void WholeBackup_IsNeverServedToAnotherNode()
    {
        var server = new PeerArchiveServer(static _ => new MemoryStream([1]), static _ => null);

        Assert.NotNull(server.Reply(new ChunkRequest("1", Manifest.Backup, 0)).Error);
    }

    [Fact]
    public void WithAKeyThatCannotEncrypt_OnlyMaskedFilesAreServed()
    {
        var server = new PeerArchiveServer(static _ => new MemoryStream([1]), static _ => null) { CanEncrypt = false };

        Assert.Throws<BackupException>(() => PeerArchives.Pull(Manifest.NodeFiles, server.Reply));
        Assert.Equal([1], PeerArchives.Pull(Manifest.SupportBundle, server.Reply).ToArray());
    }

    private static ChunkReply? Transmitted(ChunkReply reply) => JsonSerializer.Deserialize(
        JsonSerializer.Serialize(reply, BackupJson.Default.ChunkReply), BackupJson.Default.ChunkReply);
}
