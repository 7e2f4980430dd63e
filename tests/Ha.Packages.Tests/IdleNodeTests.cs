using Ha.Lab.Hosts;

namespace Ha.Packages.Tests;

/// <summary>What a node keeps in memory while no operator uses it.</summary>
public sealed class IdleNodeTests : PackageScenario
{
    private const string Call =
        "curl -sfk -H \"Authorization: Bearer $(cat /etc/ha-appliance/api-token)\" https://127.0.0.1:8443";

    [Fact]
    public void IdleNode_RunsNoDashboard_AndStartsItOnDemand()
    {
        BootBoth();
        FollowReadme();
        WaitUntilServedBy(S1);
        Eventually(() => S1.Try("bash", "-c", $"{Call}/api/v1/webhooks --json "
            + $"'{{\"url\": \"http://{Lab.Client.Address}/\", \"format\": \"slack\"}}'").ExitCode == 0, Journal);
        Eventually(() => S2.Try("bash", "-c", $"{Call}/api/v1/webhooks | grep -q slack").ExitCode == 0, Journal);
        S2.Run("systemctl", "restart", "ha-api", "ha-web");

        Eventually(() => S2.Try("pgrep", "-u", "ha-web", "systemd-socket").ExitCode == 0, Journal);
        Assert.Empty(S2.Processes("ha-web"));
        Assert.Equal("active\n", S2.Run("systemctl", "is-active", "ha-web"));
        S2.Shell($"{Call}/api/v1/events && {Call}/openapi/v1.json");

        S1.Host.Die();
        WaitUntilServedBy(S2);
        Assert.Equal(0, RequestSignInPage(8080));

        // An idle dashboard follows its settings and its unit like a running one.
        S2.Shell("printf 'HA_WEB_URLS=https://*:8081\\nHA_WEB_IDLE_TIMEOUT=1\\n' >>/etc/default/ha-web");
        S2.Run("systemctl", "restart", "ha-web");
        Eventually(() => S2.Try("pgrep", "-u", "ha-web", "systemd-socket").ExitCode == 0, Journal);
        Assert.Equal((0, 7), (RequestSignInPage(8081), RequestSignInPage(8080)));
        Eventually(() => S2.Processes("ha-web").Count == 0, Journal);
        S2.Run("systemctl", "stop", "ha-web");
        Assert.Equal(7, RequestSignInPage(8081));
        Assert.Equal("Result=success\nNRestarts=0\n", S2.Run("systemctl", "show", "-p", "Result,NRestarts", "ha-web"));
    }

    /// <returns>The exit code of curl: 7 if the connection is refused.</returns>
    private int RequestSignInPage(int port) =>
        Lab.Client.Try("curl", "-sfk", $"https://{Laboratory.VirtualAddress}:{port}/sign-in").ExitCode;

    private string Journal() => S2.Shell("journalctl --no-pager -n 40 -u ha-api -u ha-web");
}
