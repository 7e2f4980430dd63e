using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Addresses.Cloud;

/// <summary>One cloud address on this node. Its thread makes the calls that <see cref="CloudAssignment"/> asks for.
/// </summary>
internal sealed class CloudAddress : IDisposable
{
    /// <summary>A start returns so long before its timeout.</summary>
    private static readonly TimeSpan Reserve = TimeSpan.FromSeconds(1);

    private readonly object gate = new();
    private readonly NodeView view;
    private readonly CloudDriver driver;
    private readonly CloudMarker marker;
    private readonly Func<bool> hasAuthority;
    private readonly OnDemandThread thread;
    private ResourceDefinition resource;
    private CloudAssignment state;
    private ChildProcess? child;
    private string? error;

    /// <summary>Grows with each change that makes the result of a running call obsolete.</summary>
    private int course;
    private bool isClosed;
    private volatile bool isRoutedHere;
    private volatile bool runsOnPeer;
    private volatile string? lastOwner;
    private bool isWaiting;

    public CloudAddress(
        ResourceDefinition resource, NodeView view, CloudDriver driver, CloudMarker marker, Func<bool> hasAuthority)
    {
        (this.resource, this.view, this.driver, this.marker) = (resource, view, driver, marker);
        (this.hasAuthority, state) = (hasAuthority, NewState(marker.Read()));
        isRoutedHere = state.Role == CloudRole.Owner;
        thread = new("cloud address", Turn, view.Warn);
        thread.Wake();
    }

    public bool IsStarted
    {
        get
        {
            lock (gate) return state.Role != CloudRole.Standby;
        }
    }

    /// <summary>Whether the provider sent clients here at the last call that succeeded. Does not block.</summary>
    public bool IsRoutedHere => isRoutedHere;

    private string Address => resource.Parameters[CloudParameters.Address];

    private NodeSnapshot? HolderNode =>
        view.Cluster() is { } cluster ? CloudOwnership.NodeOf(cluster, resource, state.Holder) : null;

    private Message Holder => CloudMessages.CloudHolder(state.Holder ?? "", HolderNode?.Name);

    /// <summary>Follows the resource's owner. Does not block.</summary>
    /// <returns>Whether <see cref="Recheck"/> is due.</returns>
    public bool Observe(ClusterSnapshot cluster)
    {
        var (owner, before) = (CloudOwnership.OwnerOf(cluster, resource.Id), runsOnPeer);
        lastOwner = owner?.Name ?? lastOwner ?? CloudOwnership.PredecessorOf(cluster, Address)?.Name;
        runsOnPeer = owner is { IsLocal: false };
        return runsOnPeer != before;
    }

    /// <summary>Takes the current definition, and reads the holder soon.</summary>
    public void Recheck(ResourceDefinition current)
    {
        lock (gate)
        {
            var isChanged = current.Digest != resource.Digest;
            resource = current;
            if (isChanged) Change(() => state = NewState(state.Role));
            state.Recheck(LoopClocks.Monotonic);
            ReportCondition();
        }

        thread.Wake();
    }

    /// <summary>
    /// Waits until the provider has moved the address. If it does not, the start fails only while another node that is
    /// online still has the address: any other failure would cause a failover that cannot help.
    /// </summary>
    public OperationResult Start(ProgramCall call)
    {
        lock (gate)
        {
            if (view.Cluster() is not { } before || CloudOwnership.MayHaveMoved(before, lastOwner)) state.DoubtHolder();
            Change(() => state.Start(LoopClocks.Monotonic));
            while (!isClosed && !state.IsSettled && call.Left - Reserve is { Ticks: > 0 } left)
                Monitor.Wait(gate, left);
            if (isClosed) return new(OperationOutcome.Cancelled, "The agent is shutting down.");
            if (view.Cluster() is not { } cluster
                || CloudOwnership.FindFallback(cluster, resource, state, lastOwner) is not { } peer)
                return OperationResult.Succeeded();
            var cause = error ?? CloudMessages.CloudAssignmentUnconfirmed().Text;
            return OperationResult.Failed($"{CloudMessages.CloudStartFailed(Address, peer, cause).Text}.");
        }
    }

    public void Stop()
    {
        lock (gate) Change(() => state.Stop(LoopClocks.Monotonic));
    }

