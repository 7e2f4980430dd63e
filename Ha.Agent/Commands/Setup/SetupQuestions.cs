using Ha.Agent.Administration.Provisioning;

namespace Ha.Agent.Commands.Setup;

/// <summary>Prompts for missing options. Without a terminal, reports them instead.</summary>
internal static class SetupQuestions
{
    public static SetupRequest Complete(SetupRequest request, string node) =>
        WithPlacement(WithAddresses(request, node));

    private static SetupRequest WithAddresses(SetupRequest request, string node)
    {
        if (request is { Peers.IsEmpty: false, Addresses.IsEmpty: false }) return request;
        if (Console.IsInputRedirected)
        {
            throw new SetupException("setup cannot prompt without a terminal; give all options, for "
                + "example: ha-agent setup --address 192.168.1.100/24 --service haproxy --peer s2");
        }

        Console.Out.WriteLine(
            $"Creating a cluster with {node} as its first node. Nothing changes until after the last prompt.");
        Console.Out.WriteLine();
        if (request.Peers.IsEmpty) request = request with { Peers = [Peer()] };
        if (request.Addresses.IsEmpty)
        {
            request = request with
            {
                Addresses = [Prompt("Unused IP address for the virtual IP (such as 192.168.1.100/24)")],
            };
            if (request.Services.IsEmpty)
            {
                var services = Prompt("Services behind it, in start order", "none");
                request = request with { Services = services == "none" ? [] : Tokens(services) };
            }
        }

        return request;
    }

    // Without a terminal the services run on one node at a time, which is safe for any service.
    private static SetupRequest WithPlacement(SetupRequest request)
    {
        var services = request.Services.Where(static name => !RequestedLayout.IsHaproxy(name)).ToList();
        if (services.Count == 0 || request.OnAllNodes is not null || Console.IsInputRedirected) return request;
        Console.Out.WriteLine($"""
            Where should {string.Join(", ", services)} run?
              all  on all nodes; only the virtual IP moves (a web server, DNS, a replicated database)
              one  on one node at a time, with the virtual IP (a service that must run only once)
            """);
        string placement;
        do placement = Prompt("all or one", "one").ToLowerInvariant();
        while (placement is not ("all" or "one"));
        request = request with { OnAllNodes = placement == "all" };
        return request.CheckPort is not null || services.Exists(static name => ServicePort.Find(name) is not null)
            ? request : request with { CheckPort = CheckPort() };
    }

    private static int CheckPort()
    {
        while (true)
        {
            var answer = Prompt("TCP port for a health check", "none");
            if (answer == "none") return 0;
            if (ushort.TryParse(answer, CultureInfo.InvariantCulture, out var port)) return port;
        }
    }

    public static string Code() => Console.IsInputRedirected
        ? CommandInput.ReadLine(CommandInput.StandardInput)
        : Prompt("Join code printed by the first node");

    /// <summary>Without a terminal, the command line is the confirmation.</summary>
    public static bool Confirm() =>
        Console.IsInputRedirected || Prompt("Proceed? yes or no").ToLowerInvariant() is "y" or "yes";

    public static string Peer()
    {
        var name = Prompt("Name of the other node, as `uname -n` prints it there").ToLowerInvariant();
        var known = HostNetwork.Resolve(name)?.ToString();
        var address = Prompt($"Address of {name}", known);
        return $"{name}={address}";
    }

    private static ImmutableArray<string> Tokens(string text) =>
        [.. text.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)];

    private static string Prompt(string question, string? otherwise = null)
    {
        while (true)
        {
            Console.Out.Write(otherwise is { Length: > 0 } ? $"{question} [{otherwise}]: " : $"{question}: ");
            var answer = Console.In.ReadLine() ?? throw new SetupException("nothing was changed");
            if (answer.Trim() is { Length: > 0 } typed) return typed;
            if (otherwise is not null) return otherwise;
        }
    }
}
