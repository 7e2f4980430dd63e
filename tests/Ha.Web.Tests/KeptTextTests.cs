using System.Text.Json.Nodes;
using Ha.Web.Model;

namespace Ha.Web.Tests;

/// <summary>What the browser may store of an editor's text, and what comes back.</summary>
public sealed class KeptTextTests
{
    private const string File = "global\n    stats auth admin:stored-secret\n\n# a remark\n";

    private const string Document = """
        {"resources":[{"id":"db","type":"ocf:heartbeat:pgsql","parameters":{"user":"stored-secret","password":"***"}}]}
        """;

    private static readonly Fingerprints Session = new("session");

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public void File_ComesBackWithItsUnchangedAndPublicLines(string lineBreak)
    {
        var (loaded, edited) = (File.ReplaceLineEndings(lineBreak), $"{File}maxconn 9\n".ReplaceLineEndings(lineBreak));

        var stored = new KeptFile(loaded, Session).Keep(edited, isHaproxy: true);
        var restored = new KeptFile(loaded, Session).Restore(stored.Text!)!;

        Assert.DoesNotContain("stored-secret", stored.Text);
        Assert.Equal(edited, restored.Text);
        Assert.Empty(restored.Masked);
    }

    [Theory]
    [InlineData(true, "stats auth typed:secret")]
    [InlineData(false, "server secret")]
    public void TypedLineThatIsNotPublic_ComesBackMasked_AndIsFoundUntilItIsReplaced(bool isHaproxy, string line)
    {
        var file = new KeptFile(File, Session);
        var stored = file.Keep(File + line, isHaproxy).Text!;
        var restored = file.Restore(stored)!;

        Assert.DoesNotContain("secret", stored);
        Assert.DoesNotContain(Session.Of(line), stored);
        Assert.Single(restored.Masked);
        Assert.Equal(5, file.FirstMask(restored.Text!));
        Assert.Null(file.FirstMask(File + line));
    }

    [Fact]
    public void LineThatAnotherUserHasChanged_ComesBackMasked()
    {
        var stored = new KeptFile(File, Session).Keep(File, isHaproxy: true).Text!;

        var restored = new KeptFile(File.Replace("stored", "newer"), Session).Restore(stored)!;

        Assert.Equal("global\n***\n\n# a remark\n", restored.Text);
    }

    [Fact]
    public void FileOfSecretsOnly_IsNotKept() =>
        Assert.Null(new KeptFile(null, Session).Keep("-----BEGIN KEY-----\nabc\n", isHaproxy: false).Text);

    [Fact]
    public void Document_ComesBackWithItsUnchangedSecrets_AndTheVersionThatItIsBasedOn()
    {
        var edited = Document.Replace("\"user\"", "\"port\":\"5433\",\"user\"");
        var stored = Loaded("2.0").Keep(edited)!.Text!;
        var newer = Loaded("3.0");

        var restored = newer.Restore(stored)!;

        Assert.DoesNotContain("stored-secret", stored);
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(edited), JsonNode.Parse(restored.Text!)));
        Assert.Empty(restored.Masked);
        Assert.Equal("2.0", newer.Tag);
    }

    [Theory]
    [InlineData("""{"resources":[{"parameters":{"password":"4711"}}]}""")]
    [InlineData("""{"resources":[{"parameters":{"pin":4711}}]}""")]
    [InlineData("""{"resources":[{"paramters":{"name":"4711"}}]}""")]
    [InlineData("""{"resources":[{"arguments":["4711"]}]}""")]
    [InlineData("""{"checks":[{"parameters":{"url":"https://example.com/4711"}}]}""")]
    [InlineData("""{"services":[{"requestHeaders":[{"name":"X-Key","value":"4711"}]}]}""")]
    [InlineData("""{"services":[{"backendLines":["4711"]}]}""")]
    public void TypedSecretOfADocument_ComesBackMasked(string text)
    {
        var stored = Loaded("2.0").Keep(text)!.Text!;

        Assert.DoesNotContain("4711", stored);
        Assert.Single(Loaded("2.0").Restore(stored)!.Masked);
    }

    [Theory]
    [InlineData("""{"password":"4711" """)]
    [InlineData("""{"a":1,"a":2}""")]
    [InlineData("""{"a":"\ud800"}""")]
    [InlineData("[]")]
    public void DocumentThatIsNoJsonObject_IsNotKept(string text) => Assert.Null(Loaded("2.0").Keep(text));

    [Theory]
    [InlineData("")]
    [InlineData("2.0\n{")]
    [InlineData("2\"0\n{}")]
    public void DamagedText_IsNotRestored(string stored)
    {
        Assert.Null(Loaded("2.0").Restore(stored));
        Assert.Null(new KeptFile(File, Session).Restore(stored));
    }

    private static KeptDocument Loaded(string tag) => new(JsonNode.Parse(Document)!.AsObject(), tag, Session);
}
