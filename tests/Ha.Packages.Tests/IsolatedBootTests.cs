using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Reporting;

namespace Ha.Packages.Tests;

public sealed class IsolatedBootTests : PackageScenario
{
    [Fact]
    public void StandbyThatBootsWithoutANetwork_AlertsNoOutage_WhenTheNetworkReturns()
    {
        BootCluster();
        WaitForDashboards();
        // The time in which the prepared disks were off is an outage.
        Eventually(() => Incidents(S1) is [_, ..] all && all.TrueForAll(static one => one.IsClosed), S1.StatusText);
        using var receiver = new WebhookReceiver(Lab.Gateway);
        Webhooks(S1, "--json", new JsonObject { ["url"] = receiver.Url, ["content"] = "incidents" }.ToJsonString());
        Eventually(() => Webhooks(S2).Contains(Lab.Gateway.Address, StringComparison.Ordinal), S2.StatusText);
        WaitUntilReadyForFailover(S2);

        S2.Host.Die();
        Lab.Switch.Cut(S2.Host);
        S2.Boot();
        Eventually(() => Incidents(S2).Exists(static one => one is { IsClosed: false, AlertSeverity: not null }),
            S2.StatusText);
        LabClock.Pause(TimeSpan.FromSeconds(8));
        // The receiver becomes reachable before the peer.
        S2.Run("nft", "table ip late { chain input { type filter hook input priority 0; udp dport 694 drop; }; }");
        Lab.Switch.Heal();
        LabClock.Pause(TimeSpan.FromSeconds(1.5));
        S2.Run("nft", "delete table ip late");

        Eventually(() => ReceivedAlert.Of(receiver).Exists(static alert => alert.Incident.IsClosed), S1.StatusText);
        Assert.All(ReceivedAlert.Of(receiver), static alert => Assert.Empty(alert.Incident.Outages));
    }

    private string Webhooks(Server on, params string[] options) => Lab.Client.Run(["curl", "-ks", "--fail-with-body",
        "--oauth2-bearer", on.Run("cat", "/etc/ha-appliance/api-token").Trim(), .. options,
        $"https://{on.Host.Address}:8443/api/v1/webhooks"]);
}
