using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Running;
using Microsoft.Playwright;

namespace Ha.EndToEnd.Tests.Guards;

/// <summary>Clients that come in crowds, stay silent, send too much or have no right to be here.</summary>
public sealed class ClientGuardTests(GuardedScene scene, ITestOutputHelper output) : IClassFixture<GuardedScene>
{
    private const string Cluster = "/api/v1/cluster";
    private const string SessionKey = "ha-session-key";
    private const string Ready = "/health/ready";
    private const string Perl = """
        use IO::Socket::UNIX;
        my @all = map { IO::Socket::UNIX->new(Peer => "/run/ha-appliance/agent.sock") } 1 .. 64;
        print scalar(@all), " connected\n";
        $| = 1; sleep 1000;
        """;

    [Fact]
    public Task SilentConnections_LeaveRoomForProbesAndForWhoHasTheToken() => scene.HoldsAsync(output, async () =>
    {
        var silent = new List<Socket>();
        for (var i = 0; i < 2000; i++)
        {
            try
            {
                silent.Add(await PortForward.ConnectAsync(scene.Lab.Client.Namespace, new IPEndPoint(
                    IPAddress.Parse(scene.S1.Node.Address), i < 1000 ? HaNode.ApiPort : HaNode.WebPort),
                    CancellationToken.None));
            }
            catch (SocketException)
            {
                // There was no place for it.
            }
        }

        using var balancer = scene.Lab.Gateway.ToApi(scene.S1, null);
        using var operators = scene.Lab.Gateway.ToApi(scene.S1, GuardedScene.Token);
        Assert.Equal(HttpStatusCode.OK, await LoadAsync(balancer, Ready));
        Assert.Equal(HttpStatusCode.OK, await LoadAsync(operators, Cluster));
        using var browser = scene.Lab.Gateway.ToDashboard(scene.S1);
        Assert.Equal(HttpStatusCode.OK, await LoadAsync(browser, "/sign-in"));

        // Those of the crowd's own address wait until the silent ones were let go.
        using var neighbour = scene.Lab.Client.ToApi(scene.S1, GuardedScene.Token);
        GuardedScene.WaitUntil(() => TryAsk(neighbour, Cluster) == HttpStatusCode.OK, "the silent keep their places");
        silent.ForEach(static one => one.Dispose());
    });

    [Fact]
    public Task SilentClientsOfTheControlSocket_LeaveRoomForRoot() => scene.HoldsAsync(output, () =>
    {
        var crowd = scene.S1.Node.StartDaemon("crowd", "setpriv", "--reuid=65534", "--regid=4747", "--clear-groups",
            "perl", "-e", Perl);
        GuardedScene.WaitUntil(() => crowd.Output.Contains("64 connected", StringComparison.Ordinal), crowd.Output);

        var status = scene.S1.Cli("status");

        Assert.Equal(0, status.ExitCode);
        scene.S1.Node.Kill("perl");
        return Task.CompletedTask;
    });

    [Fact]
    public Task UnfinishedDocumentsAndLargeForms_AreFewAtATime_AndOthersAreServed() => scene.HoldsAsync(
        output, async () =>
    {
        var begun = new byte[3_900_000];
        Array.Fill(begun, (byte)' ');
        var head = Encoding.ASCII.GetBytes("PUT /api/v1/configuration HTTP/1.1\r\nHost: s1\r\n"
            + $"Content-Type: application/json\r\nAuthorization: Bearer {GuardedScene.Token}\r\n"
            + "If-Match: \"1.0\"\r\nContent-Length: 4000000\r\n\r\n");
        var unfinished = new List<Stream>();
        for (var i = 0; i < 100; i++)
        {
            unfinished.Add(await (i < 90 ? scene.Lab.Client : scene.Lab.Gateway).ConnectAsync(scene.S1));
            await SendAsync(unfinished[^1], head);
        }

        await Task.WhenAll(unfinished.Select(one => SendAsync(one, begun)));
        var responses = await Task.WhenAll(unfinished.Select(RespondAsync));
        // Those that had a turn came too slowly; the others had none.
        Assert.All(responses, static one => Assert.Contains("application/problem+json", one, StringComparison.Ordinal));
        Assert.Contains(responses, static one => one.StartsWith("HTTP/1.1 408 ", StringComparison.Ordinal));
        Assert.Contains(responses, static one => one.StartsWith("HTTP/1.1 429 ", StringComparison.Ordinal));
        foreach (var one in unfinished) await one.DisposeAsync();

        using var browser = scene.Lab.Client.ToDashboard(scene.S1);
        await Task.WhenAll(Enumerable.Range(0, 60).Select(async _ =>
        {
            using var form = new ByteArrayContent(begun);
            form.Headers.ContentType = new("application/x-www-form-urlencoded");
            try
            {
                using var refused = await browser.PostAsync("/sign-in", form);
                Assert.InRange((int)refused.StatusCode, 300, 499);
            }
            catch (HttpRequestException)
            {
                // It was sent away before it had said everything.
            }
        }));
        Assert.Equal(HttpStatusCode.OK, await LoadAsync(browser, "/sign-in"));
        using var operators = scene.Lab.Client.ToApi(scene.S1, GuardedScene.Token);
        Assert.Equal(HttpStatusCode.OK, await LoadAsync(operators, Cluster));
    });

