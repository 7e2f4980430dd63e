namespace Ha.Web.Tests;

public sealed class HttpsSitePageTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    [Fact]
    public async Task NewSite_GetsItsCertificateInTheSameChange()
    {
        var account = new AcmeSettings { Email = "ops@example.com" };
        Balancer.Certificates = [Balancer.Certificates[0] with { Acme = account }];
        await StartAsync("/services/new");
        await Page.FillAsync("#service-id", "blog");
        await Page.FillAsync("#service-hosts", "blog.example.com");
        await Page.FillAsync("#service-servers-0-address", "10.0.0.11:80");
        await Page.CheckAsync("#service-acme");
        await Expect("#order-certificate").ToHaveCountAsync(0);
        await AssertUsableAsync("service with a new certificate", "#service-acme");
        await Page.ClickAsync("#service-review");
        var change = await ApplyAsync();

        Assert.Equal("POST /api/v1/services?acme=true", change.Request);
        Assert.EndsWith(":443", Assert.Single(change.As<ServiceDefinition>().Listen), StringComparison.Ordinal);
    }
}
