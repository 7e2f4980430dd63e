using System.Net;

namespace Ha.Api.Tests;

/// <summary>How a REST client learns and confirms the risks of a change.</summary>
public sealed class ConfirmationTests
{
    [Fact]
    public async Task UnconfirmedChange_IsAProblemWithItsRisks_AndTheQueryConfirmsIt()
    {
        await using var api = await ApiApplication.StartAsync();
        var review = new RiskReview("4.0", [new(RiskKind.Public, "services/shop", "anyone", "shop.test", "Public.")]);
        api.Agent.OnLoadBalancer = request =>
            request.Services?.Action != ServiceAction.Remove || review.Permits(request.Confirmation)
                ? LoadBalancer.SampleLoadBalancer.RespondAsync(request)
                : Task.FromResult(new ControlReply { Id = request.Id, Rejection = ChangeRejection.Of(review) });

        foreach (var query in (string[])["", "?confirm=false", "?confirm=true&baseVersion=3.0"])
        {
            var problem = await ApiApplication.ProblemAsync(
                await RemoveAsync(query), HttpStatusCode.Conflict, "confirmation-needed");
            Assert.Equal((review.Risks[0], "4.0"), (Assert.Single(problem.Risks!.Value), problem.BaseVersion));
        }

        foreach (var query in (string[])["?confirm=true", "?confirm=true&baseVersion=4.0"])
        {
            using var response = await RemoveAsync(query);
            Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        }

        Task<HttpResponseMessage> RemoveAsync(string query) => api.Client.DeleteAsync($"/api/v1/services/shop{query}");
    }
}