    [Fact]
    public Task WrongTokens_LeaveProbesAlone_AndTheRightOneGetsIn() => scene.HoldsAsync(output, async () =>
    {
        using var guessing = scene.Lab.Client.ToApi(scene.S1, "ha_wrong-0123456789abcdef");
        for (var i = 0; i < 300; i++) await LoadAsync(guessing, Cluster);

        Assert.Equal(HttpStatusCode.TooManyRequests, await LoadAsync(guessing, Cluster));
        Assert.Equal(HttpStatusCode.OK, await LoadAsync(guessing, Ready));
        using var right = scene.Lab.Client.ToApi(scene.S1, GuardedScene.Token);
        Assert.Equal(HttpStatusCode.OK, await LoadAsync(right, Cluster));
        var page = await scene.Dashboard.SignInAsync();
        await page.Context.CloseAsync();
    });

    [Fact]
    public Task SignOutInOneTab_EndsTheOther_AndTheOldCookieOpensNothing() => scene.HoldsAsync(output, async () =>
    {
        var page = await scene.Dashboard.SignInAsync();
        var other = await page.Context.NewPageAsync();
        await other.GotoAsync(page.Url);
        await other.Locator("button:enabled", new() { HasText = "standby …" }).First.WaitForAsync();
        var cookies = string.Join("; ",
            (await page.Context.CookiesAsync()).Select(static one => $"{one.Name}={one.Value}"));
        var key = await page.EvaluateAsync<string>("name => localStorage.getItem(name)", SessionKey);
        Assert.Equal(HttpStatusCode.OK, await OpenAsync(cookies, key));

        await page.GetByRole(AriaRole.Button, new() { Name = "Sign out" }).ClickAsync();

        await Assertions.Expect(other.GetByLabel("API token")).ToBeVisibleAsync();
        Assert.Equal(HttpStatusCode.Found, await OpenAsync(cookies, key));
        await page.Context.CloseAsync();
    });

    [Theory]
    [InlineData("http://192.168.1.202:9000/")]
    [InlineData("http://192.168.1.100/")]
    [InlineData("http://127.0.0.1:9000/")]
    public Task WebhookToTheNodeItselfOrAVirtualAddress_IsRefused(string url) => scene.HoldsAsync(output, async () =>
    {
        using var api = scene.Lab.Client.ToApi(scene.S1, GuardedScene.Token);
        using var webhook = new StringContent($$"""{"url":"{{url}}"}""", Encoding.UTF8, "application/json");
        using var response = await api.PostAsync("/api/v1/webhooks", webhook);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains("Webhooks:AllowLoopback", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    });

    [Fact]
    public Task StreamAfterTheLast_TooLongAndTooLarge_AreReported() => scene.HoldsAsync(output, async () =>
    {
        using var api = scene.S1.Node.ToApi(scene.S1, GuardedScene.Token);
        using var much = new StringContent(
            $$"""{"reason":"{{new string('x', 70_000)}}"}""", Encoding.UTF8, "application/json");
        await AssertProblemAsync(await api.PutAsync("/api/v1/maintenance", much), HttpStatusCode.RequestEntityTooLarge);
        await AssertProblemAsync(await api.GetAsync($"/api/v1/events?q={new string('x', 9000)}"),
            HttpStatusCode.RequestUriTooLong);

        // The dashboards follow too.
        using var following = new HttpMessageInvoker(scene.S1.Node.Handler());
        var streams = new List<ClientWebSocket>();
        // Slower than the limit of 50 requests per second, which would refuse a stream too.
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
        try
        {
            while (streams.Count <= 200 && await pace.WaitForNextTickAsync()) streams.Add(await FollowAsync(following));
        }
        catch (WebSocketException)
        {
            // This one was refused.
        }

        Assert.InRange(streams.Count, 190, 200);
        using var upgrade = new HttpRequestMessage(HttpMethod.Get, "/hubs/cluster");
        foreach (var (name, value) in new[]
        {
            ("Connection", "Upgrade"), ("Upgrade", "websocket"), ("Sec-WebSocket-Version", "13"),
            ("Sec-WebSocket-Key", "AAAAAAAAAAAAAAAAAAAAAA=="),
        }) upgrade.Headers.TryAddWithoutValidation(name, value);
        await AssertProblemAsync(await api.SendAsync(upgrade), HttpStatusCode.TooManyRequests);
        streams.ForEach(static one => one.Dispose());
    });

    [Fact]
    public Task MalformedPackets_AreReportedWithTheirSender() => scene.HoldsAsync(output, () =>
    {
        var from = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(from) < TimeSpan.FromSeconds(3))
            scene.Lab.Client.SendDatagram(scene.S1.Node.Address, 694, "no packet of Heartbeat"u8);

        GuardedScene.WaitUntil(() => scene.S1.Saw(EventKind.MalformedPacket,
            one => one.Fact("source")?.Contains(scene.Lab.Client.Address, StringComparison.Ordinal) == true),
            "no event names the sender");
        return Task.CompletedTask;
    });

