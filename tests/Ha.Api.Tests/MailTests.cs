using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>Mail against a real SMTP server, aiosmtpd (see mail-server.py).</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class MailTests : IDisposable
{
    private const string Reply = "the words of the server";

    private readonly string directory = Directory.CreateTempSubdirectory("ha-mail-").FullName;
    private readonly WebhookOptions options = new();
    private readonly SettingsNode node = new();
    private Process? server;

    [Theory]
    [InlineData("plain", false, null, "message night@example.com clear")]
    [InlineData("starttls", false, null, "message night@example.com clear")]
    [InlineData("starttls", true, null, "message night@example.com tls")]
    [InlineData("starttls", false, "right-password", "login PLAIN tls|message night@example.com tls")]
    [InlineData("implicit", false, "right-password", "login PLAIN tls|message night@example.com tls")]
    public async Task Message_IsDelivered_WithTlsWhenItIsSetOrThereIsAPassword(
        string mode, bool mailTls, string? password, string received)
    {
        await StartAsync(mode, password);
        options.MailTls = mailTls;

        Assert.True((await SendAsync()).IsSuccess);
        Assert.Equal(received.Split('|'), await StopAsync());
    }

    [Fact]
    public async Task PasswordFile_IsReadInUtf16_AndRejectedInLatin1()
    {
        await StartAsync("starttls", "right-password");

        await File.WriteAllTextAsync(options.MailPasswordFile!, "pässword", Encoding.Latin1);
        Assert.Contains(options.MailPasswordFile!, (await Assert.ThrowsAsync<MailException>(() => SendAsync())).Message,
            StringComparison.Ordinal);
        await File.WriteAllTextAsync(options.MailPasswordFile!, "right-password", Encoding.Unicode);
        Assert.True((await SendAsync()).IsSuccess);
        Assert.Equal(["login PLAIN tls", "message night@example.com tls"], await StopAsync());
    }

    [Theory]
    [InlineData(false, "right-password")]
    [InlineData(true, null)]
    public async Task ServerWithoutTls_GetsNeitherPasswordNorMessage(bool mailTls, string? password)
    {
        await StartAsync("plain", password);
        options.MailTls = mailTls;

        await Assert.ThrowsAsync<MailException>(() => SendAsync());
        Assert.Empty(await StopAsync());
    }

    [Theory]
    [InlineData("starttls", false)]
    [InlineData("implicit", false)]
    [InlineData("starttls", true)]
    public async Task CertificateOfAnUnknownAuthorityOrAnotherName_GetsNoPassword(string mode, bool otherName)
    {
        await StartAsync(mode, "right-password", otherName ? "127.0.0.9" : "127.0.0.1");
        if (!otherName) options.MailCaFile = null;

        await Assert.ThrowsAsync<MailException>(() => SendAsync());
        Assert.Empty(await StopAsync());
    }

    [Theory]
    [InlineData("wrong-password", 535, true)]
    [InlineData("later-password", 454, false)]
    public async Task FailedLogin_SendsNothing_AndShowsTheReplyWithoutThePassword(
        string password, int code, bool isRefusal)
    {
        await StartAsync("starttls", password);

        var response = await SendAsync();

        Assert.Equal((code, isRefusal, $"***: {Reply}"), (response.Status, response.IsRefusal, response.MailReply));
        Assert.Equal(["login PLAIN tls"], await StopAsync());
    }

    [Fact]
    public async Task OnlyReplyCodesFrom500_Reject()
    {
        await StartAsync("plain");

        foreach (var code in new[] { 410, 421, 432, 450, 451, 452, 454, 455, 500, 503, 521, 530, 550, 554 })
        {
            var response = await SendAsync($"{code}@example.com");
            Assert.Equal((code, code >= 500, false, Reply),
                (response.Status, response.IsRefusal, response.IsGone, response.MailReply));
        }
    }

    [Fact]
    public async Task AlertThatGets421_StaysQueued_AndShowsTheReply()
    {
        await StartAsync("plain");
        await using var api = await ApiApplication.StartAsync(
            [$"--Webhooks:MailServer={options.MailServer}", "--Webhooks:FirstRetryMs=1", "--Webhooks:SyncWaitMs=0"]);
        using var made = await api.Client.PostAsync("/api/v1/webhooks",
            CommandTests.Json("""{"url":"mailto:421@example.com","format":"mail","content":"events"}"""));
        var path = $"/api/v1/webhooks/{(await made.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook))!.Id}/deliveries";

        api.Agent.Append(Sample.Event(1, EventKind.NodeDead) with { At = DateTimeOffset.UtcNow });

        WebhookDelivery? delivery = null;
        await Until.TrueAsync(async () =>
            (delivery = (await api.GetAsync(path, ApiJson.Shared.PageWebhookDelivery)).Items.SingleOrDefault())
                is { Attempts: > 4 } or { State: not DeliveryState.Pending }, "five attempts");
        Assert.Equal((DeliveryState.Pending, 421), (delivery!.State, delivery.LastStatus));
        Assert.Contains(Reply, delivery.LastError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task LoginThatMicrosoft365Rejects_GetsTheRemedy()
    {
        await StartAsync("starttls", "basic-password");

        var response = await SendAsync();

        Assert.Equal(550, response.Status);
        Assert.Contains("connector", response.MailReply, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mail.example.test", null, MailTlsMode.StartTls)]
    [InlineData("192.168.1.2:25", null, MailTlsMode.StartTls)]
    [InlineData("127.0.0.1:25", null, MailTlsMode.None)]
    [InlineData("mail.example.test", false, MailTlsMode.None)]
    public void ServerOfTheNode_NeedsTlsByDefault_ExceptOnLoopback(string host, bool? mailTls, MailTlsMode tls) =>
        Assert.Equal(tls, new WebhookOptions { MailServer = host, MailTls = mailTls }.NodeMailServer()!.Tls);

    [Fact]
    public void Port465_MeansImplicitTls() =>
        Assert.Equal(MailTlsMode.Implicit,
            new WebhookOptions { MailServer = "mail:465", MailTls = true }.NodeMailServer()!.Tls);

    [Theory]
    [InlineData("starttls", MailTlsMode.StartTls)]
    [InlineData("implicit", MailTlsMode.Implicit)]
    [InlineData("starttls", MailTlsMode.None)]
    public async Task ServerOfTheCluster_IsUsedWithItsOwnLoginAndCa_AndAlwaysWithTls(string mode, MailTlsMode tls)
    {
        await StartAsync(mode, "wrong-password");
        node.Store.SetMailServer(await ClusterServerAsync() with { Tls = tls });
        (options.AllowLoopback, options.MailCaFile) = (true, null);

        Assert.True((await SendAsync()).IsSuccess);
        Assert.Equal(["login PLAIN tls", "message night@example.com tls"], await StopAsync());
    }

    [Fact]
    public async Task ServerOfTheCluster_IsCheckedAgainstTheGuardWhenItIsUsed()
    {
        await StartAsync("starttls");
        node.Store.SetMailServer(await ClusterServerAsync());

        await Assert.ThrowsAsync<MailException>(() => SendAsync());
        Assert.Empty(await StopAsync());
    }

    [Fact]
    public async Task QueuedMail_IsSentAsSoonAsTheServerIsCorrected()
    {
        await StartAsync("starttls");
        await using var api = await ApiApplication.StartAsync(
            ["--Webhooks:AllowLoopback=true", "--Webhooks:FirstRetryMs=600000"]);
        var correct = await ClusterServerAsync();
        await SetServerAsync(api, correct with { CaCertificates = null });
        using var made = await api.Client.PostAsync(
            "/api/v1/webhooks", CommandTests.Json("""{"url":"mailto:night@example.com","format":"mail"}"""));
        var id = (await made.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook))!.Id;
        api.Parts.GetRequiredService<SqliteFile<WebhooksContext>>().Use(outbox =>
        {
            outbox.Deliveries.Add(new()
            {
                WebhookId = id, MessageId = "s1/5/1", Body = "text", State = DeliveryState.Pending,
                CreatedAtMicroseconds = DateTimeOffset.UtcNow.ToMicroseconds(),
                DeadlineMicroseconds = DateTimeOffset.UtcNow.AddDays(1).ToMicroseconds(),
            });
            outbox.SaveChanges();
        });
        api.Parts.GetRequiredService<OutboxSignal>().Raise();
        await Until.TrueAsync(async () => (await DeliveryAsync()).Attempts > 0, "the first attempt fails");

        await SetServerAsync(api, correct);

        await Until.TrueAsync(async () => (await DeliveryAsync()).State == DeliveryState.Delivered, "it is sent");

        async Task<WebhookDelivery> DeliveryAsync() =>
            (await api.GetAsync($"/api/v1/webhooks/{id}/deliveries", ApiJson.Shared.PageWebhookDelivery)).Items[0];
    }

    [Fact]
    public async Task RefusedIncidentAlert_IsSentAsSoonAsTheServerIsCorrected()
    {
        await StartAsync("starttls");
        await using var api = await ApiApplication.StartAsync(["--Webhooks:AllowLoopback=true",
            "--Webhooks:FirstRetryMs=1", "--Webhooks:SyncWaitMs=0", "--Webhooks:GroupWaitMs=0"]);
        var correct = await ClusterServerAsync();
        await SetServerAsync(api, correct with { Password = "wrong-password" });
        using var made = await api.Client.PostAsync(
            "/api/v1/webhooks", CommandTests.Json("""{"url":"mailto:night@example.com","format":"mail"}"""));
        var path = $"/api/v1/webhooks/{(await made.Content.ReadFromJsonAsync(ApiJson.Shared.Webhook))!.Id}/deliveries";
        api.Agent.Incidents = [AlertPair.Incident("a")];
        await ReachesAsync(DeliveryState.Dead);

        await SetServerAsync(api, correct);

        await ReachesAsync(DeliveryState.Delivered);

        Task ReachesAsync(DeliveryState state) => Until.TrueAsync(async () =>
            (await api.GetAsync(path, ApiJson.Shared.PageWebhookDelivery)).Items.Any(one => one.State == state),
            $"the alert is {state}");
    }

    public void Dispose()
    {
        server?.Kill();
        server?.Dispose();
        node.Dispose();
        Directory.Delete(directory, recursive: true);
    }

    private static Task<AlertSettingsOverview> SetServerAsync(ApiApplication api, MailServerSettings settings) =>
        AlertSettingsTests.PutAsync(
            api, "mail-server", JsonSerializer.Serialize(settings, HaJson.Default.MailServerSettings));

    private Task<WebhookResponse> SendAsync(string to = "night@example.com") =>
        new MailRequest(options, node.Store, Guards.Of(options, static () => []))
            .SendAsync($"mailto:{to}", "s1/5/1", "❌ node s1 is dead", CancellationToken.None);

    private async Task<MailServerSettings> ClusterServerAsync() => options.NodeMailServer()! with
    {
        Tls = MailTlsMode.StartTls, User = "alerts", Password = "right-password",
        CaCertificates = await File.ReadAllTextAsync(options.MailCaFile!),
    };

    private async Task StartAsync(string mode, string? password = null, string certified = "127.0.0.1")
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=mail", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Parse(certified));
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(DateTimeOffset.Now.AddDays(-1), DateTimeOffset.Now.AddDays(1));
        options.MailCaFile = await WriteAsync("ca.pem", certificate.ExportCertificatePem());
        var pem = await WriteAsync(
            "tls.pem", $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}");
        server = Process.Start(new ProcessStartInfo(
            "/usr/bin/python3", [Path.Combine(AppContext.BaseDirectory, "mail-server.py"), mode, pem])
        {
            UseShellExecute = false,
            RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
        })!;
        var port = await server.StandardOutput.ReadLineAsync();
        if (port is null) Assert.Fail($"Is python3-aiosmtpd installed? {await server.StandardError.ReadToEndAsync()}");
        options.MailServer = $"127.0.0.1:{port}";
        if (mode == "implicit") options.MailImplicitTls = true;
        if (password is not null)
            (options.MailUser, options.MailPasswordFile) = ("alerts", await WriteAsync("password", password + "\n"));
    }

    private async Task<string[]> StopAsync()
    {
        server!.StandardInput.Close();
        return (await server.StandardOutput.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private async Task<string> WriteAsync(string name, string text)
    {
        var path = Path.Combine(directory, name);
        await File.WriteAllTextAsync(path, text);
        return path;
    }
}
