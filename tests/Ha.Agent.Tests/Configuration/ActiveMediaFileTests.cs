using Ha.Agent.Node.Configuration;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Tests.Configuration;

/// <summary>Files are reloaded node by node: a node that nobody would hear any more keeps the old ones.</summary>
public sealed class ActiveMediaFileTests : IDisposable
{
    private readonly ConfigurationDirectory directory = new();

    public ActiveMediaFileTests()
    {
        Write("udpport 694\nbcast lo", "auth 1\n1 md5 old");
        ActiveMediaFile.Record(directory.Root, Files);
    }

    private BootstrapConfiguration Files => BootstrapFiles.Read(directory.Root, "s1").Configuration!;

    private string? Refusal => ActiveMediaFile.Refusal(directory.Root, Files);

    public void Dispose() => directory.Dispose();

    [Fact]
    public void OtherPort_IsRefused_UntilItStoodBesideTheOldOne()
    {
        Write("udpport 695\nbcast lo", "auth 1\n1 md5 old");
        Assert.Contains("heartbeat media", Refusal, StringComparison.Ordinal);

        Write("udpport 694\nbcast lo\nudpport 695\nbcast lo", "auth 1\n1 md5 old");
        Assert.Null(Refusal);
        ActiveMediaFile.Record(directory.Root, Files);
        Write("udpport 695\nbcast lo", "auth 1\n1 md5 old");
        Assert.Null(Refusal);
    }

    [Theory]
    [InlineData("auth 1\n1 md5 new", false)]
    [InlineData("auth 2\n1 md5 old\n2 sha256 new", false)]
    [InlineData("auth 1\n1 md5 old\n2 sha256 new", true)]
    public void KeyThatOthersMayNotKnow_DoesNotSign(string keys, bool isReachable)
    {
        Write("udpport 694\nbcast lo", keys);
        Assert.Equal(isReachable, Refusal is null);
    }

    [Fact]
    public void NothingIsNoted_NothingIsRefused()
    {
        File.Delete(directory.Path("heard-by"));
        Write("udpport 695\nbcast lo", "auth 1\n1 md5 new");
        Assert.Null(Refusal);
    }

    private void Write(string media, string keys)
    {
        directory.Write("ha.cf", $"logfacility local0\nnode s1 s2\n{media}\nauto_failback on\n");
        directory.Write("authkeys", keys + "\n");
    }
}
