using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.LoadBalancing.Requests;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests.LoadBalancer;

/// <summary>The request log of two nodes, from HAProxy's datagrams to REST.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class RequestLogTests : IAsyncLifetime
{
    private const string Log = "/api/v1/services/shop/requests";

    private LoggingNode s1 = null!, s2 = null!;

    public async ValueTask InitializeAsync()
    {
        (s1, s2) = (await LoggingNode.StartAsync("s1"), await LoggingNode.StartAsync("s2"));
        s1.Api.Agent.Peers.Add(s2.Api.Agent);
        s2.Api.Agent.Peers.Add(s1.Api.Agent);
    }

    public async ValueTask DisposeAsync()
    {
        await s1.DisposeAsync();
        await s2.DisposeAsync();
    }

    [Fact]
    public async Task Requests_OfBothNodes_ArePaged_AndStayReadableWhenOneFails()
    {
        foreach (var (node, path) in ((LoggingNode, string)[])[(s1, "/1"), (s2, "/2"), (s1, "/3")])
        {
            node.Send("quiet", "/off");
            node.Send("shop", path);
            await Until.TrueAsync(async () => (await s2.ReadAsync(Log)).Items.FirstOrDefault()?.Path == path,
                "the request is logged");
        }

        var first = await s2.ReadAsync($"{Log}?limit=2");
        var second = await s2.ReadAsync(first.NextLink!);
        Assert.Equal(["s1/3", "s2/2", "s1/1"],
            first.Items.Concat(second.Items).Select(static one => one.Node + one.Path));
        Assert.Null(second.NextLink);
        Assert.Empty((await s1.ReadAsync("/api/v1/services/quiet/requests")).Items);

        s2.Show(NodeState.Dead);
        await Until.TrueAsync(async () => await s2.ReadAsync(Log) is { Items.Length: 3 } page
            && page.Warnings.Contains(Core.Catalog.RequestLogMessages.RequestLogNodeSilent("s1").Text),
            "a copy is used");
    }

    [Fact]
    public async Task Counts_AddUpBothNodes_ByServiceHostAndPath()
    {
        var earlier = DateTimeOffset.UtcNow.AddMinutes(-1);
        foreach (var (node, request) in ((LoggingNode, string)[])
            [
                (s1, "GET A.test:8080 /api?q=1"), (s1, "GET a.test /apis"), (s2, "GET a.test /api/v1"),
                (s2, "GET b.test /api"), (s2, "GET:test a.test /api"),
            ])
        {
            node.Api.Parts.GetRequiredService<RequestStore>().Append(null, System.Text.Encoding.ASCII.GetBytes(
                $"{RequestLine.ToMicros(earlier)} shop 200 -- 1 0 0 0 a 10.0.0.1 {request}\n"));
        }

        var query = new RequestLogQuery
        {
            Service = RequestLogQuery.AnyService, Limit = 1,
            Counted = [new("shop", "a.test", "/api/"), new("shop", "*.test", "/"), new("quiet", "", "/")],
        };
        var page = await s1.Api.Parts.GetRequiredService<ClusterRequests>().SearchAsync(
            query, s1.Api.Parts.GetRequiredService<AgentClient>().State.Snapshot!, CancellationToken.None);

        Assert.Equal([2, 4, 0], page.Counts!.Value.AsEnumerable());
    }

    [Fact]
    public async Task Flood_IsSampled_AndEveryRequestIsEitherRecordedOrCounted()
    {
        const int Sent = 60_000;
        for (var index = 0; index < Sent; index++) s1.Send("shop", "/flood");

        // The search for a text that no request has passes all counts.
        var store = s1.Api.Parts.GetRequiredService<RequestStore>();
        var query = new RequestLogQuery { Service = "shop", Text = "absent", Limit = 1 };
        await Until.TrueAsync(() => store.Search(query, "s1", null, CancellationToken.None).Skipped
            + Directory.GetFiles(s1.Api.StateFile("requests"), "*.log", SearchOption.AllDirectories)
                .SelectMany(File.ReadLines).Count(static line => line.EndsWith("/flood")) == Sent,
            "all are accounted for");
    }

    [Fact]
    public async Task Log_NeedsThePermissionOperate_AndItsQueriesNeedConfigure()
    {
        s1.Send("shop", "/a?token=kanar");
        await Until.TrueAsync(async () => (await s1.ReadAsync(Log)).Items is [{ Path: "/a?token=kanar" }],
            "it is logged");
        using var viewer = await s1.UserAsync("read");
        using var @operator = await s1.UserAsync("operate");

        Assert.Equal(HttpStatusCode.Forbidden, (await viewer.GetAsync(Log)).StatusCode);
        var page = await @operator.GetFromJsonAsync(Log, HaJson.Default.RequestLogPage);
        Assert.Equal("/a?***", page!.Items.Single().Path);
        Assert.Equal(HttpStatusCode.BadRequest, (await @operator.GetAsync($"{Log}?status=6xx")).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await @operator.GetAsync(Log.Replace("shop", "other"))).StatusCode);
    }

    [Fact]
    public async Task Export_HasAllPagesOfBothNodes_AndAClientsTextStaysText()
    {
        var earlier = DateTimeOffset.UtcNow.AddMinutes(-1);
        for (var index = 0; index <= RequestLogQuery.MaxLimit; index++)
        {
            s2.Api.Parts.GetRequiredService<RequestStore>().Append(null, System.Text.Encoding.ASCII.GetBytes(
                $"{RequestLine.ToMicros(earlier) + index} shop 200 -- 1 0 0 0 a 10.0.0.1 GET h /\n"));
        }

        s1.Send("shop", "=1+1,;@x?token=kanar");
        await Until.TrueAsync(
            async () => (await s1.ReadAsync("/api/v1/requests")).Items is [{ Node: "s1" }, ..], "it is logged");
        using var viewer = await s1.UserAsync("read");
        using var @operator = await s1.UserAsync("operate");

        var lines = (await @operator.GetStringAsync("/api/v1/requests/export")).TrimEnd().Split("\r\n");

        Assert.Equal(RequestLogQuery.MaxLimit + 3, lines.Distinct().Count(static line => line[0] != ','));
        Assert.Contains(",a.test,\"'=1+1,;'@x?***\",200,", lines[1], StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, (await viewer.GetAsync("/api/v1/requests/export")).StatusCode);
    }

    /// <summary>An API with a further receiver on a port of its own, because all tests share the usual one.</summary>
    private sealed class LoggingNode(string name, ApiApplication api, RequestReceiver receiver) : IAsyncDisposable
    {
        private readonly UdpClient haproxy = new();

        public ApiApplication Api => api;

        public static async Task<LoggingNode> StartAsync(string name)
        {
            var api = await ApiApplication.StartAsync();
            api.Agent.Versions = [RequestForwarderTests.Configuration("1.0", server: null)];
            var receiver = ActivatorUtilities.CreateInstance<RequestReceiver>(api.Parts, TimeProvider.System);
            receiver.Port = 0;
            await receiver.StartAsync(CancellationToken.None);
            var node = new LoggingNode(name, api, receiver);
            node.Show(NodeState.Online);
            await Until.TrueAsync(() => receiver.Port != 0
                && api.Parts.GetRequiredService<AgentClient>().State.Snapshot?.Services.IsEmpty == false,
                "it is ready");
            return node;
        }

        public void Show(NodeState peer)
        {
            var cluster = Sample.Cluster(version: 2 + (int)peer, node: name);
            api.Agent.Show(cluster with
            {
                Nodes = [.. cluster.Nodes.Select(node => node.IsLocal ? node : node with { State = peer })],
                Services =
                [
                    new("shop", "haproxy", [], 1) { RequestLog = RequestLogMode.Full },
                    new("quiet", "haproxy", [], 1) { RequestLog = RequestLogMode.Off },
                ],
            });
        }

        public void Send(string service, string path) => haproxy.Send(
            RequestStoreTests.Datagram($"ha.{service} web1 10.0.0.1 200 9 0 1 2 -- GET {path} a.test"),
            new IPEndPoint(IPAddress.Loopback, receiver.Port));

        public Task<RequestLogPage> ReadAsync(string path) => api.GetAsync(path, HaJson.Default.RequestLogPage);

        public async Task<HttpClient> UserAsync(string right) => api.NewClient((await TokenUserTests.AddAsync(
            api.Client, $$"""{"name":"{{right}}","rights":["{{right}}"]}""")).Token);

        public async ValueTask DisposeAsync()
        {
            await receiver.StopAsync(CancellationToken.None);
            receiver.Dispose();
            haproxy.Dispose();
            await api.DisposeAsync();
        }
    }
}
