using System.Net;
using System.Net.Http.Json;

namespace Ha.Api.Tests.LoadBalancer;

public sealed class SentUrlTestTests
{
    [Theory]
    [InlineData("read", """{"url":"a.test"}""", HttpStatusCode.Forbidden)]
    [InlineData("operate", """{"url":"a.test","node":"s2"}""", HttpStatusCode.OK)]
    [InlineData("operate", """{"url":"a.test","client":"10.0.0.1"}""", HttpStatusCode.Forbidden)]
    [InlineData("configure", """{"url":"a.test","client":"10.0.0.1"}""", HttpStatusCode.OK)]
    public async Task Sending_NeedsOperate_AndStatingAClientConfigure(string right, string body, HttpStatusCode status)
    {
        await using var api = await ApiApplication.StartAsync();
        var received = new List<UrlTest?>();
        api.Agent.OnLoadBalancer = request =>
        {
            if (request.Method == ControlMethod.SendUrlTest) received.Add(request.UrlTest);
            return Task.FromResult(
                new ControlReply { Id = request.Id, SentUrlTest = new(true, [new() { Sight = Sight.Served }]) });
        };
        var rights = right == "configure" ? "operate\",\"configure" : right;
        var user = await TokenUserTests.AddAsync(api.Client, $$"""{"name":"anna","rights":["{{rights}}"]}""");
        using var client = api.NewClient(user.Token);

        using var response = await client.PostAsync("/api/v1/url-test", CommandTests.Json(body));

        Assert.Equal((status, status == HttpStatusCode.OK ? 1 : 0), (response.StatusCode, received.Count));
        if (status != HttpStatusCode.OK) return;
        var sent = await response.Content.ReadFromJsonAsync(HaJson.Default.SentUrlTest);
        Assert.Equal(("a.test", Sight.Served), (received[0]!.Url, Assert.Single(sent!.Observations).Sight));
    }
}
