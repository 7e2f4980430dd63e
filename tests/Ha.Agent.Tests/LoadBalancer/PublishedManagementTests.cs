using Ha.Core.Contracts;

namespace Ha.Agent.Tests.LoadBalancer;

public sealed class PublishedManagementTests
{
    [Theory]
    [InlineData("192.0.2.202:8080", null, true)]
    [InlineData("127.0.0.1:8443", null, true)]
    [InlineData("192.0.2.202:8080", "203.0.113.0/24", false)]
    [InlineData("192.0.2.203:8080", null, false)]
    [InlineData("192.0.2.202:8081", null, false)]
    public void ReviewOfAServiceThatLeadsToTheDashboard_NamesIt(string server, string? allowed, bool isNamed)
    {
        using var cluster = new ServiceCluster();
        var service = ServiceCluster.Site("a") with
        {
            Mode = ServiceMode.Passthrough, Servers = [new() { Address = server }],
            Allow = allowed is null ? [] : [allowed],
        };

        var preview = cluster.Send(new() { Action = ServiceAction.Put, Preview = true, Service = service }).Preview!;

        Assert.Equal(isNamed, preview.Warnings.Any(warning => warning.Contains(server, StringComparison.Ordinal)));
    }
}
