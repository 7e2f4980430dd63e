using System.Threading.RateLimiting;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Operations;

/// <summary>
/// Sends requests about files, services and certificates to the agent. Reads, changes and dry runs have separate
/// queues, and together use only part of the client's connections, so a slow validation delays no other request.
/// </summary>
internal sealed class AgentQueues(AgentClient agent) : IDisposable
{
    public const int MaxDryRuns = 2;
    public const int MaxQueuedDryRuns = 4;
    private static readonly TimeSpan MaxQueueTime = TimeSpan.FromSeconds(30);

    private readonly ConcurrencyLimiter reads = new(new() { PermitLimit = 4, QueueLimit = 128 });
    private readonly ConcurrencyLimiter changes = new(new() { PermitLimit = 4, QueueLimit = 16 });
    private readonly ConcurrencyLimiter dryRuns =
        new(new() { PermitLimit = MaxDryRuns, QueueLimit = MaxQueuedDryRuns });

    public static ControlRequest Request(FileRequest files) => new(ControlMethod.Files) { Files = files };

    public static ControlRequest Request(ServiceRequest services) =>
        new(services.Limit is null ? ControlMethod.Services : ControlMethod.LimitedServices) { Services = services };

    public static ControlRequest Request(CertificateRequestMessage certificates) =>
        new(ControlMethod.Certificates) { Certificates = certificates };

    /// <summary>The problem for a reply that lacks the expected part.</summary>
    public static ProblemResult ProblemOf(ControlReply reply) => reply.Rejection?.ToProblem()
        ?? new ProblemResult(ProblemType.AgentRefused, "The agent's response lacks the requested data.");

    public Task<ControlReply> ReadAsync(ControlRequest request, CancellationToken cancel) =>
        SendAsync(reads, request, TimeSpan.FromSeconds(15), cancel);

    public Task<ControlReply> ChangeAsync(ControlRequest request, CancellationToken cancel) =>
        SendAsync(changes, request, TimeSpan.FromMinutes(1), cancel);

    public Task<ControlReply> DryRunAsync(ControlRequest request, CancellationToken cancel) =>
        SendAsync(dryRuns, request, TimeSpan.FromMinutes(2), cancel);

    public Task<ControlReply> UndoAsync(ControlRequest request, CancellationToken cancel) =>
        SendAsync(changes, request, ApplyOptions.TimeLimit + TimeSpan.FromMinutes(1), cancel);

    public Task<ControlReply> FindRolloutAsync(string id, CancellationToken cancel) =>
        ReadAsync(Request(new FileRequest { Action = FileAction.Rollout, RolloutId = id }), cancel);

    public void Dispose()
    {
        reads.Dispose();
        changes.Dispose();
        dryRuns.Dispose();
    }

    private async Task<ControlReply> SendAsync(
        ConcurrencyLimiter queue, ControlRequest request, TimeSpan timeout, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(MaxQueueTime);
        try
        {
            using var lease = await queue.AcquireAsync(1, limit.Token);
            // The agent continues if the client disconnects, so the request keeps its place, and a change is recorded.
            return lease.IsAcquired ? await agent.RequestAsync(request, timeout, CancellationToken.None)
                : Busy(request);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return Busy(request);
        }
        catch (AgentUnavailableException error) when (error.Fault == AgentFault.Refused)
        {
            throw new AgentUnavailableException(AgentFault.Refused,
                "The local agent rejected the request. If it is older than ha-api, run 'ha-agent restart' to load " +
                $"the installed version. Its response: {error.Message}", error);
        }
    }

    private static ControlReply Busy(ControlRequest request) => new()
    {
        Id = request.Id,
        Rejection = new()
        {
            Kind = ChangeRejectionKind.Unavailable,
            Detail = "Too many requests of this kind are in progress on this node. Retry shortly.",
        },
    };
}
