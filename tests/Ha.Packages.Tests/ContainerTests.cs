using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Running;

namespace Ha.Packages.Tests;

/// <summary>The demo in containers, as docker/README.md describes it. The package under test is not rebuilt.</summary>
public sealed class ContainerTests : IDisposable
{
    private const string S1 = "ha-appliance_s1_1";
    private const string S2 = "ha-appliance_s2_1";
    private const string Gateway = "ha-appliance_gateway_1";

    private static readonly string[] Containers = [S1, S2, Gateway];
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(180);
    private static readonly string ComposeFile = Path.Combine(PodmanMachine.Repository, "compose.yaml");

    private readonly PodmanMachine machine = new();

    public void Dispose() => machine.Dispose();

    [Fact]
    public void ComposeUp_ServesTheClient_AlsoWhenANodeDies()
    {
        machine.MakeDebian("localhost/debian");
        machine.MakePrograms("localhost/programs");
        machine.Build(LastStageOn("localhost/programs"), "ha-appliance", "BASE=localhost/debian");
        Podman("network", "create", "--subnet", "10.77.1.0/24", "--ip-range", "10.77.1.128/26", "ha-appliance_default");

        var token = Up();
        WaitUntilServedBy("s1");
        Assert.Contains("Node s2  ONLINE", Agent(S1, "status", "--verbose"), StringComparison.Ordinal);
        Assert.Contains("written by ha-agent setup", Agent(S2, "config", "history"), StringComparison.Ordinal);
        Assert.All(Containers, container =>
            Assert.Equal("false\n", Podman("inspect", "--format", "{{.HostConfig.Privileged}}", container)));

        Podman("kill", S1);
        WaitUntilServedBy("s2");
        Podman("start", S1);
        Eventually(() => Agent(S2, "status", "--verbose").Contains("Node s1  ONLINE", StringComparison.Ordinal));
        Podman("stop", "--time", "60", S2);
        WaitUntilServedBy("s1");

        Compose("down");
        Assert.Equal(token, Up());
        WaitUntilServedBy("s1", "s2");
    }

    // Docker's defaults expose both defects, and podman's do not. Without maxconn, HAProxy sizes its tables by the
    // limit of open files, which is a billion under some Docker versions.
    [Fact]
    public void OneServiceBuildsTheImage_AndHaproxyHasAConnectionLimit()
    {
        static IEnumerable<string> FirstWords(string text) =>
            text.Split('\n').Select(static line => line.Trim().Split(' ')[0]);

        Assert.Single(FirstWords(File.ReadAllText(ComposeFile)), "build:");
        Assert.Contains("maxconn", FirstWords(ClusterFiles.Reference("node/etc/haproxy/haproxy.cfg")));
    }

    /// <summary>Writes a copy of the Dockerfile in which an image replaces the compilation.</summary>
    private static string LastStageOn(string programs)
    {
        var stages = File.ReadAllText(Path.Combine(PodmanMachine.Repository, "docker/Dockerfile")).Split("\nFROM ");
        var copy = Path.Combine(PodmanMachine.Repository, "artifacts/containers/Dockerfile");
        File.WriteAllText(copy, string.Join("\nFROM ", stages[0], $"{programs} AS build", stages[^1]));
        return copy;
    }

    /// <returns>The token, once the gateway has printed it.</returns>
    private string Up()
    {
        Compose("up", "-d", "--no-build");
        Eventually(() => Podman("logs", Gateway).Contains("Dashboard ", StringComparison.Ordinal));
        var token = Podman("exec", S1, "cat", "/etc/ha-appliance/api-token").Trim();
        Assert.Contains(token, Podman("logs", Gateway), StringComparison.Ordinal);
        return token;
    }

    private void WaitUntilServedBy(params string[] nodes)
    {
        Eventually(() => nodes.Contains(Get("http://127.0.0.1:8088/").Output));
        string[] urls =
        [
            "http://127.0.0.1:8080/", "https://127.0.0.1:8443/swagger",
            .. DemoService.All.Select(static service => $"http://10.77.1.100:{service.Port}/"),
        ];
        Assert.All(urls, url => Eventually(() => Get(url).ExitCode == 0));
    }

    private CommandResult Get(string url) => machine.Try(
        "own", "curl", "-skfL", "--max-time", "10", "-o", "/dev/null", "-w", "%header{x-served-by}", url);

    private void Eventually(Func<bool> condition) => LabClock.WaitUntil(condition, Soon, () =>
        string.Concat(Containers.Select(container => machine.Try("own", "podman", "logs", "--tail", "40", container))));

    private string Agent(string container, params string[] words) => Podman(["exec", container, "ha-agent", .. words]);

    private string Podman(params string[] words) => machine.Run(["own", "podman", .. words]);

    private void Compose(params string[] words) =>
        machine.Run(["own", "podman-compose", "-p", "ha-appliance", "-f", ComposeFile, .. words]);
}
