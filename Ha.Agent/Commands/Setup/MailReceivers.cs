using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Ha.Core.Compatibility.Keepalived;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// Turns the recipients of <c>smtp_alert</c> into alert receivers, through the API that setup has started.
/// </summary>
internal static class MailReceivers
{
    private const int MaxAttempts = 60;

    /// <summary>A failure is only reported, because the node already serves.</summary>
    public static void Create(KeepalivedMail mail, DashboardKeys keys)
    {
        using var certificate = X509CertificateLoader.LoadPkcs12(keys.Certificate, password: null);
        using var handler = new SocketsHttpHandler { UseProxy = false };
        handler.SslOptions.RemoteCertificateValidationCallback =
            (_, presented, _, _) => presented?.GetRawCertData().SequenceEqual(certificate.RawData) == true;
        using var api = new HttpClient(handler) { BaseAddress = new($"{keys.Ports.ApiOf("127.0.0.1")}/api/v1/") };
        api.DefaultRequestHeaders.Authorization = new("Bearer", keys.Token);
        try
        {
            foreach (var address in mail.To) Add(api, address);
            Console.Out.WriteLine($"Alerts go to {string.Join(", ", mail.To)}.");
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException)
        {
            Console.Error.WriteLine(
                $"ha-agent: mail alerts are not set up ({e.Message}); add them on the dashboard's Alerts page");
        }
    }

    private static void Add(HttpClient api, string address)
    {
        var body = new JsonObject { ["url"] = $"mailto:{address}", ["format"] = "mail" };
        for (var attempt = 1; ; attempt++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "webhooks");
            request.Content = new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
            try
            {
                using var response = api.Send(request);
                response.EnsureSuccessStatusCode();
                return;
            }
            catch (HttpRequestException e) when (attempt < MaxAttempts
                && e is { HttpRequestError: HttpRequestError.ConnectionError }
                    or { StatusCode: HttpStatusCode.ServiceUnavailable })
            {
                Thread.Sleep(TimeSpan.FromSeconds(1));
            }
        }
    }
}
