using System.Xml.Linq;
using Ha.Core.Configuration.Routing;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Providers;

/// <summary>A private address outside the VPC's range, with a host route in each of several route tables.</summary>
internal sealed class AwsRoute(Ec2Api api, ImmutableSortedDictionary<string, string> settings) : ICloudProvider
{
    private readonly string[] tables = settings[CloudParameters.RouteTables].Split(',');
    private readonly string prefix = NodeRouting.PrefixOf(settings[CloudParameters.Address]);

    private string Destination => prefix.Contains(':', StringComparison.Ordinal) ? "Ipv6CidrBlock" : "CidrBlock";

    /// <summary>This node is the holder only if all tables lead to it.</summary>
    public async Task<string> ReadAsync(bool verify)
    {
        var routes = await ReadRoutesAsync();
        foreach (var (table, route) in verify ? routes : []) await api.DryRunAsync(ActionFor(route), Change(table));
        return routes.Select(one => api.HolderOf(one.Route)).FirstOrDefault(IsOther, api.Target.Value);
    }

    public async Task AssignAsync()
    {
        foreach (var (table, route) in await ReadRoutesAsync())
        {
            if (IsOther(api.HolderOf(route))) await api.CallAsync(ActionFor(route), Change(table));
        }
    }

    private static string ActionFor(XElement? route) => route is null ? "CreateRoute" : "ReplaceRoute";

    private bool IsOther(string holder) => holder != api.Target.Value;

    private (string, string)[] Change(string table) =>
        [("RouteTableId", table), ("Destination" + Destination, prefix), api.Target];

    private async Task<List<(string Table, XElement? Route)>> ReadRoutesAsync()
    {
        var described = Ec2Api.Items(await api.CallAsync("DescribeRouteTables",
            [.. tables.Select(static (table, index) => ($"RouteTableId.{index + 1}", table))]), "routeTableSet");
        return
        [
            .. tables.Select(table => (table, described.Where(one => Ec2Api.Text(one, "routeTableId") == table)
                .SelectMany(static one => Ec2Api.Items(one, "routeSet"))
                .FirstOrDefault(route => Ec2Api.Text(route, "destination" + Destination) == prefix))),
        ];
    }
}
