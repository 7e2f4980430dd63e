using System.Xml.Linq;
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
        return api.HolderOf(found);
    }

    public async Task AssignAsync() => await api.CallAsync(Associate, Association(await FindAsync()));

    private (string, string)[] Association(XElement found) =>
        [("AllocationId", Ec2Api.Text(found, "allocationId")), api.Target, ("AllowReassociation", "true")];

    private async Task<XElement> FindAsync() =>
        Ec2Api.Items(await api.CallAsync("DescribeAddresses", ("PublicIp.1", address)), "addressesSet").FirstOrDefault()
        ?? throw new ProviderException($"the account has no Elastic IP {address} in this region");
}
