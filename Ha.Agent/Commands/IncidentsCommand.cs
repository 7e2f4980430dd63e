using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent incidents</c>: the incidents that the agent retains.</summary>
internal static class IncidentsCommand
{
    /// <summary>Prints the open incidents, then the resolved ones, each newest first.</summary>
    public static int List(AgentPaths paths, bool withSwitchovers, string? service, bool json)
    {
        var retained = Fetch(paths).RemoveAll(incident => service is not null && !incident.Services.Contains(service));
        // A service that has been removed still has its incidents.
        if (service is not null && retained.IsEmpty
            && ControlClient.ReadSnapshot(paths).Services.All(known => known.Id != service))
            throw new CommandException($"there is no service {service}; see 'ha-agent service list'", ExitCode.Refused);
        ImmutableArray<Incident> shown =
        [
            .. retained.Where(incident => withSwitchovers || incident.Kind != IncidentKind.Switchover)
                .OrderBy(static incident => incident.EndedAt is not null),
        ];
        if (json) Console.Out.WriteLine(JsonSerializer.Serialize(shown, HaJson.Default.ImmutableArrayIncident));
        else TerminalText.Write(IncidentText.Table(shown, retained.Length - shown.Length, DateTimeOffset.UtcNow));
        return ExitCode.Done;
    }

    /// <summary>Prints the incident that has the id, or into which the id was merged.</summary>
    public static int Show(AgentPaths paths, string id, bool json)
    {
        if (Fetch(paths).FirstOrDefault(known => known.Id == id || known.MergedIds.Contains(id)) is not { } incident)
        {
            Console.Error.WriteLine($"ha-agent: this node has no incident {id}; 'ha-agent incidents --all' lists the "
                + "recent ones, and the dashboard has older ones");
            return ExitCode.Usage;
        }

        if (json) Console.Out.WriteLine(JsonSerializer.Serialize(incident, HaJson.Default.Incident));
        else TerminalText.Write(IncidentText.Details(incident, DateTimeOffset.UtcNow));
        return ExitCode.Done;
    }

    private static ImmutableArray<Incident> Fetch(AgentPaths paths)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        return agent.Request(new(ControlMethod.Incidents)).Incidents?.Incidents
            ?? throw new RequestFailedException("the agent's response has no incidents");
    }
}
