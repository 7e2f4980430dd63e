using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Backups;

/// <summary>The control method by which ha-api gets a backup.</summary>
public sealed class ControlBackupTests
{
    private static readonly ControlRequest Request = new() { Id = 0, Method = ControlMethod.Backup };

    [Fact]
    public async Task Backup_NeedsAPassphrase_AndIsDeletedWithItsConnection()
    {
        await using var agent = new ControlFixture();
        string path;
        using (var client = agent.Connect())
        {
            Assert.Throws<RequestFailedException>(() => client.Request(Request));
            Assert.Throws<RequestFailedException>(
                () => client.Request(Request with { Backup = new() { Passphrase = "" } }));
            var reply = client.Request(Request with { Backup = new() { Passphrase = "correct horse battery" } });
            path = Assert.IsType<WrittenArchive>(reply.Backup?.Value).Path;
            Assert.Equal("correct horse battery", await File.ReadAllTextAsync(path));
        }

        Assert.True(SpinWait.SpinUntil(() => !File.Exists(path), TimeSpan.FromMinutes(1)));
    }
}
