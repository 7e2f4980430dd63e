namespace Ha.Core.Contracts;

/// <summary>A problem of a service that only its own node can see, and that an administrator has to fix.</summary>
/// <param name="Node">The node that found it.</param>
/// <param name="Resource">Id of the resource.</param>
/// <param name="Kind">
/// <c>secondInstance</c>, <c>runsWhileStopped</c>, <c>noFrontend</c>, <c>outdatedProgram</c> or
/// <c>certificateExpiry</c>. Later versions may add kinds.
/// </param>
/// <param name="Sentence">What is wrong, without a full stop.</param>
/// <param name="Remedy">What to do about it, without a full stop.</param>
public sealed record ServiceFinding(string Node, string Resource, string Kind, string Sentence, string Remedy)
{
    /// <summary>An HAProxy outside the cluster's control runs with the same configuration.</summary>
    public const string SecondInstance = "secondInstance";

    /// <summary>A systemd unit is active on a node where the cluster has stopped it.</summary>
    public const string RunsWhileStopped = "runsWhileStopped";

    /// <summary>HAProxy runs without a frontend.</summary>
    public const string NoFrontend = "noFrontend";

    /// <summary>The program was replaced after HAProxy started.</summary>
    public const string OutdatedProgram = "outdatedProgram";

    /// <summary>A certificate expires soon, or has expired.</summary>
    public const string CertificateExpiry = "certificateExpiry";

    /// <summary>The key in <see cref="ClusterEvent.Data"/> that pairs a warning with the event that ends it.</summary>
    public const string EventKey = "finding";
}
