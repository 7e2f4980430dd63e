using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

public sealed class AddressChangeTests : IDisposable
{
    private readonly ServiceCluster cluster = new();

    public AddressChangeTests() =>
        cluster.Put(Site("shop"), Site("range") with { Mode = ServiceMode.Tcp, Listen = [$"{Vip}:9000-9003"] });

    public void Dispose() => cluster.Dispose();

    [Theory]
    [InlineData("192.0.2.110", "192.0.2.110")]
    [InlineData("FD00:0::110", "[fd00::110]")]
    public void Services_ListenOnBothAddresses_AndThenOnlyOnTheNewOne(string address, string host)
    {
        var change = new AddressChange { From = Vip, To = address };

        var both = Plan(change, cluster.Document).Document!;
        var moved = Plan(change with { CloseOld = true }, both).Document!;

        Assert.Equal([$"{Vip}:80", $"{host}:80", $"{Vip}:9000-9003", $"{host}:9000-9003"],
            both.Services.SelectMany(static service => service.Listen));
        Assert.Equal([$"{host}:80", $"{host}:9000-9003"], moved.Services.SelectMany(static service => service.Listen));
        Assert.Equal(cluster.Document.Resources.Length + 1, moved.Resources.Length);
    }

    [Theory]
    [InlineData("192.0.2.99", "192.0.2.110", "/from")]
    [InlineData(Vip, Vip, "/to")]
    [InlineData(Vip, "192.0.2.110/24", "/to")]
    [InlineData(Vip, "10.0.0.1", "/to")]
    public void InvalidAddress_IsRejectedAtItsField(string from, string to, string field) => Assert.Equal(
        field,
        Assert.Single(((ChangeRejection)Plan(new() { From = from, To = to }, cluster.Document).Value!).Errors).Pointer);

    private EditPlan Plan(AddressChange change, ConfigurationDocument document) =>
        cluster.Planner.Plan(new() { Action = ServiceAction.ChangeAddress, Address = change }, document);
}
