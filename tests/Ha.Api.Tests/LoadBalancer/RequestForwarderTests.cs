using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.LoadBalancing.Requests;
using Ha.Core.Configuration.LoadBalancer;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests.LoadBalancer;

/// <summary>From HAProxy's datagrams to the file of a real rsyslog.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class RequestForwarderTests : IAsyncLifetime
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("ha-syslog-");
    private readonly int port = FreePort();
    private ApiApplication api = null!;
    private Process? rsyslog;
    private int version = 1;

    private RequestForwarder Forwarder => api.Parts.GetRequiredService<RequestForwarder>();

    private string LogFile => Path.Join(folder.FullName, "received");

    /// <summary>Each message as rsyslog has parsed it: its header fields, and its text.</summary>
    private List<string[]> Received =>
        [.. (File.Exists(LogFile) ? File.ReadAllText(LogFile) : "").Split('\n')[..^1].Select(line => line.Split('\t'))];

    public async ValueTask InitializeAsync() => api = await ApiApplication.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await api.DisposeAsync();
        StopRsyslog();
        folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData("tcp")]
    [InlineData("udp")]
    public async Task Requests_ArriveAsJson_MaskedAsTheirServiceSays_OnlyWhileItIsOn(string protocol)
    {
        await StartRsyslogAsync();
        await SetAsync($"{protocol}://127.0.0.1:{port}");
        Log("/a?token=kanar");
        Log("/quiet", RequestLogMode.Off);
        Log("/<b>&\\\"?q=1", RequestLogMode.Full);
        await Until.TrueAsync(() => Received.Count == 2, "both have arrived");
        await SetAsync(null);
        Log("/unwanted");
        await Until.TrueAsync(() => Forwarder.IsOff, "it is off");
        await SetAsync($"{protocol}://127.0.0.1:{port}");
        Log("/last");
        await Until.TrueAsync(() => Received.Count == 3, "the last has arrived");

        Assert.All(Received, static message => Assert.Equal("local0.info s1 ha-requests request", message[0]));
        var requests = Received.ConvertAll(
            static message => JsonSerializer.Deserialize(message[1], HaJson.Default.LoggedRequest)!);
        Assert.Equal(["/a?***", "/<b>&\"?q=1", "/last"], requests.Select(static request => request.Path));
        Assert.True(requests[0] is { Node: "s1", Service: "shop", Client: "10.0.0.1", Status: 200, Host: "a.test" });
    }

    [Fact]
    public async Task ServerThatIsDown_IsReported_AndLaterGetsEachRequestOrItsCount()
    {
        const int Sent = 2500;
        await StartRsyslogAsync();
        await SetAsync($"tcp://127.0.0.1:{port}");
        Log("/first");
        await Until.TrueAsync(() => Received.Count == 1, "the first has arrived");
        StopRsyslog();

        for (var index = 0; index < Sent; index++) Log("/" + new string('a', 1000));
        await Until.TrueAsync(async () => Forwarder.Problem is { } problem
            && (await api.GetAsync("/api/v1/requests", HaJson.Default.RequestLogPage)).Warnings.Contains(problem),
            "the log warns");
        await StartRsyslogAsync();

        await Until.TrueAsync(() => Received[^1][0].EndsWith(" skipped", StringComparison.Ordinal), "it is counted");
        Assert.Equal(1 + Sent, Received.Sum(static message => (int?)JsonNode.Parse(message[1])!["skipped"] ?? 1));
        await Until.TrueAsync(() => Forwarder.Problem is null, "the warning has ended");
    }

    [Theory]
    [InlineData("udp://Logs.example", "udp://logs.example:514")]
    [InlineData("tcp://[fd00::9]:601", "tcp://[fd00::9]:601")]
    [InlineData("logs.example:514", null)]
    [InlineData("tls://logs.example", null)]
    [InlineData("tcp://logs.example:0", null)]
    [InlineData("tcp://anna:secret@logs.example", null)]
    public void Target_NeedsAProtocolAndAHost(string text, string? expected) =>
        Assert.Equal(expected, SyslogTarget.TryParse(text)?.ToString());

    internal static ConfigurationView Configuration(string name, string? server) => new()
    {
        Version = name, Hash = name, Actor = "root", At = Sample.Noon, Reason = "",
        Document = Encoding.UTF8.GetBytes(
            new JsonObject { ["options"] = new JsonObject { [SyslogTarget.Option] = server } }.ToJsonString()),
    };

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private void Log(string path, RequestLogMode mode = RequestLogMode.On)
    {
        var line = new System.Buffers.ArrayBufferWriter<byte>();
        new RequestDatagram(_ => mode, new()).Write(
            RequestStoreTests.Datagram($"ha.shop web1 10.0.0.1 200 9 0 1 2 -- GET {path} a.test"),
            RequestLine.ToMicros(DateTimeOffset.UtcNow), line);
        if (line.WrittenCount > 0) Forwarder.Offer(line.WrittenSpan);
    }

    private Task SetAsync(string? server)
    {
        var name = $"{++version}.0";
        api.Agent.Versions = [Configuration(name, server)];
        api.Agent.Show(Sample.Cluster(version) with { ConfigurationVersion = name });
        var agent = api.Parts.GetRequiredService<AgentClient>();
        return Until.TrueAsync(() => agent.State.Snapshot?.ConfigurationVersion == name, "it is set");
    }

    private async Task StartRsyslogAsync()
    {
        var file = Path.Join(folder.FullName, "rsyslog.conf");
        await File.WriteAllTextAsync(file, $$"""
            module(load="imudp")
            module(load="imtcp")
            input(type="imudp" address="127.0.0.1" port="{{port}}" ruleset="requests")
            input(type="imtcp" address="127.0.0.1" port="{{port}}" ruleset="requests")
            template(name="parts" type="string" string="%pri-text% %hostname% %app-name% %msgid%\t%msg%\n")
            ruleset(name="requests") { action(type="omfile" file="{{LogFile}}" template="parts") }
            """);
        rsyslog = Process.Start("/usr/sbin/rsyslogd", ["-n", "-iNONE", "-f", file]);
        await Until.TrueAsync(() => Listens("tcp", "0A") && Listens("udp", "07"), "rsyslog listens");

        bool Listens(string protocol, string state) => File.ReadAllText($"/proc/net/{protocol}")
            .Contains($":{port:X4} 00000000:0000 {state}", StringComparison.Ordinal);
    }

    private void StopRsyslog()
    {
        rsyslog?.Kill();
        rsyslog?.WaitForExit();
        rsyslog?.Dispose();
        rsyslog = null;
    }
}
