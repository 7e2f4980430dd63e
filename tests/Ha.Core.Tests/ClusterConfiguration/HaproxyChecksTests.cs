using Ha.Core.Model;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>Parameters of <c>builtin:haproxy</c> in a document.</summary>
public class HaproxyChecksTests
{
    [Theory]
    [InlineData("confg", "/a", "[confg]", "`\"config\"`")]
    [InlineData("config", "haproxy.cfg", "absolute", "`\"/etc/haproxy/haproxy.cfg\"`")]
    [InlineData("config", "/etc/haproxy/haproxy.cfg conf.d", "[conf.d]", "absolute")]
    [InlineData("binary", "/usr/../haproxy", "absolute")]
    [InlineData("socket", "/run/a,b", "absolute")]
    [InlineData("check_url", "http://localhost/", "IP address")]
    [InlineData("check_url", "https://127.0.0.1/", "HTTPS")]
    [InlineData("check_url", "http://127.0.0.1:99999/", "URL")]
    [InlineData("check_interval", "50", "[50]", "milliseconds", "100 to 60000")]
    [InlineData("stop_grace", "5s", "[5s]", " seconds", "0 to 3600")]
    [InlineData("unit", "haproxy", "[haproxy]", "systemd")]
    [InlineData("unit", "--now.service", "systemd")]
    [InlineData("unit", "../haproxy.service", "systemd")]
    public void InvalidParameter_IsReported(string parameter, string value, params string[] terms) =>
        Documents.AssertError($$$"""
            {"resources":[{"id":"h","type":"builtin:haproxy","parameters":{"{{{parameter}}}":"{{{value}}}"}}]}
            """, $"/resources/0/parameters/{parameter}", terms);

    [Fact]
    public void SocketPathTooLong_IsReported() =>
        Documents.AssertError($$$"""
            {"resources":[{"id":"h","type":"builtin:haproxy","parameters":{"socket":"/{{{new string('a', 90)}}}"}}]}
            """, "/resources/0/parameters/socket", "90");

    [Fact]
    public void TwoOfOneConfiguration_AreRejected() =>
        Documents.AssertError("""
            {"resources":[{"id":"h","type":"builtin:haproxy"},{"id":"i","type":"builtin:haproxy"}]}
            """, "/resources/1/parameters/config", "[/etc/haproxy/haproxy.cfg]", "/resources/0/parameters/config");

    [Theory]
    [InlineData("config")]
    [InlineData("binary")]
    [InlineData("socket")]
    public void PathThatTheUnitDetermines_IsRejected(string parameter) =>
        Documents.AssertError($$$"""
            {"resources":[{"id":"h","type":"builtin:haproxy","parameters":{"unit":"a.service","{{{parameter}}}":"/a"}}]}
            """, $"/resources/0/parameters/{parameter}", "`unit`");

    [Fact]
    public void TwoWithTheSameUnit_AreRejected() =>
        Documents.AssertError("""
            {"resources":[{"id":"h","type":"builtin:haproxy","parameters":{"unit":"a.service"}},
                          {"id":"i","type":"builtin:haproxy","parameters":{"unit":"a.service"}}]}
            """, "/resources/1/parameters/unit", "[a.service]", "/resources/0/parameters/unit");

    [Fact]
    public void TwoWithTheSameFirstPath_AreRejected() =>
        Documents.AssertError("""
            {"resources":[{"id":"h","type":"builtin:haproxy","parameters":{"config":"/a.cfg /conf.d"}},
                          {"id":"i","type":"builtin:haproxy","parameters":{"config":"/a.cfg"}}]}
            """, "/resources/1/parameters/config", "[/a.cfg]", "/resources/0/parameters/config");

    [Theory]
    [InlineData("http://127.0.0.1", "127.0.0.1", 80, "/")]
    [InlineData("http://10.0.0.1:8080/a?b=c", "10.0.0.1", 8080, "/a?b=c")]
    [InlineData("http://[fd00::1]:81/", "fd00::1", 81, "/")]
    public void CheckUrls_AreRead(string text, string address, int port, string path) =>
        Assert.Equal(new HaproxyCheckUrl(address, port, path), HaproxyParameters.ReadUrl(text));
}
