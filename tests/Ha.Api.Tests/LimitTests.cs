using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Api.Access.Security;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Infrastructure.Hosting;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

/// <summary>Much at once, and clients that say nothing: others are served all the same.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class LimitTests
{
    private const string Configuration = "/api/v1/configuration";

    [Fact]
    public async Task ConnectionWithoutAToken_EndsWhenNothingIsAsked_OneWithAToken_Stays()
    {
        await using var api = await ApiApplication.StartAsync(["--Api:AnonymousIdleSeconds=1"]);
        using var known = await ConnectAsync(api);
        await LoadAsync(known,
            "GET /api/v1/nodes HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + api.Token + "\r\n\r\n");
        using var silent = await ConnectAsync(api);
        using var probing = await ConnectAsync(api);
        await LoadAsync(probing, "GET /health/live HTTP/1.1\r\nHost: a\r\n\r\n");

        await AwaitEndAsync(silent);
        await AwaitEndAsync(probing);

        await LoadAsync(known, "GET /health/live HTTP/1.1\r\nHost: a\r\n\r\n");
    }

    [Fact]
    public async Task ConnectionsOfOneAddress_LeavePlacesForOthers_AndTheLastOnesAreKept()
    {
        var places = new ConnectionLimiter(new ApiOptions { ConnectionsPerAddress = 300 }, TimeProvider.System,
            NullLogger<ConnectionLimiter>.Instance);
        using var end = new CancellationTokenSource();
        var open = new List<Task>();
        async Task<int> OpenAsync(string address, int count)
        {
            var served = 0;
            for (var i = 0; i < count; i++)
            {
                var connection = new DefaultConnectionContext($"{address}-{i}")
                {
                    RemoteEndPoint = new IPEndPoint(IPAddress.Parse(address), 1000 + i),
                    LocalEndPoint = new IPEndPoint(IPAddress.Parse("10.0.0.7"), 8443),
                };
                open.Add(places.ServeAsync(connection, _ =>
                {
                    served++;
                    return Task.Delay(Timeout.Infinite, end.Token).ContinueWith(static _ => { }, TaskScheduler.Default);
                }));
            }

            return served;
        }

        places.MarkAuthenticated("10.0.0.9");
        Assert.Equal(300, await OpenAsync("10.0.0.1", 1000));
        Assert.Equal(300, await OpenAsync("10.0.0.2", 1000));
        // One network of IPv6 is one client.
        Assert.Equal(200, await OpenAsync("fd00::1", 150) + await OpenAsync("fd00::2", 150));
        Assert.Equal(0, await OpenAsync("10.0.0.4", 1));
        Assert.Equal(100, await OpenAsync("10.0.0.9", 100));
        Assert.Equal(60, await OpenAsync("127.0.0.1", 60));
        Assert.Equal(40, await OpenAsync("10.0.0.7", 41));

        await end.CancelAsync();
        await Task.WhenAll(open);
        Assert.Equal(1, await OpenAsync("10.0.0.4", 1));
    }

    [Fact]
    public async Task WrongTokensOfAnAddress_DoNotTurnItsProbesAway()
    {
        await using var api = await ApiApplication.StartAsync(["--Api:RequestBurst=20", "--Api:RequestsPerSecond=1"]);
        using var guessing = api.NewClient("ha_wrong");
        for (var i = 0; i < 60; i++) (await guessing.GetAsync("/api/v1/cluster")).Dispose();

        Assert.Equal(HttpStatusCode.TooManyRequests, (await guessing.GetAsync("/api/v1/cluster")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await api.Anonymous.GetAsync("/health/ready")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await api.Client.GetAsync("/api/v1/cluster")).StatusCode);
    }

    [Fact]
    public async Task UnfinishedDocuments_AreAFewAtATime()
    {
        await using var api = await ApiApplication.StartAsync();
        var unfinished = new List<TcpClient>();
        // One more each time: a whole document may have had the turn that an unfinished one asked for.
        await Until.TrueAsync(async () =>
        {
            var client = await ConnectAsync(api);
            unfinished.Add(client);
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(
                $"PUT {Configuration} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {api.Token}\r\nIf-Match: \"1.0\"\r\n"
                + "Content-Type: application/json\r\nContent-Length: 4000000\r\n\r\n{"));
            return (await PutAsync(api)).StatusCode == HttpStatusCode.TooManyRequests;
        }, "another document is refused");
        Assert.True(unfinished.Count >= DocumentLimiter.MaxConcurrent, $"{unfinished.Count} had all turns");
        await ApiApplication.ProblemAsync(await PutAsync(api), HttpStatusCode.TooManyRequests, "busy");

        foreach (var client in unfinished) client.Dispose();
        await Until.TrueAsync(async () => (await PutAsync(api)).StatusCode != HttpStatusCode.TooManyRequests,
            "their turns are free again");
    }

    [Fact]
    public async Task Databases_AndTheirLogs_AreTheOwnersAlone()
    {
        await using var api = await ApiApplication.StartAsync();
        await Until.TrueAsync(
            () => Directory.GetFiles(Path.GetDirectoryName(api.StateFile("x"))!, "*.db-wal").Length > 0,
            "there is a log");

        // SQLite creates and deletes journals at any time. A FileInfo reads existence and mode in one call.
        var files = Directory.GetFiles(Path.GetDirectoryName(api.StateFile("x"))!, "*.db*")
            .Select(path => new FileInfo(path)).Where(file => file.Exists && file.Extension != ".lock").ToList();

        Assert.Contains(files, file => file.Extension == ".db");
        Assert.All(files, file => Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, file.UnixFileMode));
    }

    private static async Task<HttpResponseMessage> PutAsync(ApiApplication api)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, Configuration) { Content = CommandTests.Json("{}") };
        request.Headers.TryAddWithoutValidation("If-Match", "\"1.0\"");
        return await api.Client.SendAsync(request);
    }

    private static async Task<TcpClient> ConnectAsync(ApiApplication api)
    {
        var client = new TcpClient { ReceiveTimeout = 60_000 };
        await client.ConnectAsync(api.Address.Host, api.Address.Port);
        return client;
    }

    private static async Task LoadAsync(TcpClient client, string request)
    {
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(request));
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var buffer = new byte[65_536];
        var response = "";
        while (!IsComplete(response))
        {
            var length = await client.GetStream().ReadAsync(buffer, limit.Token);
            Assert.NotEqual(0, length);
            response += Encoding.Latin1.GetString(buffer, 0, length);
        }

        Assert.StartsWith("HTTP/1.1 200", response, StringComparison.Ordinal);
    }

    // The whole response must be read, or its end is taken for the start of the next one.
    private static bool IsComplete(string response)
    {
        if (response.Split("\r\n\r\n", 2) is not [var head, var body]) return false;
        const string LengthHeader = "Content-Length: ";
        return head.Split("\r\n").FirstOrDefault(line => line.StartsWith(LengthHeader, StringComparison.Ordinal))
            is { } header
            ? body.Length == int.Parse(header[LengthHeader.Length..], CultureInfo.InvariantCulture)
            : response.EndsWith("\r\n0\r\n\r\n", StringComparison.Ordinal);
    }

    private static async Task AwaitEndAsync(TcpClient client)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var rest = new byte[65_536];
        try
        {
            while (await client.GetStream().ReadAsync(rest, limit.Token) > 0)
            {
            }
        }
        catch (IOException)
        {
            // It was reset: ended as well.
        }
    }
}
