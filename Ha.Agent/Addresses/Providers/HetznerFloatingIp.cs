using System.Text.Json.Nodes;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Providers;

/// <summary>A Floating IP of Hetzner Cloud. An IPv6 Floating IP is a network that contains the address.</summary>
internal sealed class HetznerFloatingIp(HttpClient http, ImmutableSortedDictionary<string, string> settings)
    : ICloudProvider
{
    private const int MaxPages = 20, MaxAttempts = 10, MaxPolls = 300;

    // The rate limit gives one request back each second.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly string endpoint =
        settings.GetValueOrDefault(CloudParameters.Endpoint, "https://api.hetzner.cloud/v1").TrimEnd('/');

    private readonly IPAddress address = IPAddress.Parse(settings[CloudParameters.Address]);
    private readonly long server = long.Parse(settings[CloudParameters.Instance], CultureInfo.InvariantCulture);

    public async Task<string> ReadAsync(bool verify)
    {
        var (path, holder, isBlocked) = await FindAsync();
        if (!verify) return holder;
        if (isBlocked)
            throw new ProviderException($"Hetzner has blocked {address}; ask its support to unblock the address");
        await SendAsync(HttpMethod.Get, $"servers/{server}");
        try
        {
            // An update without fields changes nothing, but needs the permission to write.
            await SendAsync(HttpMethod.Put, path, []);
        }
        catch (ProviderException busy) when (busy.Code is "locked" or "conflict")
        {
            return holder;
        }

        return holder;
    }

    public async Task AssignAsync()
    {
        var (path, holder, _) = await RetryAsync(FindAsync);
        if (holder == $"{server}") return;
        try
        {
            await ActAsync($"{path}/actions/assign", new() { ["server"] = server });
        }
        catch (ProviderException held) when (held.Code == "floating_ip_assigned")
        {
            await ActAsync($"{path}/actions/unassign", null);
            await ActAsync($"{path}/actions/assign", new() { ["server"] = server });
        }
    }

    private static async Task<T> RetryAsync<T>(Func<Task<T>> request)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await request();
            }
            catch (ProviderException busy)
                when (busy.Code is "locked" or "conflict" or "rate_limit_exceeded" && attempt < MaxAttempts)
            {
                await Task.Delay(Pause);
            }
        }
    }

    private async Task<(string Path, string Holder, bool IsBlocked)> FindAsync()
    {
        for (var page = 1; page <= MaxPages; page++)
        {
            var list = await SendAsync(HttpMethod.Get, $"floating_ips?per_page=50&page={page}");
            if ((list["floating_ips"] as JsonArray)?.FirstOrDefault(Contains) is { } found)
            {
                return ($"floating_ips/{(long?)found["id"]}", $"{(long?)found["server"]}",
                    (bool?)found["blocked"] == true);
            }

            if (list["meta"]?["pagination"]?["next_page"] is null) break;
        }

        throw new ProviderException($"the token's project has no Floating IP {address}");
    }

    private bool Contains(JsonNode? floatingIp) => $"{floatingIp?["ip"]}" is var text
        && (text == $"{address}" || (IPNetwork.TryParse(text, out var network) && network.Contains(address)));

    // The response to the request only says that the action has begun.
    private async Task ActAsync(string path, JsonObject? body)
    {
        var action = (await RetryAsync(() => SendAsync(HttpMethod.Post, path, body)))["action"];
        for (var poll = 1; poll <= MaxPolls && $"{action?["status"]}" == "running"; poll++)
        {
            await Task.Delay(Pause * Math.Min(1, poll / 4.0));
            var id = (long?)action!["id"];
            action = (await RetryAsync(() => SendAsync(HttpMethod.Get, $"actions/{id}")))["action"];
        }

        if ($"{action?["status"]}" == "success") return;
        throw new ProviderException($"Hetzner's action failed: {action?["error"]?["message"] ?? "no result"}");
    }

    private async Task<JsonObject> SendAsync(HttpMethod method, string path, JsonObject? body = null)
    {
        using var request = new HttpRequestMessage(method, $"{endpoint}/{path}");
        request.Headers.Authorization = new("Bearer", settings[CloudParameters.Token]);
        if (body is not null) request.Content = new StringContent(body.ToJsonString(), null, "application/json");
        using var response = await http.SendAsync(request);
        var reply = response.Content.Headers.ContentType?.MediaType == "application/json"
            ? JsonNode.Parse(await response.Content.ReadAsStringAsync()) as JsonObject : null;
        if (response.IsSuccessStatusCode && reply is not null) return reply;
        var error = reply?["error"] as JsonObject;
        throw new ProviderException($"Hetzner responded to {method} /{path.Split('?')[0]} with status "
            + $"{(int)response.StatusCode}{(error is null ? "" : $": {error["message"]}")}", $"{error?["code"]}");
    }
}
