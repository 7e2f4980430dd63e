using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Api.Alerts.Webhooks;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

// People read alerts in Slack, Teams and their mail, and want to know when it is over.
public sealed partial class WebhookTests
{
    [Theory]
    [InlineData("slack", "/text")]
    [InlineData("teams", "/attachments/0/content/body/0/inlines/0/text")]
    public async Task Channel_GetsOneSentence(string format, string where)
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        using var made = await api.Client.PostAsync(
            Path, CommandTests.Json($$"""{"url":"{{receiver.Url}}","format":"{{format}}","content":"events"}"""));
        Assert.True(made.IsSuccessStatusCode, await made.Content.ReadAsStringAsync());

        api.Agent.Append(Now(1, EventSeverity.Error));

        await Until.TrueAsync(() => receiver.Received.Length == 1, "it is told");
        var text = JsonElement.Parse(receiver.Received.Single().Body);
        foreach (var part in where.Split('/').Skip(1))
            text = int.TryParse(part, out var at) ? text[at] : text.GetProperty(part);
        Assert.StartsWith("❌ ", text.GetString(), StringComparison.Ordinal);
        Assert.Contains(Now(1).Sentence, text.GetString(), StringComparison.Ordinal);
        Assert.Contains(Now(1).Node, text.GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Teams_GetsUserTextAsPlainRuns_AndItsStatus202IsOnlyAnAcceptance()
    {
        const string Reason = "[click](http://example.com) **now** {{DATE(2026-01-01T00:00:00Z)}}";
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = _ => 202;
        await using var api = await ApiApplication.StartAsync(Local);
        using var made = await api.Client.PostAsync(
            Path, CommandTests.Json($$"""{"url":"{{receiver.Url}}","format":"teams","content":"events"}"""));
        var webhook = await made.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook);

        api.Agent.Append(Now(1) with { Sentence = Reason });
        await Until.TrueAsync(() => receiver.Received.Length == 1, "the card is sent");
        using var tested = await api.Client.PostAsync($"{Path}/{webhook!.Id}/test", null);

        var block = JsonNode.Parse(receiver.Received[0].Body)!["attachments"]![0]!["content"]!["body"]![0]!;
        var runs = block["inlines"]!.AsArray().Select(run => (string)run!["text"]!).ToList();
        Assert.Equal("RichTextBlock", (string)block["type"]!);
        Assert.Contains(Reason, string.Concat(runs), StringComparison.Ordinal);
        Assert.DoesNotContain(runs, run => run.Contains("{{", StringComparison.Ordinal));
        Assert.True(await tested.Content.ReadFromJsonAsync(ApiJson.Shared.WebhookTestResult)
            is { Delivered: true, Status: 202, Note: not null });
    }

    [Fact]
    public async Task WebhookDeletedOnAnotherNode_IsNotRetriedAnyMore()
    {
        await using var receiver = await Receiver.StartAsync();
        receiver.Answer = _ => 503;
        await using var one = await ApiApplication.StartAsync(Local);
        await using var two = await ApiApplication.StartAsync(
            Local, before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        one.Agent.Peers.Add(two.Agent);
        two.Agent.Peers.Add(one.Agent);
        await MakeAsync(one, receiver);
        one.Agent.Append(Now(1));
        await Until.TrueAsync(async () => receiver.Received.Length > 0 && await WebhooksOfAsync(two) is [_],
            "s1 retries, and s2 has the webhook");

        var id = (await two.GetAsync(Path, ApiJson.Shared.PageWebhook)).Items.Single().Id;
        using var deleted = await two.Client.DeleteAsync($"{Path}/{id}");

        await Until.TrueAsync(async () => await WebhooksOfAsync(one) is [], "s1 deletes the webhook");
        await Until.TrueAsync(() => !one.Parts.GetRequiredService<WebhookSender>().IsSending(id), "s1 stops");
        Assert.Empty(await WebhooksOfAsync(one));
    }

    [Fact]
    public async Task ReportedError_IsFollowedByARecoveryReport()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        using var made = await api.Client.PostAsync(
            Path, CommandTests.Json($$"""{"url":"{{receiver.Url}}","minimumSeverity":"error"}"""));
        Assert.True(made.IsSuccessStatusCode, await made.Content.ReadAsStringAsync());

        api.Agent.Append(
            Of(1, EventKind.GroupActive, "web", EventSeverity.Info),
            Of(2, EventKind.NodeDead, "s2", EventSeverity.Error),
            Of(3, EventKind.GroupActive, "web", EventSeverity.Info),
            Of(4, EventKind.NodeRestarted, "s2", EventSeverity.Info),
            Of(5, EventKind.GroupActive, "web", EventSeverity.Info),
            Of(6, EventKind.GroupFailed, "web", EventSeverity.Error));

        await Until.TrueAsync(() => receiver.Received.Length == 4, "it is told the end, too");
        Assert.Equal(["s1/5/2", "s1/5/3", "s1/5/4", "s1/5/6"], receiver.Received.Select(one => one.Id));
    }

    [Fact]
    public async Task Mail_GoesThroughTheServerOfTheSetting()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var mail = TakeMailAsync(server);
        await using var api = await ApiApplication.StartAsync(
            [.. Local, $"--Webhooks:MailServer={server.LocalEndpoint}"]);
        using var made = await api.Client.PostAsync(
            Path, CommandTests.Json("""{"url":"mailto:night@example.com","format":"mail"}"""));
        var webhook = await made.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook);

        using var tested = await api.Client.PostAsync($"{Path}/{webhook!.Id}/test", null);

        Assert.Contains("\"delivered\":true", await tested.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        var text = await mail;
        Assert.Contains("RCPT TO:<night@example.com>", text, StringComparison.Ordinal);
        Assert.Contains("this is a test", text, StringComparison.Ordinal);

        using var refused = await shared.Api.Client.PostAsync(
            Path, CommandTests.Json("""{"url":"mailto:night@example.com","format":"mail"}"""));
        var problem = await ApiApplication.ProblemAsync(refused, HttpStatusCode.BadRequest, "malformed-request");
        Assert.Equal("/url", Assert.Single(problem.Errors).Pointer);
    }

    private static ClusterEvent Of(int number, EventKind kind, string subject, EventSeverity severity) =>
        Now(number, severity) with { Kind = kind, Subject = subject };

    // As little of SMTP as a client needs.
    private static async Task<string> TakeMailAsync(TcpListener server)
    {
        using var client = await server.AcceptTcpClientAsync();
        using var reader = new StreamReader(client.GetStream(), Encoding.UTF8);
        await using var writer = new StreamWriter(client.GetStream(), Encoding.ASCII)
        {
            AutoFlush = true, NewLine = "\r\n",
        };
        var text = new StringBuilder();
        var isData = false;
        await writer.WriteLineAsync("220 mail");
        while (await reader.ReadLineAsync() is { } line)
        {
            text.AppendLine(line);
            if (isData && line != ".") continue;
            isData = line == "DATA";
            await writer.WriteLineAsync(isData ? "354 go on" : "250 ok");
            if (line is "." or "QUIT") break;
        }

        return text.ToString();
    }
}
