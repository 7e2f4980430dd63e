using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Fencing;

/// <summary>Tests a fence device without switching anything. It is audited, because it runs a program as root.
/// </summary>
internal static class FenceDeviceTestEndpoint
{
    public static void MapFenceDeviceTest(this RouteGroupBuilder api) =>
        api.MapPost("/fence-devices/test", TestAsync).WithTags("Fencing").Need(Right.Configure)
            .WithName("testFenceDevice").WithSummary("Test a fence device")
            .WithDescription(
                "The local node queries the status of each plug of a device, which need not be in the configuration. " +
                "It uses 'monitor' if the fence agent has no 'status', and never switches a node. A query times out " +
                "after 20 s, and the whole test after 90 s. A device that fails returns 200 with 'answers' false.")
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.ChangeUnavailable, ProblemType.AgentRefused,
                ProblemType.AgentNotRunning, ProblemType.AgentNoAnswer);

    private static async Task<Results<Ok<Page<FenceDeviceState>>, ProblemResult>> TestAsync(
        FenceDeviceTest device, AgentClient agent, HttpContext context)
    {
        var note = AuditNote.Of(context);
        note.Target = new("device", device.Id);
        note.Set("agent", device.Agent);
        var reply = await agent.RequestAsync(
            new(ControlMethod.TestFenceDevice) { Device = device },
            FenceDeviceTest.TimeLimit + AgentClient.CommandTimeout, context.RequestAborted);
        if (reply.Power is { } results) return TypedResults.Ok(new Page<FenceDeviceState>(results, null));
        return reply.Rejection is { Kind: ChangeRejectionKind.Invalid } invalid
            ? ProblemResult.Malformed(invalid.Errors) : AgentQueues.ProblemOf(reply);
    }
}
