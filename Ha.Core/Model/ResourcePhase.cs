namespace Ha.Core.Model;

/// <summary>A <see cref="ResourceState"/>, or one of the three states of an early takeover.</summary>
internal enum ResourcePhase
{
    Unknown = ResourceState.Unknown,
    Stopped = ResourceState.Stopped,
    Starting = ResourceState.Starting,
    Started = ResourceState.Started,
    Stopping = ResourceState.Stopping,
    Failed = ResourceState.Failed,

    /// <summary>The node is taking a silent peer's virtual IP, without an action of the coordinator.</summary>
    Claiming,

    /// <summary>The node serves new clients on that address, and forwards the others to the peer.</summary>
    Claimed,

    /// <summary>The coordinator's start of the claimed address is in progress.</summary>
    Confirming,
}

/// <summary>The only translations of a phase: to the state on the host, and to and from a report.</summary>
internal static class ResourcePhases
{
    public static bool IsClaim(this ResourcePhase phase) => phase >= ResourcePhase.Claiming;

    /// <summary>Whether new clients arrive here, although another node is still the owner.</summary>
    public static bool ServesEarly(this ResourcePhase phase) => phase >= ResourcePhase.Claimed;

    public static ResourceState OnHost(this ResourcePhase phase) => phase switch
    {
        ResourcePhase.Claiming or ResourcePhase.Confirming => ResourceState.Starting,
        ResourcePhase.Claimed => ResourceState.Started,
        _ => (ResourceState)phase,
    };

    /// <summary>A report states what the coordinator has ordered, so any release plans the confirming start.</summary>
    public static ResourceReport InPhase(this ResourceReport report, ResourcePhase phase) => phase switch
    {
        ResourcePhase.Claiming or ResourcePhase.Claimed => report with
        {
            State = ResourceState.Stopped, Busy = null, ActiveForMs = 0, IsTakenEarly = phase.ServesEarly(),
        },
        ResourcePhase.Confirming => report with { IsTakenEarly = true },
        _ => report,
    };

    public static ResourcePhase Phase(this ResourceReport report) => !report.IsTakenEarly ? (ResourcePhase)report.State
        : report.State == ResourceState.Starting ? ResourcePhase.Confirming : ResourcePhase.Claimed;
}
