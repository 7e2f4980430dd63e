using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Shows the state of HAProxy on this node and in the cluster, and reloads it.</summary>
internal static class HaproxyCommand
{
    private const string Type = "builtin:haproxy";

    public static int Show(AgentPaths paths, string? resource, bool json)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var snapshot = agent.ReadSnapshot();
        var all = snapshot.Groups.SelectMany(static group => group.Resources)
            .Where(static other => other.Type == Type).DistinctBy(static other => other.Id).ToList();
        var wanted = all.Where(other => resource is null || other.Id == resource).ToList();
        if (resource is not null && wanted.Count == 0)
        {
            var choice = all.Count == 0
                ? "none is configured" : $"configured: {string.Join(", ", all.Select(other => other.Id))}";
            Console.Error.WriteLine($"ha-agent: there is no resource {resource} of type {Type}; {choice}");
            return ExitCode.Usage;
        }

        var live = agent.Request(new(ControlMethod.Haproxy)).Haproxy ??
            throw new RequestFailedException("the agent's response has no HAProxy status");
        var overview = new HaproxyOverview(
            [.. live.Where(status => wanted.Exists(it => it.Id == status.Resource))], [.. wanted]);
        Console.Out.Write(json ? JsonSerializer.Serialize(overview, HaJson.Default.HaproxyOverview) + "\n"
            : HaproxyText.Of(overview, snapshot.Node));
        return ExitCode.Done;
    }

    public static int Reload(AgentPaths paths, string? resource)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        if (resource is null)
        {
            var all = agent.Request(new(ControlMethod.Haproxy)).Haproxy ?? [];
            if (all is not [var only])
            {
                Console.Error.WriteLine(all.IsEmpty ? $"ha-agent: no resource of type {Type} is configured"
                    : "ha-agent: several HAProxy resources are configured; select one with --resource: "
                        + string.Join(", ", all.Select(static status => status.Resource)));
                return ExitCode.Usage;
            }

            resource = only.Resource;
        }

        try
        {
            agent.Request(new(ControlMethod.HaproxyReload) { Resource = resource });
        }
        catch (RequestFailedException refused)
        {
            Console.Error.WriteLine(refused.Message);
            return ExitCode.Failed;
        }

        Console.Out.WriteLine($"{resource}: reloaded");
        return ExitCode.Done;
    }
}
