using System.Net;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;

namespace Ha.Lab.Running;

/// <summary>The parts of <c>./run.sh</c> that the demo in containers uses too (docker/README.md).</summary>
internal static class ContainerDemo
{
    /// <summary>Prints one line for each service: its name, and its definition for <c>service add --file</c>.</summary>
    internal static int PrintServices(string virtualIp)
    {
        foreach (var service in DemoService.All)
            Console.WriteLine($"{service.Id} {service.Json(virtualIp).ToJsonString()}");
        return 0;
    }

    /// <summary>Runs the servers, the traffic and the published ports until standard input is closed.</summary>
    internal static int RunGateway(string virtualIp, string[] nodes)
    {
        IPEndPoint[] OnNodes(int port) => [.. nodes.Select(node => new IPEndPoint(IPAddress.Parse(node), port))];

        using var servers = new DemoServers(virtualIp, inNamespace: null);
        using var dashboard = PortForward.InContainer(ReferenceRun.DashboardPort, OnNodes(HaNode.WebPort));
        using var api = PortForward.InContainer(ReferenceRun.FirstApiPort, OnNodes(HaNode.ApiPort));
        using var site = PortForward.InContainer(
            ReferenceRun.ServicePort, new IPEndPoint(IPAddress.Parse(virtualIp), 80));
        using var traffic = new DemoTraffic(virtualIp, fromNamespace: null);
        return HelloServer.Run("0.0.0.0");
    }
}
