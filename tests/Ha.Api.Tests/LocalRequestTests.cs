using System.Net.Sockets;
using System.Text.Json;

namespace Ha.Api.Tests;

public sealed class LocalRequestTests
{
    [Fact]
    public async Task The_socket_serves_REST_with_its_validation_and_its_audit_log()
    {
        await using var api = await ApiApplication.StartAsync();
        await Until.TrueAsync(() => File.Exists(api.StateFile(ApplianceCall.SocketName)), "the socket exists");

        var created = await SendAsync(api, new("POST", "/api/v1/users", """{"name":"ci job","rights":["fence"]}"""));
        var invalid = await SendAsync(api, new("POST", "/api/v1/users", """{"name":"a/b"}"""));
        var malformed = await SendAsync(api, new("POST", "/api/v1/users", "{"));
        var missing = await SendAsync(api, new("GET", "/api/v1/nothing"));
        var removed = await SendAsync(api, new("DELETE", "/api/v1/users/ci%20job"));
        var audit = await SendAsync(api, new("GET", "/api/v1/audit?limit=1"));

        Assert.Equal([201, 400, 400, 404, 204], new[] { created, invalid, malformed, missing, removed }
            .Select(static response => response.Status));
        Assert.Contains(Right.Fence, JsonSerializer.Deserialize(created.Body, HaJson.Default.Person)!.Rights);
        Assert.Equal("/name", JsonSerializer.Deserialize(invalid.Body, HaJson.Default.Problem)!.Errors[0].Pointer);
        Assert.Equal(404, JsonSerializer.Deserialize(missing.Body, HaJson.Default.Problem)!.Status);
        var entry = Assert.Single(JsonSerializer.Deserialize(audit.Body, HaJson.Default.PageAuditEntry)!.Items);
        Assert.Equal(("(command line)", "ci job", 204), (entry.Actor, entry.Target?.Name, entry.Status));
    }

    private static async Task<LocalResponse> SendAsync(ApiApplication api, LocalRequest request)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(api.StateFile(ApplianceCall.SocketName)));
        await using var stream = new NetworkStream(socket);
        await JsonSerializer.SerializeAsync(stream, new() { Request = request }, HaJson.Default.ApplianceCall);
        socket.Shutdown(SocketShutdown.Send);
        return (await JsonSerializer.DeserializeAsync(stream, HaJson.Default.ApplianceAnswer))!.Response!;
    }
}
