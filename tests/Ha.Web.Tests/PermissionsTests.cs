using System.Net;
using Ha.Web.Client;

namespace Ha.Web.Tests;

/// <summary>What the dashboard offers, depending on the responses of <c>GET /session</c>.</summary>
public sealed class PermissionsTests
{
    [Fact]
    public void UntilAnApiResponds_NothingIsAllowedOrDenied()
    {
        var permissions = Permissions.Unknown.After(Failure(HttpStatusCode.TooManyRequests));

        Assert.Equal((false, false), (permissions.Allow(Right.Operate), permissions.Deny(Right.Operate)));
    }

    [Fact]
    public void ApiWithoutUsers_AllowsEverything() =>
        Assert.True(Permissions.Unknown.After(Failure(HttpStatusCode.NotFound)).Allow(Right.Configure));

    [Theory]
    [InlineData(HttpStatusCode.NotFound)]
    [InlineData(HttpStatusCode.ServiceUnavailable)]
    public void FailedRequest_KeepsTheKnownPermissions(HttpStatusCode status)
    {
        var reader = Permissions.Unknown.After(new("s1:8443", new Caller("carla", [Right.Read]), null));

        Assert.True(reader.After(Failure(status)).Deny(Right.Operate));
    }

    private static ApiResponse<Caller> Failure(HttpStatusCode status) =>
        new("s1:8443", null, ApiFault.OfStatus(status, "s1:8443") with { Status = status });
}