    public List<ServiceFinding> FindProblems()
    {
        lock (gate)
        {
            var (node, isClaiming) = (view.Node, state.Role == CloudRole.Claiming);
            var findings = new List<ServiceFinding>();
            var remedy = resource.Parameters[CloudParameters.Driver] == CloudParameters.AwsElasticIp && !isRoutedHere
                ? CloudMessages.RemedyReachEc2(node) : CloudMessages.RemedyCheckCloudApi(node);
            if (state.IsFailing)
                Add(ServiceFinding.CloudApiFailed, CloudMessages.CloudApiFailed(node, Address, error!), remedy);
            if (!state.IsMisdirected(LoopClocks.Monotonic)) return findings;
            if (state is { Role: CloudRole.Owner, IsFailing: false } && HolderNode is { } peer
                && CloudOwnership.MayServe(peer))
            {
                Add(ServiceFinding.CloudAddressContested, CloudMessages.CloudAddressContested(node, Address, peer.Name),
                    CloudMessages.RemedyReclaimCloudAddress(peer.Name));
            }
            else
            {
                Add(ServiceFinding.CloudAddressMisdirected, state.Holder is null
                    ? CloudMessages.CloudAddressUnconfirmed(node, Address)
                    : CloudMessages.CloudAddressMisdirected(node, Address, Holder), remedy);
            }

            return findings;

            void Add(string kind, Message problem, Message advice) =>
                findings.Add(new(node, resource.Id, kind, problem.Text, advice.Text) { IsUrgent = isClaiming });
        }
    }

    public void Dispose()
    {
        lock (gate)
        {
            (isClosed, runsOnPeer) = (true, false);
            ReportCondition();
            child?.Kill();
            Monitor.PulseAll(gate);
        }

        thread.Dispose();
    }

    private CloudAssignment NewState(CloudRole role) =>
        new(CloudParameters.InstanceOf(resource.Parameters, view.Node) ?? view.Node,
            CloudParameters.IntervalOf(resource.Parameters), role);

    // A running assignment must not outlast a stop, and a slow read must not delay a start.
    private void Change(Action change)
    {
        course++;
        child?.Kill();
        change();
        marker.Write(state.Role);
        thread.Wake();
    }

    private TimeSpan Turn()
    {
        (ResourceDefinition Resource, CloudCall Call, int Course) next;
        lock (gate)
        {
            if (state.Due - LoopClocks.Monotonic is { Ticks: > 0 } pause) return pause;
            next = (resource, state.Next, course);
        }

        var result = driver.Run(next.Resource, next.Call, started =>
        {
            lock (gate)
            {
                child = started;
                if (isClosed || course != next.Course) started.Kill();
            }
        });
        lock (gate)
        {
            child = null;
            if (!isClosed && course == next.Course) Note(next.Call, result);
            Monitor.PulseAll(gate);
        }

        return TimeSpan.Zero;
    }

    private void Note(CloudCall call, CloudResult result)
    {
        var (now, role) = (LoopClocks.Monotonic, state.Role);
        if (result.Error is not null)
        {
            error = result.Error;
            state.NoteFailure(now);
        }
        else if (call == CloudCall.Assign)
        {
            if (role == CloudRole.Owner)
            {
                view.Report(EventKind.AddressRestored, EventSeverity.Warning, resource.Id,
                    CloudMessages.CloudAddressReclaimed(view.Node, Address, Holder));
            }

            error = null;
            state.NoteAssigned(now);
        }
        else
        {
            state.NoteHolder(result.Holder, hasAuthority() && view.Cluster() is { } cluster
                && CloudOwnership.MayAssign(cluster, view.Configuration(), resource, role, result.Holder), now);
        }

        if (result.Error is null) isRoutedHere = call == CloudCall.Assign || state.IsHeldHere;
        if (state.Role != role) marker.Write(state.Role);
        ReportCondition();
    }

    // The condition prevents planned moves. It must not prevent a failover, whose start retries sooner.
    private void ReportCondition()
    {
        var mustWait = runsOnPeer && state is { IsFailing: true, Role: CloudRole.Standby };
        if (mustWait != isWaiting && view.Post(
            new ConditionSeen(resource.Id, mustWait ? CloudMessages.WaitForCloudApi(Address) : WaitCondition.None)))
            isWaiting = mustWait;
    }
}
