using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent service log</c>. This node's API searches the logs of all nodes.</summary>
internal sealed class RequestLogCommand(AgentPaths paths, bool json)
{
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FollowInterval = TimeSpan.FromSeconds(1);

    /// <summary>The nodes' clocks may differ by this much without hiding a request from <c>--follow</c>.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, DateTimeOffset> printed = new(StringComparer.Ordinal);
    private ImmutableArray<string> warned = [];

    /// <summary>Prints the newest matches, oldest first; with <paramref name="follow"/> also each new one.</summary>
    public int Run(ServiceDefinition? service, RequestLogQuery query, bool follow, bool withTests)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var cluster = agent.ReadSnapshot();
        var node = cluster.Node;
        if (!withTests) query = query with { OmittedTesters = Testers(cluster) };
        if (service is { RequestLog: RequestLogMode.Off })
        {
            Console.Error.WriteLine($"warning: the request log of {service.Id} is off; "
                + $"'ha-agent service set {service.Id} --request-log on' switches it on");
        }

        var start = DateTimeOffset.UtcNow;
        var page = Search(agent, node, query);
        var isEmpty = page is { Items.IsEmpty: true, Clients: null or [] };
        // A server that has been removed still has its requests.
        if (isEmpty && query.Server is { } server && !Exists(agent, service, server))
            throw new CommandException($"there is no server {server}; see 'ha-agent haproxy'", ExitCode.Refused);
        Print(page);
        if (!follow && isEmpty && !json) Console.Out.WriteLine("No request matches.");
        // Requests that the limit has left out must not appear later.
        var from = page.HasMore && page.Items is [.., var oldest] ? oldest.At : start - Overlap;
        while (follow)
        {
            Thread.Sleep(FollowInterval);
            from = printed.Values.Select(static at => at - Overlap).Append(from).Max();
            page = Search(agent, node, query with { From = from, Limit = RequestLogQuery.MaxLimit });
            if (page.HasMore && page.Items is [.., var first] && IsNew(first))
                Console.Error.WriteLine("warning: requests arrive faster than they are printed; narrow the search");
            Print(page with { Skipped = 0 });
        }

        return ExitCode.Done;
    }

    public static string Describe(LoggedRequest request) => string.Join(' ', ((string?[])
    [
        $"{request.At.ToLocalTime():yyyy-MM-dd HH:mm:ss.fff}", request.Node, request.Client, request.Method,
        request.Host + request.Path, request.Status?.ToString(), request.Server ?? "-", $"{request.TotalMs} ms",
        $"{request.Bytes} B", request.Outcome is { } outcome ? $"({outcome})" : null,
        request.IsTest == true ? "[test]" : null,
    ]).Where(static part => !string.IsNullOrEmpty(part)));

    private static ImmutableArray<string> Testers(ClusterSnapshot cluster) =>
    [
        TestRequestLines.UnknownIPv4, TestRequestLines.UnknownIPv6, .. cluster.Nodes.SelectMany(static node =>
            node.Links.Select(static link => link.Destination).OfType<string>().Concat(node.DefaultRouteSources ?? [])),
    ];

    private static bool Exists(ControlClient agent, ServiceDefinition? service, string server) => service is not null
        ? ServiceBackend.ServersIn(service).Any(known => ProxyNames.Server(known.Server) == server)
        // An HAProxy that does not run here cannot tell.
        : (agent.Request(new(ControlMethod.Haproxy)).Haproxy ?? []).Any(haproxy => haproxy.Process is null
            || haproxy.Backends.Any(backend => backend.Servers.Any(known => known.Name == server)));

    private static RequestLogPage Search(ControlClient agent, string node, RequestLogQuery query) =>
        agent.SearchRequests(node, query, ResponseTimeout) ?? throw new RequestFailedException(
            $"ha-api on {node} keeps the request log, and did not respond; check 'systemctl status ha-api'");

    private bool IsNew(LoggedRequest request) => request.At > printed.GetValueOrDefault(request.Node);

    private void Print(RequestLogPage page)
    {
        foreach (var warning in page.Warnings.Except(warned)) Console.Error.WriteLine($"warning: {warning}");
        warned = page.Warnings;
        if (page.Skipped > 0) Console.Error.WriteLine($"warning: {RequestLogMessages.RequestLogSampled(page.Skipped)}");
        if (page.Clients is [_, ..] clients)
        {
            Console.Out.Write(json
                ? string.Concat(clients.Select(
                    static one => JsonSerializer.Serialize(one, HaJson.Default.ClientCount) + "\n"))
                : new StringBuilder().AppendTable(["CLIENT", "REQUESTS", "STATUS FROM 400"], clients.Select(
                    static one => (string[])[one.Client, $"{one.Requests}", $"{one.Errors}"])).ToString());
        }

        foreach (var request in page.Items.Reverse().Where(IsNew))
        {
            printed[request.Node] = request.At;
            Console.Out.WriteLine(
                json ? JsonSerializer.Serialize(request, HaJson.Default.LoggedRequest) : Describe(request));
        }
    }
}
