using Ha.Tests;

namespace Ha.Web.Tests;

public sealed class BlockPageTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    private const string LongAddress = "2001:db8:1234:5678:9abc:def0:1234:5678";

    [Fact]
    public async Task Client_IsFoundInTheLog_BlockedAndUnblocked()
    {
        var slow = new LoggedRequest
        {
            At = DateTimeOffset.UtcNow, Node = "s1", Service = "shop", Client = "203.0.113.7", Method = "GET",
            Host = "shop.example.com", Path = "/search", Status = 200, Server = "web1", TotalMs = 2400,
        };
        Balancer.Search = query => new()
        {
            Items = query["slowerThanMs"] == "1000" ? [slow] : [],
            Clients = [new(LongAddress, 48_210, 47_900), new(slow.Client, 312, 0)],
        };
        await StartAsync("/services/log");
        await Page.SelectOptionAsync("#log-slow", "1000");
        await Page.AssertUrlAsync("slowerThanMs=1000");
        await Expect(".requests tbody tr").ToHaveCountAsync(1);
        await Page.ClickAsync("#log-clients");
        await AssertUsableAsync("top clients", "[data-client]");

        await ConfirmAsync(".requests button");
        await ConfirmAsync($"[data-client='{LongAddress}'] button");
        Assert.All(Balancer.Blocks, static block => Assert.NotNull(block.Until));
        await Page.GotoAsync("/services/blocks");
        await AssertUsableAsync("blocks", "[data-block]");
        await ConfirmAsync("[data-block='203.0.113.7'] button");
        await Page.FillAsync("#block-addresses", "198.51.100.0/24, 198.51.101.1");
        await ConfirmAsync("#block");

        await Expect("[data-block] th").ToHaveTextAsync([LongAddress, "198.51.100.0/24", "198.51.101.1"]);
    }

    private async Task ConfirmAsync(string button)
    {
        await Page.ClickAsync(button);
        await Page.ClickAsync("dialog[open] [data-submits]");
        await Expect("dialog[open]").ToHaveCountAsync(0);
    }
}
