using System.Xml.Linq;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Providers;

/// <summary>An Elastic IP, which AWS translates to the primary private address of an instance or interface.</summary>
internal sealed class AwsElasticIp(Ec2Api api, ImmutableSortedDictionary<string, string> settings) : ICloudProvider
{
    private const string Associate = "AssociateAddress";

    private readonly string address = settings[CloudParameters.Address];

    public async Task<string> ReadAsync(bool verify)
    {
        var found = await FindAsync();
        if (verify) await api.DryRunAsync(Associate, Association(found));
        if (verify && api.HolderOf(found) != api.Target.Value) await RejectDisplacementAsync();
        return api.HolderOf(found);
    }

    public async Task AssignAsync() => await api.CallAsync(Associate, Association(await FindAsync()));

    // The host knows this without a further IAM permission.
    private static bool IsSecondary(string privateAddress)
    {
        using var routes = new RouteSocket();
        return routes.ListAddresses().Where(static own => own.Address.AddressFamily == AddressFamily.InterNetwork)
            .GroupBy(static own => own.InterfaceIndex).Any(link => link.Count() > 1
                && link.Any(own => $"{own.Address}" == privateAddress && (own.IsSecondary || own.PrefixLength == 32)));
    }

    // A private address has only one Elastic IP.
    private async Task RejectDisplacementAsync()
    {
        if (Ec2Api.Items(await api.CallAsync("DescribeAddresses"), "addressesSet").FirstOrDefault(other =>
            api.HolderOf(other) == api.Target.Value && Ec2Api.Text(other, "publicIp") != address
            && !IsSecondary(Ec2Api.Text(other, "privateIpAddress"))) is not { } own) return;
        throw new ProviderException($"{address} would displace the Elastic IP {Ec2Api.Text(own, "publicIp")} of "
            + $"{api.Target.Value}; move that one to a secondary private address or another network interface");
    }

    private (string, string)[] Association(XElement found) =>
        [("AllocationId", Ec2Api.Text(found, "allocationId")), api.Target, ("AllowReassociation", "true")];

    private async Task<XElement> FindAsync() =>
        Ec2Api.Items(await api.CallAsync("DescribeAddresses", ("PublicIp.1", address)), "addressesSet").FirstOrDefault()
        ?? throw new ProviderException($"the account has no Elastic IP {address} in this region");
}