    [Fact]
    public void NothingListens_ThatTheManualDoesNotName()
    {
        var manual = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/operating/security.md"))
            .Split("## Network ports")[1].Split("\n## ")[0];
        var listening = scene.S1.Node.Run("ss", "-Hlntup").Split('\n').Where(static line =>
            line.Contains("\"ha-", StringComparison.Ordinal)).Select(static line =>
        {
            var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            return $"| {words[4].Split(':')[^1]}/{words[0]}{(words[0] == "udp" ? " (`udpport`)" : "")} "
                + $"| {line.Split('"')[1]} |";
        }).Distinct().ToList();

        // Packets leave by a port that the kernel chooses, above 10000 in the lab; nothing is read there.
        listening.RemoveAll(static one => one.Contains("/udp", StringComparison.Ordinal)
            && int.Parse(one[2..one.IndexOf('/', StringComparison.Ordinal)], CultureInfo.InvariantCulture) >= 10_000);
        Assert.Equal(3, listening.Count);
        Assert.All(listening, one => Assert.Contains(one, manual, StringComparison.Ordinal));
    }

    [Fact]
    public void DatabasesAndTheirLogs_AreTheOwnersAlone()
    {
        var files = Directory.GetFiles(scene.S1.Node.PathOf("/var/lib/ha-appliance/api"), "*.db*");
        Assert.Contains(files, static one => one.EndsWith("-wal", StringComparison.Ordinal));
        Assert.All(files.Where(static one => !one.EndsWith(".lock", StringComparison.Ordinal)), static one =>
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(one)));
    }

    private async Task<ClientWebSocket> FollowAsync(HttpMessageInvoker invoker)
    {
        var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Authorization", "Bearer " + GuardedScene.Token);
        await socket.ConnectAsync(new Uri($"wss://{scene.S1.Node.Address}:{HaNode.ApiPort}/hubs/cluster"), invoker,
            CancellationToken.None);
        await socket.SendAsync(Encoding.UTF8.GetBytes("{\"protocol\":\"json\",\"version\":1}\u001e"),
            WebSocketMessageType.Text, endOfMessage: true, CancellationToken.None);
        return socket;
    }

    private async Task<HttpStatusCode> OpenAsync(string cookies, string key)
    {
        using var browser = scene.Lab.Client.ToDashboard(scene.S1);
        browser.DefaultRequestHeaders.Add("Cookie", cookies);
        browser.DefaultRequestHeaders.Add(SessionKey, key);
        return await LoadAsync(browser, "/");
    }

    private static async Task<HttpStatusCode> LoadAsync(HttpClient client, string path)
    {
        using var response = await client.GetAsync(path);
        return response.StatusCode;
    }

    private static HttpStatusCode? TryAsk(HttpClient client, string path)
    {
        try
        {
            return LoadAsync(client, path).GetAwaiter().GetResult();
        }
        catch (Exception refused) when (refused is HttpRequestException or SocketException)
        {
            return null; // there was no place for it
        }
    }

    private static async Task SendAsync(Stream connection, byte[] bytes)
    {
        try
        {
            await connection.WriteAsync(bytes);
        }
        catch (IOException)
        {
            // It has its answer already.
        }
    }

    private static async Task<string> RespondAsync(Stream connection)
    {
        var response = new byte[4096];
        var length = await connection.ReadAsync(response);
        return Encoding.UTF8.GetString(response, 0, length);
    }

    private static async Task AssertProblemAsync(HttpResponseMessage response, HttpStatusCode status)
    {
        using (response)
        {
            Assert.Equal(status, response.StatusCode);
            Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
        }
    }
}
