using System.Globalization;
using System.Net;
using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests.Guards;

/// <summary>
/// A cluster with API and dashboard on both nodes, each within the memory of its unit, to which is sent what nobody
/// should send. Whatever that is, services stay where they are and no heartbeat pauses for a quarter of the deadtime.
/// </summary>
public sealed class GuardedScene : IAsyncLifetime
{
    /// <summary>
    /// What the bound proves: the largest document, judged on the heartbeat thread, stops it for about four seconds,
    /// and a quarter of this deadtime is less. A busy machine alone delays a thread of real-time priority
    /// by milliseconds.
    /// </summary>
    private static readonly TimerProfile Timers = new("guarded", "300ms", "10000ms", "5000ms", "60000ms");

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(240);
    private static readonly string[] Programs = ["ha-agent", "ha-api", "ha-web"];
    private List<(HaNode Node, PauseWatch Pauses)> _watches = [];
    private DashboardScene scene = null!;

    /// <summary>Who signs in with the API token.</summary>
    internal static string Token => DashboardScene.Token;

    internal DashboardScene Dashboard => scene;

    internal HaNode S1 => scene.Cluster.S1;

    internal HaNode S2 => scene.Cluster.S2;

    internal Laboratory Lab => scene.Cluster.Lab;

    public async ValueTask InitializeAsync()
    {
        scene = await DashboardScene.OpenAsync(Timers, static node =>
        {
            var groups = node.Node.Read("/etc/group");
            if (!groups.Contains("\nha:", StringComparison.Ordinal))
                node.Node.Write("/etc/group", $"{groups.TrimEnd()}\nha:x:4747:\n");
        });
        WaitUntil(() => scene.Cluster.Nodes.All(IsAtRest), "the cluster does not come to rest");
        _watches = [.. scene.Cluster.Nodes.Select(node => (node, new PauseWatch(node)))];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (_, pauses) in _watches) pauses.Dispose();
        await scene.DisposeAsync();
    }

    /// <summary>Does something to the cluster that must leave heartbeats, services and programs alone.</summary>
    internal async Task HoldsAsync(ITestOutputHelper output, Func<Task> input)
    {
        var from = LabClock.Now;
        var running = Running();
        foreach (var (_, pauses) in _watches) pauses.Begin();
        try
        {
            await input();
            var longest = _watches.ConvertAll(one => (one.Node.Node.Name, Pause: one.Pauses.Longest()));
            output.WriteLine("longest pauses: "
                + string.Join(", ", longest.Select(one => $"{one.Name} {one.Pause:0.0} ms"))
                + "; most memory: " + string.Join(", ", scene.Cluster.Nodes.SelectMany(Memory)));
            Assert.All(longest, one => Assert.InRange(one.Pause, 0, Timers.DeadtimeSpan.TotalMilliseconds / 4));
            Assert.Equal("", Lab.Vip.Ownership.Since(from));
            Assert.Equal(running, Running());
        }
        catch
        {
            output.WriteLine(scene.Cluster.Transcript);
            foreach (var node in scene.Cluster.Nodes) output.WriteLine($"{node.Api?.Output}\n{node.Web?.Output}");
            throw;
        }
    }

    /// <summary>
    /// Puts a document in the place of the present one, by a node's API, and waits until both nodes run it.
    /// </summary>
    internal async Task ConfigureAsync(HaNode node, string document)
    {
        using var api = Lab.Client.ToApi(node, Token);
        using var response = await api.PutConfigurationAsync(document, node.Snapshot!.ConfigurationVersion);
        var output = await response.Content.ReadAsStringAsync();
        Assert.True(response.StatusCode == HttpStatusCode.Accepted, output);
        var id = JsonElement.Parse(output).GetProperty("id").GetString();
        CommandSnapshot? Operation() => node.Snapshot?.Operations.FirstOrDefault(one => one.Id == id);
        WaitUntil(() => Operation()?.State is CommandState.Succeeded or CommandState.Failed, "the change does not end");
        Assert.True(Operation()!.State == CommandState.Succeeded, Operation()!.Detail);
        WaitUntil(() => S1.Snapshot?.ConfigurationVersion == S2.Snapshot?.ConfigurationVersion
            && scene.Cluster.Nodes.All(IsAtRest), "the nodes do not run the same");
    }

    internal static void WaitUntil(Func<bool> condition, string otherwise) =>
        LabClock.WaitUntil(condition, WaitTimeout, () => otherwise);

    private static bool IsAtRest(HaNode node) =>
        node.Snapshot is { Transition: null, View.Members.Length: 2, Groups: [{ State: GroupState.Active }, ..] };

    private List<string> Running() => [.. scene.Cluster.Nodes.SelectMany(static node => Programs[1..]
        .SelectMany(program => node.Node.Processes(program).Select(pid => $"{node.Node.Name} {program} {pid}")))];

    private static IEnumerable<string> Memory(HaNode node)
    {
        foreach (var program in Programs)
        {
            // The command line of the agent has the same name, and is smaller.
            var max = node.Node.Processes(program).Select(MaxMemory).DefaultIfEmpty().Max();
            yield return $"{node.Node.Name} {program} {max / 1024} MiB";
        }
    }

    private static int MaxMemory(int pid) => int.Parse(File.ReadLines($"/proc/{pid}/status")
        .First(static line => line.StartsWith("VmHWM:", StringComparison.Ordinal))[6..^2],
        CultureInfo.InvariantCulture);
}
