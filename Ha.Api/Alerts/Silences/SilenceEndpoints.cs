using Ha.Api.Access.Audit;
using Ha.Api.Cluster.Status;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.LoadBalancing.Services;
using Ha.Api.Monitoring.Incidents;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Silences;

/// <summary>Silences of services and nodes, and acknowledgements of incidents.</summary>
internal static class SilenceEndpoints
{
    private const string Scope = " Receivers still get the resolution of an alert that they have, and receivers of "
        + "events get all events.";
    private const string Ending = "An incident that is still open alerts at once. Succeeds if there is none.";

    public static void MapSilences(this RouteGroupBuilder api)
    {
        var routes = api.MapGroup("").WithTags("Incidents");
        routes.MapGet("/silences", List).WithName("listSilences").WithSummary("List silences and acknowledgements")
            .WithDescription("Returns those that have not ended, newest first.");

        var sets = routes.MapGroup("").WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType,
            ProblemType.TooLarge, ProblemType.NotFound, ProblemType.NoState, ProblemType.StorageUnavailable);
        sets.MapPut("/services/{id}/silence", SilenceService).WithName("silenceService")
            .WithSummary("Silence a service")
            .WithDescription("Incidents that concern only silenced services send no alert until that time." + Scope);
        sets.MapPut("/nodes/{name}/silence", SilenceNode).WithName("silenceNode").WithSummary("Silence a node")
            .WithDescription("Incidents that concern only silenced nodes alert only if they are critical." + Scope)
            .WithProblems(ProblemType.UnknownNode);
        sets.MapPut("/incidents/{id}/acknowledgement", AcknowledgeAsync).WithName("acknowledgeIncident")
            .WithSummary("Acknowledge an incident")
            .WithDescription(
                "Shows who is working on it. It alerts again if it becomes critical or has a new problem." + Scope)
            .WithProblems(ProblemType.Conflict, ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer,
                ProblemType.AgentRefused);

        var ends = routes.MapGroup("").WithProblems(ProblemType.StorageUnavailable);
        ends.MapDelete("/services/{id}/silence",
                static (string id, SilenceStore store) => End(SilenceKind.Service, id, store))
            .WithName("endServiceSilence").WithSummary("End the silence of a service").WithDescription(Ending);
        ends.MapDelete("/nodes/{name}/silence",
                static (string name, SilenceStore store) => End(SilenceKind.Node, name, store))
            .WithName("endNodeSilence").WithSummary("End the silence of a node").WithDescription(Ending);
        ends.MapDelete("/incidents/{id}/acknowledgement",
                static (string id, SilenceStore store) => End(SilenceKind.Incident, id, store))
            .WithName("withdrawAcknowledgement").WithSummary("Withdraw the acknowledgement of an incident")
            .WithDescription("The id is the 'target' of the acknowledgement. Succeeds if there is none.");
    }

    private static Ok<Page<Silence>> List(SilenceStore store) =>
        TypedResults.Ok(new Page<Silence>([.. store.Active.OrderByDescending(static silence => silence.At)], null));

    private static Results<Ok<Silence>, ProblemResult> SilenceService(
        string id, SilenceRequest request, AgentClient agent, SilenceStore store, HttpContext context)
    {
        if (agent.State.Snapshot is not { } cluster) return StateReading.NoState;
        if (!cluster.Services.Any(service => service.Id == id)) return ServiceEndpoints.Unknown(id);
        return Set(SilenceKind.Service, id, request, store, context);
    }

    private static Results<Ok<Silence>, ProblemResult> SilenceNode(
        string name, SilenceRequest request, AgentClient agent, SilenceStore store, HttpContext context)
    {
        if (agent.State.Snapshot is not { } cluster) return StateReading.NoState;
        if (!cluster.Nodes.Any(node => node.Name == name))
            return new ProblemResult(ProblemType.UnknownNode, $"Node '{name}' does not exist.");
        return Set(SilenceKind.Node, name, request, store, context);
    }

    private static async Task<Results<Ok<Silence>, ProblemResult>> AcknowledgeAsync(
        string id, AcknowledgementRequest request, IncidentArchive archive, SilenceStore store, HttpContext context)
    {
        if (await archive.ReadAsync(context.RequestAborted) is not { } reading) return StateReading.NoState;
        if (reading.Find(id) is not { } incident) return IncidentEndpoints.Unknown(id);
        if (incident.IsClosed)
            return new ProblemResult(ProblemType.Conflict, $"Incident '{id}' is already resolved.");

        var lasting = new SilenceRequest { Until = store.Time.AddDays(Silence.MaxDays), Reason = request.Reason };
        return Set(SilenceKind.Incident, incident.Id, lasting, store, context);
    }

    private static Results<Ok<Silence>, ProblemResult> Set(
        SilenceKind kind, string target, SilenceRequest request, SilenceStore store, HttpContext context)
    {
        var now = store.Time;
        if (Text.CheckReason(request.Reason, "/reason") is { } error) return ProblemResult.Malformed(error);
        if (request.Until <= now || request.Until > now.AddDays(Silence.MaxDays))
            return ProblemResult.Malformed(new ProblemError("/until", $"Must be in the next {Silence.MaxDays} days."));

        var silence = new Silence
        {
            Kind = kind, Target = target, Actor = context.User.Identity?.Name ?? "", Reason = request.Reason ?? "",
            At = now, Until = request.Until.ToUniversalTime(),
        };
        store.Set(silence);
        var note = AuditNote.Of(context);
        note.Reason = request.Reason;
        if (kind != SilenceKind.Incident) note.Set("until", $"{silence.Until:u}");
        return TypedResults.Ok(silence);
    }

    private static NoContent End(SilenceKind kind, string target, SilenceStore store)
    {
        if (store.Active.FirstOrDefault(one => one.Kind == kind && one.Target == target) is { } silence)
            store.Set(silence with { Until = store.Time });
        return TypedResults.NoContent();
    }
}
