using System.Diagnostics;
using System.Net;
using System.Net.WebSockets;
using System.Text.Json;
using Ha.Api.Access.Networks;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static Ha.Api.Tests.SignIn.SignInSteps;

namespace Ha.Api.Tests;

/// <summary>Which addresses the API admits, and <c>ha-api network</c>.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class NetworkTests
{
    private const string Office = "203.0.113.0/24", InOffice = "203.0.113.7";

    [Fact]
    public async Task NewInstallation_AdmitsPrivateNetworksAndTheNodes_AndNoOtherAddress()
    {
        var cluster = Sample.Cluster();
        var peer = cluster.Nodes[1] with
        {
            DefaultRouteSources = ["2001:db8:2::2"],
            Links = [new() { Medium = "", Destination = "198.51.100.2", State = LinkState.Up, PacketsReceived = 1 }],
        };
        await using var api = await ApiApplication.StartAsync(
            before: api => api.Agent.Show(cluster with { Nodes = [cluster.Nodes[0], peer] }));
        // Neither a restart nor the loss of files is an upgrade.
        await api.RestartProgramAsync(
            () => Array.ForEach(Directory.GetFiles(api.StateFile(""), "networks*"), File.Delete));
        await api.StateIsKnownAsync();

        foreach (var address in (string[])
        [
            "10.9.9.9", "172.31.0.1", "192.168.7.7", "100.127.0.1", "169.254.1.1", "::1", "fe80::1%1", "fd12::1",
            "::ffff:10.9.9.9", "198.51.100.2", "::ffff:198.51.100.2", "2001:db8:2::2",
        ])
            Assert.Equal((address, 200), (address, await StatusAsync(api, address)));
        foreach (var address in (string[])
            [InOffice, $"::ffff:{InOffice}", "172.32.0.1", "100.128.0.1", "198.51.100.3", "2001:db8:2::3", "::a09:909"])
            Assert.Equal((address, 403), (address, await StatusAsync(api, address)));
    }

    [Fact]
    public async Task RefusedVisitor_GetsOnlyTheCommand_WhateverThePathTokenHeadersAndBody()
    {
        await using var api = await ApiApplication.StartAsync();
        using var client = new HttpClient { BaseAddress = api.Address };
        client.DefaultRequestHeaders.Authorization = new("Bearer", api.Token);
        client.DefaultRequestHeaders.Add("X-Forwarded-For", "127.0.0.1");
        using var visit = Visitor.Begin(api, InOffice);

        foreach (var path in (string[])
        [
            "/api/v1/cluster", "/metrics", "/health/live", "/swagger", "/openapi/v1.json", "/hubs/cluster",
            "/auth/v1/networks", "/auth/v1/password", "/unknown",
        ])
        {
            using var response = await (path == "/auth/v1/password"
                ? client.PostAsync(path, CommandTests.Json("{")) : client.GetAsync(path));
            var problem = await ApiApplication.ProblemAsync(response, HttpStatusCode.Forbidden, "network-not-admitted");
            Assert.EndsWith($"ha-agent network add {InOffice}", problem.Detail, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Command_AppliesOnEveryNodeBeforeItEnds_AndARemovalClosesOpenConnections()
    {
        await using var s1 = await StartNodeAsync("s1");
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);

        Assert.Equal((0, $"2001:db8::1/128 {Office}"), await RunAsync(s1, "add", Office, "2001:DB8:0::1"));
        Assert.Equal((200, 200), (await StatusAsync(s1, InOffice), await StatusAsync(s2, InOffice)));
        Assert.Equal((0, $"2001:db8::1/128 {Office}"), await RunAsync(s2, "list"));
        var visit = Visitor.Begin(s1, InOffice);
        await using var hub = await HubClient.ConnectAsync(s1);
        await hub.SnapshotAsync();

        Assert.Equal((1, ""), await RunAsync(s2, "remove", Office, "198.51.100.0/24"));
        Assert.Equal((0, "2001:db8::1/128"), await RunAsync(s2, "remove", Office));
        await Until.TrueAsync(() => hub.IsClosed, "the hub's connection is closed");
        await Assert.ThrowsAsync<WebSocketException>(() => HubClient.ConnectAsync(s1));
        visit.Dispose();
        Assert.Equal(0, (await RunAsync(s1, "add", Office)).ExitCode);
        Assert.Equal(200, await StatusAsync(s2, InOffice));
        Assert.Contains(await s2.AuditAsync(),
            static entry => entry is { Request: "ha-api network remove", Changes: [{ Name: Office }] });
    }

    [Fact]
    public async Task UpgradedCluster_AdmitsEveryoneAlsoOnANewNode_UntilTheRemoval_WhichALaterUpgradeKeeps()
    {
        await using var s1 = await StartUpgradedAsync();
        await using var s2 = await StartNodeAsync("s2");
        Assert.Equal((200, 200), (await StatusAsync(s1, InOffice), await StatusAsync(s1, "2001:db8::1")));
        Connect(s1, s2, view: 2);
        await Until.TrueAsync(async () => await StatusAsync(s2, InOffice) == 200, "the new node has the setting");

        Assert.Equal((0, ""), await RunAsync(s2, "remove", "0.0.0.0/0", "::/0"));
        await using var late = await StartUpgradedAsync();
        Connect(late, s2, view: 3);
        await Until.TrueAsync(
            () => !NetworkStore.AdmittedIn(late.Parts.GetRequiredService<NetworkStore>().All).Any(),
            "the removal wins");
        await s1.RestartProgramAsync();

        Assert.Equal((403, 403), (await StatusAsync(s1, InOffice), await StatusAsync(s2, InOffice)));
    }

    [Fact]
    public async Task UpgradedNode_ThatLosesItsList_DoesNotAdmitEveryoneAgain()
    {
        await using var api = await StartUpgradedAsync();

        await api.RestartProgramAsync(() => File.Delete(api.StateFile(NetworkStore.FileName)));

        Assert.Equal(403, await StatusAsync(api, InOffice));
    }

    [Fact]
    public async Task NewCluster_StaysClosedWhenANodeIsUpgraded_UntilRootOpensIt()
    {
        await using var s1 = await ApiApplication.StartAsync(["--Api:IsNewCluster=true"]);
        await using var s2 = await StartUpgradedAsync();
        Connect(s1, s2, view: 2);

        await Until.TrueAsync(async () => await StatusAsync(s2, InOffice) == 403, "the upgrade's grant is void");
        Assert.Equal(403, await StatusAsync(s1, InOffice));
        Assert.Equal((0, "0.0.0.0/0"), await RunAsync(s2, "add", "0.0.0.0/0"));
        await s1.RestartProgramAsync();
        Assert.Equal(200, await StatusAsync(s1, InOffice));
    }

    [Fact]
    public async Task ApplianceDocument_AddsExportsAndPrunesNetworks()
    {
        await using var api = await StartNodeAsync("s1");
        api.Agent.OnLoadBalancer = LoadBalancer.SampleLoadBalancer.RespondAsync;

        Assert.Equal(422, await PutAsync($"\"{Office}\", \"10\"", ""));
        Assert.Equal(409, await PutAsync($"\"{Office}\"", "?force=true"));
        Assert.Equal(403, await StatusAsync(api, InOffice));
        Assert.Equal(200, await PutAsync($"\"{Office}\"", "?confirm=true"));
        Assert.Equal(200, await PutAsync("", ""));
        var export = JsonElement.Parse(await api.Client.GetStringAsync("/api/v1/appliance"));
        Assert.Equal(Office, Assert.Single(export.GetProperty("admittedNetworks").EnumerateArray()).GetString());
        Assert.Equal(200, await StatusAsync(api, InOffice));
        Assert.Equal(200, await PutAsync("", "?prune=true"));
        Assert.Equal(403, await StatusAsync(api, InOffice));

        Task<int> PutAsync(string networks, string query) => api.Client.PutAsync($"/api/v1/appliance{query}",
            new StringContent($$"""{ "admittedNetworks": [{{networks}}] }""")).StatusAsync();
    }

    [Theory]
    [InlineData("")]
    [InlineData("add")]
    [InlineData("list 203.0.113.0/24")]
    [InlineData("add 10")]
    [InlineData("add 010.0.0.1")]
    [InlineData("add 203.0.113.7/2")]
    [InlineData("add 203.0.113.0/33")]
    [InlineData("add ::ffff:203.0.113.7")]
    [InlineData("add office.example")]
    public void UnclearNetwork_IsAUsageError(string words) => Assert.Equal(
        Verb.Wrong, CommandLine.Parse(["network", .. words.Split(' ', StringSplitOptions.RemoveEmptyEntries)]).Verb);

    private static Task<ApiApplication> StartUpgradedAsync() => ApiApplication.StartAsync(before: static api =>
    {
        Directory.CreateDirectory(api.StateFile(""));
        File.Copy(Path.Combine(AppContext.BaseDirectory, "releases/d9006713/var/lib/ha-api/api/history.db"),
            api.StateFile("history.db"));
    });

    private static async Task<int> StatusAsync(ApiApplication api, string visitor)
    {
        using var client = new HttpClient { BaseAddress = api.Address };
        using var visit = Visitor.Begin(api, visitor);
        return await client.GetAsync("/health/live").StatusAsync();
    }

    private static async Task<(int ExitCode, string Networks)> RunAsync(ApiApplication api, params string[] words)
    {
        using var output = new StringWriter();
        var line = CommandLine.Parse(["network", .. words, "--state-dir", api.StateDirectory,
            "--runtime-dir", api.RuntimeDirectory, "--Api:RenewalSeconds=60"]);
        return (await Startup.RunAsync(line, output, TextWriter.Null), $"{output}".Trim().Replace('\n', ' '));
    }

    /// <summary>Gives each connection another address, before any middleware runs.</summary>
    private sealed class Visitor(IPAddress address) : IObserver<KeyValuePair<string, object?>>
    {
        public static IDisposable Begin(ApiApplication api, string address) =>
            api.Parts.GetRequiredService<DiagnosticListener>().Subscribe(new Visitor(IPAddress.Parse(address)));

        public void OnNext(KeyValuePair<string, object?> value)
        {
            if (value is { Key: "Microsoft.AspNetCore.Hosting.HttpRequestIn.Start", Value: HttpContext request })
                request.Connection.RemoteIpAddress = address;
        }

        public void OnCompleted()
        {
        }

        public void OnError(Exception error)
        {
        }
    }
}
