using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary>The rolling deployment of docs/operating/services.md, and the request log that it leaves.</summary>
public sealed class DeploymentTests(ITestOutputHelper output) : ClusterScenario(output)
{
    private const string Site = $"http://{Laboratory.VirtualAddress}:8081";

    // It fails all requests until its file "ready" exists. /slow lasts as long as the file "hold" does.
    private const string Application = """
        import http.server, os, sys, time
        folder, port = sys.argv[1:]
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                if self.path.startswith("/slow"): open(f"{folder}/held", "w").write(port)
                while self.path.startswith("/slow") and os.path.exists(f"{folder}/hold"): time.sleep(0.05)
                self.send_response(200 if os.path.exists(f"{folder}/ready-{port}") else 503)
                self.end_headers()
                self.wfile.write(port.encode())
            def log_message(*_): pass
        http.server.ThreadingHTTPServer(("", int(port)), Handler).serve_forever()
        """;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task RollingDeployment_FailsNoRequest_AndItsLogSurvivesTheNode()
    {
        BuildAndServe(Calm, haproxy: ReferenceHaproxy.Failback);
        var lab = Cluster.Lab;
        string FileOf(string name) => Path.Combine(lab.Folder, name);
        void Touch(params string[] names) => Array.ForEach(names, name => File.WriteAllText(FileOf(name), ""));
        Daemon Start(int number) =>
            lab.Gateway.StartServer($"app-{number}", "python3", "-c", Application, lab.Folder, $"{number}");
        foreach (var node in Cluster.Nodes) node.StartApi();
        Touch("ready-8101", "ready-8102", "hold");
        using var first = Start(8101);
        using var second = Start(8102);
        WaitUntil(() => SiteResponse.Get(lab, "http://192.168.1.2:8101/").Status == 200
            && SiteResponse.Get(lab, "http://192.168.1.2:8102/").Status == 200, "the servers do not start");
        new LoadBalancerClient(S1.Node).WaitUntilCurrent();
        Run(S1, "add shop --template web --listen 192.168.1.100:8081 --server 192.168.1.2:8101,name=a "
            + "--server 192.168.1.2:8102,name=b --wait");
        WaitUntil(() => S1.Cli("service", "log", "shop") is { ExitCode: 0, Error: "" }, "the APIs do not respond");
        var slow = Task.Run(() => SiteResponse.Get(lab, $"{Site}/slow?secret", "--max-time", "120"));
        WaitUntil(() => File.Exists(FileOf("held")) && File.ReadAllText(FileOf("held")).Length > 0, "no slow request");
        var (name, other, port) = File.ReadAllText(FileOf("held")) == "8101" ? ("a", "b", 8101) : ("b", "a", 8102);

        // On the standby, whose own HAProxy has no request.
        Assert.Equal(1, S2.Cli("service", "drain", "shop", name, "--wait", "--timeout", "2").ExitCode);
        Assert.Equal(4, S2.Cli("service", "drain", "shop", other, "--wait").ExitCode);
        File.Delete(FileOf("hold"));
        Run(S2, $"drain shop {name} --wait");
        Assert.Equal(200, (await slow).Status);

        File.Delete(FileOf($"ready-{port}"));
        var enabling = Task.Run(() => S2.Cli("service", "enable", "shop", name, "--wait", "--timeout", "3"));
        while (!enabling.IsCompleted) Assert.Equal(200, SiteResponse.Get(lab, $"{Site}/").Status);
        Assert.Equal(1, (await enabling).ExitCode);
        Touch($"ready-{port}");
        Run(S2, $"enable shop {name} --wait");
        Assert.Equal(["8101", "8102"],
            Enumerable.Range(0, 4).Select(_ => SiteResponse.Get(lab, Site).Body).Distinct().Order());

        S1.Node.Die();
        SiteResponse.WaitFor(lab, $"{Site}/after", static _ => true);
        List<LoggedRequest> logged = [];
        WaitUntil(() => (logged = Log("--limit", "500")) is [.., { Node: "s2", Path: "/after" }], "no request on s2");
        Assert.Contains(logged,
            request => request is { Node: "s1", Path: "/slow?***", Status: 200 } && request.Server == name);
        Assert.Empty(Log("--status", "5xx"));
    }

    private List<LoggedRequest> Log(params string[] options) =>
    [
        .. S2.Cli(["service", "log", "shop", "--json", .. options]).Output
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(static line => JsonSerializer.Deserialize(line, HaJson.Default.LoggedRequest)!),
    ];

    private void Run(HaNode node, string arguments) =>
        Print($"{node.Node.Name}# {arguments}\n{node.Node.Run("sh", "-c", $"ha-agent service {arguments}")}");
}
