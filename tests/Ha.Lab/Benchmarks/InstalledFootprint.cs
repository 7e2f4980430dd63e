using System.Globalization;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Benchmarks;

/// <summary>The memory and CPU time of the package's programs on one server, and what their start costs.</summary>
internal sealed class InstalledFootprint(Server server, Results results)
{
    private const string Product = HaApplianceSoftware.Product;

    /// <summary>The name that the kernel gives systemd-socket-activate.</summary>
    private const string Activator = "systemd-socket-";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(90);

    /// <summary>Each program with its processes, and all together.</summary>
    internal static (string What, string[] Processes)[] Programs { get; } =
    [
        ("cluster daemon", ["ha-agent"]), ("ha-api", ["ha-api"]), ("ha-web", ["ha-web", Activator]),
        ("all programs", ["ha-agent", "ha-api", "ha-web", Activator]),
    ];

    private string Token => server.Run("cat", "/etc/ha-appliance/api-token").Trim();

    internal void MeasureApiStart()
    {
        string[] request =
            ["curl", "-sfk", "--oauth2-bearer", Token, $"https://{server.Host.Address}:8443/api/v1/cluster"];
        server.Run("systemctl", "restart", "ha-api");
        LabClock.WaitUntil(() =>
        {
            LabClock.Pause(TimeSpan.FromMilliseconds(50));
            return server.Host.Lab.Client.Try(request).ExitCode == 0;
        }, WaitTimeout, static () => "ha-api did not respond");
        results.Add("ha-api: CPU time until its first response, s", Product,
            ProcessCost.Of(server.Processes("ha-api")).ProcessorNanoseconds / 1e9);
    }

    /// <summary>Adds a receiver of alerts on the client.</summary>
    internal WebhookReceiver AddReceiver()
    {
        var client = server.Host.Lab.Client;
        var receiver = new WebhookReceiver(client);
        client.Run("curl", "-sfk", "--oauth2-bearer", Token, $"https://{server.Host.Address}:8443/api/v1/webhooks",
            "--json", $$"""{"url":"{{receiver.Url}}","format":"slack"}""");
        return receiver;
    }

    /// <summary>Makes the dashboard idle without waiting for its timeout.</summary>
    internal void MakeDashboardIdle()
    {
        if (server.Processes(Activator).Count == 0) server.Run("systemctl", "restart", "ha-web");
        LabClock.WaitUntil(() => server.Processes(Activator).Count > 0, WaitTimeout, static () => "ha-web is not idle");
    }

    /// <summary>Call when the virtual IP has just come to this server, whose dashboard is idle.</summary>
    internal void MeasureFirstPage() => results.Add("first page of an idle dashboard after a failover, s", Product,
        double.Parse(server.Host.Lab.Client.Run("curl", "-sfkLo", "/dev/null", "-w", "%{time_total}",
            $"https://{Laboratory.VirtualAddress}:8080/"), CultureInfo.InvariantCulture));

    /// <summary>Signs in, and leaves the overview open.</summary>
    internal ClientChromium OpenDashboard()
    {
        var browser = new ClientChromium(server.Host.Lab, $"https://{server.Host.Address}:8080/");
        browser.WaitUntil("document.querySelector('#token')");
        browser.Evaluate($"token.value = '{Token}'; token.form.requestSubmit()");
        browser.WaitUntil("document.querySelector('.account-link')");
        return browser;
    }
}
