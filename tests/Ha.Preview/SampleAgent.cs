using System.Security.Cryptography;
using System.Text;
using Ha.Api.Tests;
using Ha.Web.Tests;

namespace Ha.Preview;

/// <summary>The tests' fake agent, with a pair that has services, certificates, files and incidents.</summary>
internal static class SampleAgent
{
    public const string Notice = "Sample data: no cluster is running, so commands and changes are rejected.";

    public static FakeAgent Start(string runtimeDirectory, DateTimeOffset now)
    {
        var document = File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "cold.json"));
        var cluster = SampleHaproxy.Cluster(now) with { Cluster = "sample-data", ConfigurationVersion = "1.0" };
        var agent = new FakeAgent(runtimeDirectory, snapshot: cluster)
        {
            Answer = static _ => new(null, new(RejectionCode.Blocked, Notice)),
            ReloadProblem = Notice,
            OnLoadBalancer = static request => Task.FromResult(Read(request)),
            Haproxies = [.. cluster.Nodes.Select(node =>
                SampleLoadBalancer.On(node.Name, SampleLoadBalancer.Services) with { At = now })],
            ObservedFrom = now.AddDays(-40),
            Incidents = [SampleIncidents.Failover(now.AddMinutes(-4)), SampleIncidents.Drill(now.AddDays(-2))],
            Versions =
            [
                new()
                {
                    Version = "1.0", Hash = Convert.ToHexStringLower(SHA256.HashData(document)), Actor = "setup",
                    At = now.AddDays(-40), Reason = "", Document = document,
                },
            ],
        };
        agent.Append([.. SampleCluster.SampleEvents(now).Reverse()]);
        return agent;
    }

    private static ControlReply Read(ControlRequest request)
    {
        var reply = new ControlReply { Id = request.Id };
        return request switch
        {
            { Services.Action: ServiceAction.List } => reply with { Services = SampleLoadBalancer.Services },
            { Services.Preview: true } => reply with { Preview = SampleLoadBalancer.Preview },
            { Certificates.Action: CertificateAction.List } =>
                reply with { Certificates = SampleLoadBalancer.Certificates },
            { Files.Action: FileAction.List or FileAction.Get or FileAction.History or FileAction.Diff } => reply with
            {
                Files = new()
                {
                    Sets = [SampleLoadBalancer.Set], History = SampleLoadBalancer.History,
                    File = SampleLoadBalancer.Set.Files.FirstOrDefault(file => file.Path == request.Files.Path),
                    Content = Encoding.UTF8.GetBytes(SampleLoadBalancer.MainText),
                    Differences = [SampleLoadBalancer.Difference],
                },
            },
            { Blocks: ListBlocks } => reply with { Blocks = new([], 0) },
            { Method: ControlMethod.Changes } => reply with { Changes = [] },
            _ => reply with { Rejection = new() { Kind = ChangeRejectionKind.Forbidden, Detail = Notice } },
        };
    }
}
