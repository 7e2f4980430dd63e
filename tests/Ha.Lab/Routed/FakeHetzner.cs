using System.Net;
using System.Text;
using System.Text.Json.Nodes;

namespace Ha.Lab.Routed;

/// <param name="Path">Below the API's root, without the query.</param>
internal sealed record ApiExchange(string Method, string Path, JsonNode? Request, int Status, JsonNode Response);

/// <summary>
/// The Floating IPs of Hetzner Cloud's API, with what a stateless mock lacks: an action takes time and locks its
/// address, the list has pages, and requests are rate-limited. The servers are 4711 and 4712.
/// </summary>
internal sealed class FakeHetzner : IDisposable
{
    public const string Token = "token-of-the-project", ReadOnlyToken = "token-that-only-reads";
    public const long S1 = 4711, S2 = 4712;

    private const int Id = 60, PageSize = 50;

    private readonly HttpListener listener = new();
    private readonly Lock gate = new();
    private readonly List<ApiExchange> exchanges = [];
    private readonly List<string> actions = [];
    private readonly string address;

    /// <summary>Listens in the network namespace of the calling thread.</summary>
    /// <param name="address">The last of the project's 60 Floating IPs.</param>
    public FakeHetzner(string host, int port, string address = RoutedPair.Address)
    {
        (Url, this.address) = ($"http://{host}:{port}/v1", address);
        listener.Prefixes.Add(Url + "/");
        listener.Start();
        _ = ServeAsync();
    }

    public string Url { get; }

    public long? Holder { get; private set; }

    public TimeSpan ActionTime { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>So many of the next requests get status 429.</summary>
    public int Throttled { get; set; }

    /// <summary>Selects the clients that get status 503.</summary>
    public Func<IPAddress, bool> IsDownFor { get; set; } = static _ => false;

    /// <summary>Whether an address must be unassigned before it is assigned again.</summary>
    public bool RefusesReassignment { get; set; }

    public bool FailsActions { get; set; }

    public bool IsBlocked { get; set; }

    /// <summary>Called when the provider's network follows a new holder.</summary>
    public Action<long?> Routed { get; set; } = static _ => { };

    public IReadOnlyList<ApiExchange> Exchanges
    {
        get
        {
            lock (gate) return [.. exchanges];
        }
    }

    public int Assignments => Exchanges.Count(static one => one is { Status: 201, Request: not null });

    /// <summary>Begins an action, as a user of the provider's console does.</summary>
    public JsonObject Assign(long? server)
    {
        lock (gate)
        {
            actions.Add("running");
            _ = FinishAsync(actions.Count, server);
            return Action(actions.Count);
        }
    }

    public void Dispose()
    {
        lock (gate) Routed = static _ => { };
        listener.Close();
    }

    private static (int, JsonObject) Error(int status, string code) =>
        (status, new() { ["error"] = new JsonObject { ["code"] = code, ["message"] = code.Replace('_', ' ') } });

    private JsonObject Action(int id) =>
        new() { ["action"] = new JsonObject { ["id"] = id, ["status"] = actions[id - 1] } };

    private async Task FinishAsync(int action, long? server)
    {
        await Task.Delay(ActionTime).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        lock (gate)
        {
            if (!FailsActions) Routed(Holder = server);
            actions[action - 1] = FailsActions ? "error" : "success";
        }
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            var call = await listener.GetContextAsync().ConfigureAwait(false);
            try
            {
                Serve(call.Request, call.Response);
            }
            catch (Exception error) when (error is IOException or HttpListenerException)
            {
                // The agent has killed its driver.
                call.Response.Abort();
            }
        }
    }

    private void Serve(HttpListenerRequest request, HttpListenerResponse response)
    {
        var (path, body) = (request.Url!.AbsolutePath["/v1".Length..],
            request.ContentLength64 > 0 ? JsonNode.Parse(request.InputStream) : null);
        lock (gate)
        {
            (response.StatusCode, var reply) = Reject(request) ?? Respond(request, path, body);
            exchanges.Add(new(request.HttpMethod, path, body, response.StatusCode, reply));
            response.ContentType = "application/json";
            response.Close(Encoding.UTF8.GetBytes(reply.ToJsonString()), willBlock: true);
        }
    }

    private (int, JsonObject)? Reject(HttpListenerRequest request)
    {
        var isWrite = request.HttpMethod != "GET";
        if (IsDownFor(request.RemoteEndPoint.Address)) return Error(503, "unavailable");
        if (Throttled > 0 && Throttled-- > 0) return Error(429, "rate_limit_exceeded");
        return request.Headers["Authorization"] switch
        {
            $"Bearer {ReadOnlyToken}" when isWrite => Error(403, "token_readonly"),
            not ($"Bearer {Token}" or $"Bearer {ReadOnlyToken}") => Error(401, "unauthorized"),
            _ => isWrite && actions.Contains("running") ? Error(423, "locked") : null,
        };
    }

    private (int, JsonObject) Respond(HttpListenerRequest request, string path, JsonNode? body) =>
        (request.HttpMethod, path.Replace($"/{Id}", "/ID", StringComparison.Ordinal).Split('/')) switch
        {
            ("GET", [_, "floating_ips"]) => (200, Page(int.Parse(request.QueryString["page"] ?? "1"))),
            ("GET", [_, "actions", _]) => (200, Action(int.Parse(path.Split('/')[2]))),
            ("GET", [_, "servers", var id]) when long.Parse(id) is S1 or S2 =>
                (200, new() { ["server"] = new JsonObject { ["id"] = long.Parse(id) } }),
            ("PUT", [_, "floating_ips", "ID"]) => (200, new() { ["floating_ip"] = FloatingIp(Id) }),
            ("POST", [_, "floating_ips", "ID", "actions", "unassign"]) => (201, Assign(null)),
            ("POST", [_, "floating_ips", "ID", "actions", "assign"]) when (long?)body?["server"] is S1 or S2 =>
                RefusesReassignment && Holder is not null ? Error(422, "floating_ip_assigned")
                    : (201, Assign((long?)body?["server"])),
            _ => Error(404, "not_found"),
        };

    private JsonObject FloatingIp(int id) => new()
    {
        ["id"] = id, ["ip"] = id == Id ? address : $"198.51.100.{id}", ["server"] = id == Id ? Holder : 1,
        ["blocked"] = IsBlocked,
    };

    private JsonObject Page(int page) => new()
    {
        ["floating_ips"] =
            new JsonArray([.. Enumerable.Range(1, Id).Skip((page - 1) * PageSize).Take(PageSize).Select(FloatingIp)]),
        ["meta"] = new JsonObject
        {
            ["pagination"] = new JsonObject { ["next_page"] = page * PageSize < Id ? page + 1 : null },
        },
    };
}
