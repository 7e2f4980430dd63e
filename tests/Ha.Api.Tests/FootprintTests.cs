using Ha.Api.Rest.Documentation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>Costly parts that ordinary requests must not load.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class FootprintTests(SharedApi shared)
{
    [Fact]
    public void DataProtection_IsNotRegistered() => Assert.Null(shared.Api.Parts.GetService<IDataProtectionProvider>());

    [Fact]
    public async Task OrdinaryRequest_DoesNotResolveTheOpenApiGenerator()
    {
        await using var noServices = new ServiceCollection().BuildServiceProvider();
        var app = new ApplicationBuilder(shared.Api.Parts);
        app.UseOpenApiDocument();
        app.Run(static _ => Task.CompletedTask);
        var request = new DefaultHttpContext { RequestServices = noServices, Request = { Path = "/api/v1/cluster" } };

        await app.Build()(request);

        Assert.Equal(StatusCodes.Status200OK, request.Response.StatusCode);
    }
}
