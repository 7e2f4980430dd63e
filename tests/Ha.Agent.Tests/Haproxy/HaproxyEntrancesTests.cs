using System.Net;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>Which port a client of an address would ask.</summary>
public sealed class HaproxyEntrancesTests : IDisposable
{
    private readonly TemporaryFolder folder = new();

    private string Config => folder.File("haproxy.cfg");

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("frontend f\n bind *:80\n default_backend b", 80)]
    [InlineData("frontend f\n bind :8080,192.168.1.100:80\n use_backend b if x", 80)]
    [InlineData("frontend f\n bind 192.168.1.100:8080\n http-request redirect scheme https", 8080)]
    [InlineData("listen l\n bind 10.0.0.1:80\n bind ipv4@:81-90\n server a 10.0.0.9:80", 81)]
    [InlineData("frontend f\n bind [::]:80 v4v6\n default_backend b", 80)]
    [InlineData("frontend f\n bind \"${ADDRESS}:80\"\n default_backend b", 80)]
    [InlineData("frontend f\n bind :::80\n default_backend b", 80)]
    [InlineData("frontend f\n bind [::]:80 v6only\n default_backend b", null)]
    [InlineData("defaults t\n mode tcp\ndefaults h\n mode http\nlisten l from t\n bind :81\n server a b:1", null)]
    [InlineData("defaults h\n mode http\ndefaults t\n mode tcp\nlisten l from h\n bind :81\n server a b:1", 81)]
    [InlineData("defaults h\n mode http\ndefaults x from h\ndefaults\nlisten l from x\n bind :81\n server a b:1", 81)]
    [InlineData("defaults h\n mode http\ndefaults from h\nlisten l\n bind :81\n server a b:1", 81)]
    [InlineData("defaults t\nlisten l\n bind :81\n server a b:1", null)]
    [InlineData("frontend f\n bind 10.0.0.1:80\n default_backend b", null)]
    [InlineData("frontend f\n bind *:443 ssl crt a.pem\n default_backend b", null)]
    [InlineData("frontend f\n bind *:80 accept-proxy\n default_backend b", null)]
    [InlineData("frontend f\n mode tcp\n bind *:3306\n default_backend b", null)]
    [InlineData("frontend f\n bind /run/web.sock\n default_backend b", null)]
    [InlineData("listen statistics\n bind *:8404\n stats enable", null)]
    public void OnlyWhatServesClientsInPlainHttp_IsAsked(string section, int? port)
    {
        File.WriteAllText(Config, $"defaults\n mode http\n{section}\nbackend b\n server a 10.0.0.9:80\n");

        Assert.Equal(port, Entrances().PortOf(IPAddress.Parse("192.168.1.100")));
    }

    [Fact]
    public void ChangedFile_IsReadAgain_AndAMissingOneHasNone()
    {
        var entrances = Entrances();
        Assert.Null(entrances.PortOf(IPAddress.Loopback));

        File.WriteAllText(Config, "frontend f\n mode http\n bind *:81\n default_backend b\n");
        Assert.Equal(81, entrances.PortOf(IPAddress.Loopback));

        File.WriteAllText(Config, "frontend f\n mode http\n bind *:8082\n default_backend b\n");
        Assert.Equal(8082, entrances.PortOf(IPAddress.Loopback));
    }

    private HaproxyEntrances Entrances() => new(Config, ["ADDRESS=192.168.1.100"]);
}
