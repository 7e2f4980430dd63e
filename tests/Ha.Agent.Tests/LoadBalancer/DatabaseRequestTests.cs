using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

public sealed class DatabaseRequestTests : IDisposable
{
    private static readonly ServiceDefinition Unchecked = Site("db", 6379) with
    {
        Mode = ServiceMode.Tcp, Balance = BalanceMethod.First, Check = new() { Type = ServerCheckType.Redis },
        Servers = [new() { Address = "192.0.2.1:6379" }, new() { Address = "192.0.2.2:6379" }],
    };

    private static readonly ServiceDefinition Checked =
        Unchecked with { Writes = WritableServers.Primary, CheckPassword = "secret" };

    private readonly ServiceCluster cluster = new();

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void SeveralServersWithoutARoleCheck_AreRejectedAtTheField()
    {
        Assert.Equal("/writes", Assert.Single(cluster.TryPut(Unchecked)!.Errors).Pointer);
        Assert.Empty(cluster.Document.Services);
        cluster.Put(Checked);
    }

    [Fact]
    public void RestrictedUser_KeepsTheMaskedPassword_ButCannotSendItElsewhere()
    {
        cluster.Put(Checked);
        var masked = ServiceMasks.Hide(Checked);
        ServiceDefinition[] leaks =
        [
            masked with { Servers = [new() { Address = "192.0.2.3:6379" }] },
            masked with { Check = masked.Check! with { Port = 9 } },
        ];

        Assert.All(leaks, leak =>
            Assert.Equal(ChangeRejectionKind.Forbidden, cluster.TryPut(leak, restricted: true)?.Kind));
        Assert.Null(cluster.TryPut(masked with { Maintenance = true }, restricted: true));
        Assert.Equal("secret", cluster.Document.Services[0].CheckPassword);
    }

    [Fact]
    public void ForwardedService_HasTheSameCheck()
    {
        Assert.NotEmpty(CheckOf(Checked));
        Assert.Equal(CheckOf(Checked), CheckOf(Checked with { Mode = ServiceMode.Forward }));

        static string[] CheckOf(ServiceDefinition service) =>
        [
            .. ServiceRenderer.Render([service], new("/d", static name => $"/d/{name}", "/d/state")).ToText()
                .Split('\n').Where(static line => line.Contains("tcp-check", StringComparison.Ordinal)),
        ];
    }
}
