using System.Collections.Immutable;
using System.Net;
using Ha.Agent.Addresses.Providers;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Cloud;

public sealed class Ec2InterfaceTests
{
    [Theory]
    [InlineData("i-1", "ena", true)]
    [InlineData("i-1", "ena ena", false)]
    [InlineData("eni-1", "ena ena", true)]
    public async Task Verification_NeedsAnInterfaceId_IfTheInstanceHasSeveral(string id, string drivers, bool passes)
    {
        using var links = new TemporaryFolder();
        Directory.CreateDirectory(links.File("docker0"));
        foreach (var (index, driver) in drivers.Split(' ').Index())
        {
            Directory.CreateDirectory(links.File($"ens{index}/device"));
            File.CreateSymbolicLink(links.File($"ens{index}/device/driver"), $"../bus/pci/drivers/{driver}");
        }

        using var aws = new PermittingApi();
        using var http = new HttpClient(aws);
        var settings = ImmutableSortedDictionary<string, string>.Empty.Add(CloudParameters.Instance, id)
            .Add(CloudParameters.Region, "test").Add(CloudParameters.Endpoint, "http://127.0.0.1")
            .Add(CloudParameters.AccessKeyId, "id").Add(CloudParameters.SecretAccessKey, "key");
        var api = new Ec2Api(http, settings) { InterfaceDirectory = links.Path };

        var error = await Record.ExceptionAsync(() => api.DryRunAsync("AssociateAddress"));

        Assert.Equal(passes ? null : typeof(ProviderException), error?.GetType());
    }

    private sealed class PermittingApi : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage(HttpStatusCode.PreconditionFailed)
            {
                Content = new StringContent("<Error><Code>DryRunOperation</Code></Error>"),
            });
    }
}
