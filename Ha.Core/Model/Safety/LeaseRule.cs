namespace Ha.Core.Model.Safety;

/// <summary>
/// The kernel removes the virtual IPs of a frozen agent when their leases end. Another node must not take them over
/// before that (docs/concepts/virtual-ips.md).
/// </summary>
public static class LeaseRule
{
    /// <summary>The kernel checks the lifetimes of addresses about once a second.</summary>
    public static readonly TimeSpan KernelDelay = TimeSpan.FromSeconds(1);

    /// <summary>How long a frozen agent and its successor can both hold an address; zero if the rule is kept.</summary>
    /// <returns><see cref="TimeSpan.MaxValue"/> for an address without a lease.</returns>
    public static TimeSpan Overlap(int leaseSeconds, TimeSpan deadtime) => leaseSeconds == 0 ? TimeSpan.MaxValue
        : TimeSpan.FromTicks(Math.Max(0, (TimeSpan.FromSeconds(leaseSeconds) + KernelDelay - deadtime).Ticks));

    /// <summary>The longest overlap among the virtual IPs of these groups.</summary>
    public static TimeSpan Overlap(
        ImmutableArray<ResourceGroup> groups, TimeSpan deadtime, StallTolerance tolerance = default) => groups
        .Where(static group => !group.IsClone).SelectMany(static group => group.Resources)
        .Where(static resource => resource.IsVip)
        .Select(resource => Overlap(Lease(VirtualIpNumbers.LeaseOf(resource.Parameters), tolerance), deadtime))
        .DefaultIfEmpty().Max();

    /// <summary>The seconds for which an address is renewed; 0 for an address without a lease.</summary>
    public static int Lease(int configuredSeconds, StallTolerance tolerance) =>
        configuredSeconds == 0 ? 0 : Math.Max(configuredSeconds, tolerance.LeaseSeconds);
}
