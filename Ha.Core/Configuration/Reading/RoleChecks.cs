using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks the role hooks and the VRRP bridge.</summary>
internal sealed class RoleChecks(ConfigurationDocument document, DocumentNames names)
{
    private readonly DocumentFindings findings = names.Findings;

    public void Run()
    {
        names.MustBeUnique("/roleHooks", document.RoleHooks.Select(static hook => hook.Id));
        foreach (var (index, hook) in document.RoleHooks.Index())
        {
            var at = Pointer.To("/roleHooks", index);
            names.MustExist(at + "/group", hook.Group);
            names.MustBeNodes(at + "/nodes", hook.Nodes);
            CheckParameterChecks.Command(findings, at + "/command", hook.Command);
        }

        // A bridge that is off must not stand in the way of later changes.
        if (document.Vrrp is not { Enabled: true } vrrp) return;
        if (names.Nodes.Length != 2 || document.Fencing is not null
            || document.Options?.NoQuorumPolicy != NoQuorumPolicy.Ignore)
        {
            findings.Error("/vrrp/enabled",
                "the VRRP bridge needs two nodes, no `fencing` section, and `noQuorumPolicy` `ignore`",
                "use other settings only while both nodes run HaAppliance");
        }

        names.MustBeUnique("/vrrp/instances", vrrp.Instances.Select(static instance => instance.Id));
        foreach (var (index, instance) in vrrp.Instances.Index()) Check(Pointer.To("/vrrp/instances", index), instance);
    }

    private void Check(string at, VrrpInstance instance)
    {
        names.MustBeNode(at + "/node", instance.Node);
        names.MustExist(at + "/group", instance.Group);
        var own = (names.Exists(instance.Group) ? names.Primitives(instance.Group) : []).Select(names.Resource)
            .Where(static resource => resource?.Type == VipParameters.Type)
            .Select(static resource => resource!.Parameters.GetValueOrDefault(VipParameters.Address));
        foreach (var missing in instance.Addresses.Except(own).Take(1))
        {
            findings.Error(at + "/addresses", $"{Quote(missing!)} is not a virtual IP of {Quote(instance.Group)}",
                "keep the virtual IPs that keepalived has while the bridge is enabled");
        }

        var isV6 = instance.Addresses.Any(IpText.IsV6);
        if (instance.Addresses.Concat([instance.Source, instance.UnicastPeer, instance.MulticastGroup]).OfType<string>()
            .Any(address => IpText.Canonical(address) != address || IpText.IsV6(address) != isV6))
            findings.Error(at, "the addresses are not all IPv4 or all IPv6, in canonical form", "correct them");
        if (instance.Version == 2 ? isV6 : instance.Password is not null)
            findings.Error(
                at + "/version", "IPv6 needs version 3, and a password version 2", "use keepalived's version");
        var milliseconds = (long)instance.Interval.TotalMilliseconds;
        if (instance.Version == 2 ? milliseconds % 1000 != 0 : milliseconds % 10 != 0 || milliseconds > 40_950)
        {
            findings.Error(at + "/interval", "VRRP cannot express this interval",
                "use whole seconds in version 2, or steps of 10 ms up to 40 s in version 3");
        }
    }
}
