using System.Net;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary>The commands for users, tokens and receivers, and a team that is limited to its services.</summary>
public sealed class TeamTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Port = Laboratory.VirtualAddress + ":8081", Server = "192.168.1.2:80";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void TokenFromTheCommandLine_ManagesOnlyItsOwnServices_OnTheOtherNode()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Failback);
        S1.KeepApi();
        S2.KeepApi();
        new LoadBalancerClient(S1.Node).WaitUntilCurrent();
        Run($"ha-agent service add vault --listen {Port} --host vault.example.test --server {Server}");
        var token =
            Run("ha-agent token add ci --allow operate --service 'shop-*' --host '*.example.test' --expires 1d");
        using var team = new RestClient(S2.Node, token.Trim());
        LabClock.WaitUntil(() => team.TryGet("/api/v1/services")?.Status == HttpStatusCode.OK, Soon,
            static () => "s2 does not accept the token");

        Assert.Equal(HttpStatusCode.Forbidden, Add("vault.example.test", "192.168.1.2:81"));
        Assert.Equal(HttpStatusCode.Forbidden, Add("shop.example.test", Server));
        Assert.Equal(HttpStatusCode.OK, Add("shop.example.test", "192.168.1.2:81"));
        Assert.Equal(HttpStatusCode.OK, team.TryGet("/api/v1/services/shop-web/requests")!.Status);
        Assert.Equal(HttpStatusCode.Forbidden, team.TryGet("/api/v1/services/vault/requests")!.Status);
        Assert.DoesNotContain("vault", team.TryGet("/api/v1/cluster")!.Body + team.TryGet("/api/v1/haproxy")!.Body);
        Run("ha-agent token set ci --host shop.example.test && ha-agent token list && ha-agent token remove ci");

        Run("echo correct horse battery | ha-agent user add anna --role operator --service shop");
        Assert.Equal(4, S1.Cli("user", "set", "anna", "--role", "administrator").ExitCode);
        Run("echo another long passphrase | ha-agent user set anna --unlimited --reset-password");
        Run("ha-agent user list && ha-agent user remove anna");

        using var receiver = new WebhookReceiver(Cluster.Lab.Gateway);
        Run($"echo {receiver.Url} | ha-agent receiver add chat --format slack");
        Run("ha-agent receiver set chat --severity error && ha-agent receiver test chat && ha-agent receiver list");
        Assert.NotEmpty(receiver.Messages);
        receiver.IsUnavailable = true;
        Assert.Equal(1, S1.Cli("receiver", "test", "chat").ExitCode);
        Run("ha-agent receiver remove chat");

        HttpStatusCode Add(string host, string server)
        {
            var answer = team.Post("/api/v1/services?wait=true", $$"""
                { "id": "shop-web", "listen": ["{{Port}}"], "hosts": ["{{host}}"], "paths": ["/login"],
                  "servers": [{ "address": "{{server}}" }] }
                """);
            Print(answer.Body);
            return answer.Status;
        }
    }

    private string Run(string line)
    {
        var printed = S1.Node.Run("sh", "-c", line);
        Print($"s1# {line}\n{printed}");
        return printed;
    }
}
