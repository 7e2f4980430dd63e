using static Ha.Api.Tests.SignIn.SignInSteps;

namespace Ha.Api.Tests.SignIn;

/// <summary>The last administrator stays, and the API token signs in only while there is none.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class AdministratorTests
{
    private const string SingleSignOn = "/api/v1/single-sign-on", Anna = $"{Accounts}/anna", Bert = $"{Accounts}/bert";

    private static readonly AccountSettings Viewer = new() { Role = UserRole.Viewer };
    private static readonly AccountSettings Disabled = new() { Role = UserRole.Administrator, Disabled = true };

    private static readonly SingleSignOnSettings Provider = new()
    {
        Issuer = "https://id.test", ClientId = "ha", Groups = [new("ops", UserRole.Administrator)],
    };

    [Fact]
    public async Task LastUserOrGroup_IsNeitherDeletedNorDemotedNorDisabled()
    {
        await using var api = await ApiApplication.StartAsync();
        await api.AddUserAsync("anna", UserRole.Administrator);
        await api.AddUserAsync("bert", UserRole.Administrator);
        var token = (await api.SignInAsync("anna")).Token;
        Assert.Equal(200, await SendAsync("PUT", Bert, Disabled));

        Assert.Equal(409, await SendAsync("PUT", Anna, Viewer));
        Assert.Equal(409, await SendAsync("PUT", Anna, Disabled));
        Assert.Equal(409, await SendAsync("DELETE", Anna));
        Assert.Contains(Right.Administer, await api.RightsAsync(token));

        Assert.Equal(200, await SendAsync("PUT", SingleSignOn, Provider));
        Assert.Equal(204, await SendAsync("DELETE", Anna));
        token = api.Token;
        Assert.Equal(409, await SendAsync("DELETE", SingleSignOn));
        Assert.Equal(409, await SendAsync("PUT", SingleSignOn, Provider with { Groups = [new("ops", Viewer.Role)] }));
        Assert.Equal(200, await SendAsync("PUT", Bert, Disabled with { Disabled = false }));
        Assert.Equal(204, await SendAsync("DELETE", SingleSignOn));

        Task<int> SendAsync(string method, string path, object? body = null) =>
            api.SendAsync(token, method, path, body).StatusAsync();
    }

    [Fact]
    public async Task ConcurrentRemovalsOnOneNode_LeaveOne()
    {
        await using var api = await ApiApplication.StartAsync();
        await api.AddUserAsync("anna", UserRole.Administrator);
        await api.AddUserAsync("bert", UserRole.Administrator);
        await api.SendAsync(api.Token, "PUT", SingleSignOn, Provider).ReadAsync<SingleSignOnStatus>();
        string[] paths = [Anna, Bert, SingleSignOn];

        var statuses = await Task.WhenAll(paths.Select(path => api.SendAsync(api.Token, "DELETE", path).StatusAsync()));

        Assert.Equal([204, 204, 409], statuses.Order());
    }

    [Fact]
    public async Task ApiToken_SignsInUntilAnAdministratorExists_AndAgainAfterAPartitionHasRemovedAll()
    {
        await using var s1 = await StartNodeAsync("s1");
        await using var s2 = await StartNodeAsync("s2");
        Connect(s1, s2, view: 2);
        await s1.AddUserAsync("carl", UserRole.Operator);
        var named = (await TokenUserTests.AddAsync(s1.Client, """{"name":"wallboard"}""")).Token;
        Assert.Null(await IsRestOnlyAsync(s1.Token));

        await s1.AddUserAsync("anna", UserRole.Administrator);
        await s1.AddUserAsync("bert", UserRole.Administrator);
        Assert.Equal((true, null), (await IsRestOnlyAsync(s1.Token), await IsRestOnlyAsync(named)));

        await ConvergeAsync(s1, s2);
        s1.Agent.Partition();
        s2.Agent.Partition();
        Assert.Equal(204, await s1.SendAsync(s1.Token, "DELETE", Anna).StatusAsync());
        Assert.Equal(204, await s2.SendAsync(s2.Token, "DELETE", Bert).StatusAsync());
        Connect(s1, s2, view: 3);
        await ConvergeAsync(s1, s2);
        Assert.Null(await IsRestOnlyAsync(s1.Token));

        async Task<bool?> IsRestOnlyAsync(string? token) =>
            (await s1.SendAsync(token, "GET", "/api/v1/session").ReadAsync<Caller>()).IsRestOnly;
    }
}
