using System.Net;
using System.Text;
using Ha.Agent.Monitoring.Probes;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Service;

/// <summary>A cluster whose virtual IP is reachable on loopback without being an address of the host.</summary>
internal static class ProbedCluster
{
    public const string Address = "127.0.0.2";
    public const string Group = "address";

    public static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The virtual IP and, if a type is given, a clone of the resource <c>service</c>.</summary>
    public static ActiveConfiguration Configured(string? serviceType = null)
    {
        var (service, clone) = serviceType is null ? ("", "")
            : ($$""", { "id": "service", "type": "{{serviceType}}" }""", """{ "id": "all", "resource": "service" }""");
        var reading = ConfigurationReader.Read(Encoding.UTF8.GetBytes($$"""
            {
              "resources": [
                { "id": "address", "type": "builtin:vip", "parameters": { "address": "192.168.1.100" } }{{service}}
              ],
              "clones": [{{clone}}]
            }
            """), new ClusterFacts(["s1", "s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2), false));
        var active = reading.Active ?? throw new InvalidOperationException(string.Join("\n", reading.Findings));
        return active with
        {
            Groups =
            [
                .. active.Groups.Select(static group => group.Resources[0] is { Vip: { } vip } resource
                    ? group with { Resources = [resource with { Vip = vip with { Address = Address } }] } : group),
            ],
        };
    }

    public static ActiveConfiguration WithTcpCheck(int port, string address = Address)
    {
        var check = new CheckDefinition { Id = "check", Kind = CheckKind.Tcp, Group = Group };
        var parameters = check.Parameters.Add(CheckParameters.Address, address).Add(CheckParameters.Port, $"{port}");
        return Configured() with { Checks = [check with { Parameters = parameters }] };
    }

    /// <summary>The snapshot of a node. The service runs on both nodes.</summary>
    public static ClusterSnapshot Snapshot(string node, string? holder = "s1")
    {
        var cluster = ExampleCluster.Pair();
        var (clone, group) = (cluster.Groups[0], cluster.Groups[1]);
        var vip = group.Resources[0] with
        {
            Id = "address",
            Nodes =
            [
                .. cluster.View!.Members.Select(name =>
                    new ResourceOnNode(name, name == holder ? ResourceState.Started : ResourceState.Stopped, "")),
            ],
        };
        return cluster with
        {
            Node = node,
            Groups =
            [
                clone with { Resources = [clone.Resources[0] with { Id = "service" }] },
                group with
                {
                    Id = Group, Resources = [vip], ActiveOn = holder is null ? [] : [holder],
                    State = holder is null ? GroupState.Stopped : GroupState.Active,
                },
            ],
        };
    }

    public static ProbeTarget Target(int port, string protocol = ProbeProtocol.Tcp) => new(Group, "address",
        IPAddress.Parse(Address), new ServicePort(port, protocol, new ResourceOrigin("service")), ProbeRoute.Service);
}
