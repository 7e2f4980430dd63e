using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class RemovalTests
{
    private static readonly ServiceDefinition Site = new()
    {
        Id = "site", Listen = ["10.0.0.1:443"], Hosts = ["site.test"], Certificates = ["site"], RedirectToHttps = true,
        Servers = [new() { Address = "10.0.0.11:80" }],
    };

    [Fact]
    public void A_mistyped_host_name_port_or_path_removes_the_earlier_one()
    {
        Assert.Equal(["https://site.test", "http://site.test"], Sites([Site], Site with { Hosts = ["stie.test"] }));
        Assert.Equal(["https://site.test"], Sites([Site], Site with { Listen = ["10.0.0.1:4433"] }));
        Assert.Equal(["https://site.test/api", "http://site.test/api"],
            Sites([Site with { Paths = ["/api", "/app"] }], Site with { Paths = ["/apu", "/app"] }));
        Assert.Equal(["https://site.test on 10.0.0.1", "http://site.test on 10.0.0.1"],
            Sites([Site], Site with { Listen = ["10.0.0.2:443"] }));
    }

    [Fact]
    public void A_route_that_stays_is_not_removed()
    {
        Assert.Empty(Sites([Site], Site with { Id = "renamed" }));
        Assert.Empty(Sites([Site], Site with { Hosts = ["*.test"], Servers = [new() { Address = "10.0.0.12:80" }] }));
        Assert.Empty(Sites([Site with { Paths = ["/api"] }], Site));
        Assert.Empty(Sites([Site with { PathRules = [new() { Path = "/admin" }] }], Site));
        Assert.Empty(Sites([Site with { Listen = ["10.0.0.1:80"], Certificates = [] }], Site));
    }

    [Fact]
    public void A_name_that_falls_to_the_service_for_all_names_is_removed()
    {
        var others = Site with { Id = "others", Hosts = [] };
        var removals = new Removals(new([Site, others]), new([others]));

        var removal = Assert.Single(removals.Find());
        Assert.Equal(("site", "site.test", "/"), (removal.Service, removal.Host, removal.Path));
        Assert.True(removals.Includes(new("10.0.0.1", 443), "Site.test", "/cart"));
        Assert.False(removals.Includes(new("10.0.0.1", 443), "other.test", "/"));
    }

    [Fact]
    public void The_lost_ports_of_a_range_are_named_as_ranges()
    {
        var dns = new ServiceDefinition
        {
            Id = "dns", Mode = ServiceMode.Forward, Protocol = ForwardedProtocol.Both, Listen = ["10.0.0.1:50-59"],
        };

        Assert.Equal(["10.0.0.1:50", "10.0.0.1:54-59", "10.0.0.1:50-59 (UDP)"],
            Sites([dns], dns with { Protocol = ForwardedProtocol.Tcp, Listen = ["10.0.0.1:51-53"] }));
    }

    private static string[] Sites(ServiceDefinition[] before, params ServiceDefinition[] after) =>
        [.. new Removals(new(before), new(after)).Find().SelectMany(static removal => removal.Sites)];
}
