using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Packages.Tests;

/// <summary>Fresh servers, and what an operator does with them.</summary>
public abstract class PackageScenario : IDisposable
{
    protected static readonly TimeSpan Soon = TimeSpan.FromSeconds(90);

    // web1 and web2 are the same web server; the header X-Server names the one that HAProxy chose.
    protected const string Website = """

        frontend www
            bind *:80
            http-response set-header X-Served-By %[hostname]
            default_backend web

        backend web
            http-response set-header X-Server %s
            server web1 192.168.1.2:80 check
            server web2 192.168.1.2:80 check

        """;

    protected PackageScenario(int nodes = 2)
    {
        var folders = new Dictionary<string, string>(Server.Folders)
        {
            // What released versions have stored, and their packages.
            ["releases"] = Path.Combine(AppContext.BaseDirectory, "releases"),
            ["released"] = Directory.CreateDirectory(Path.Combine(Programs.RepositoryRoot, "artifacts", "releases"))
                .FullName,
        };
        // The root directory of another distribution than this machine's.
        if (Environment.GetEnvironmentVariable("HA_LAB_IMAGE") is { Length: > 0 } image) folders["image"] = image;
        Lab = new Laboratory(folders, nodes);
        S1 = new Server(Lab.S1);
        S2 = new Server(Lab.S2);
    }

    protected Laboratory Lab { get; }

    protected Server S1 { get; }

    protected Server S2 { get; }

    protected Server[] Both => [S1, S2];

    public void Dispose()
    {
        Lab.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Both run, with HAProxy installed as Debian does it: started, and enabled at boot.</summary>
    protected void BootBoth()
    {
        Parallel.Invoke(S1.Boot, S2.Boot);
        foreach (var server in (Server[])[S1, S2])
        {
            server.Host.Write("/etc/haproxy/haproxy.cfg", ClusterFiles.Reference("node/etc/haproxy/haproxy.cfg"));
            server.Run("systemctl", "enable", "--quiet", "haproxy");
            server.Run("systemctl", "restart", "haproxy");
        }
    }

    /// <summary>Boots the cluster of the README, with Debian's haproxy.cfg and a website in it. s1 serves.</summary>
    protected void BootCluster()
    {
        // In this order, s1 gets the address however slowly s2 boots.
        foreach (var server in Both)
        {
            PreparedDisks.CopyClusterTo(server);
            server.Boot();
        }

        foreach (var server in Both)
            Eventually(() => server.Placement() == "haproxy-clone: s1 s2 | vip: s1", server.StatusText);
        WaitUntilServedBy(S1);
    }

    protected static List<Incident> Incidents(Server on) =>
        [.. ControlClient.Request(on.Host, new(ControlMethod.Incidents))?.Incidents?.Incidents ?? []];

    /// <summary>Replaces s1 or s2 by a host that has Debian's HAProxy and the package, and nothing else.</summary>
    protected static void BootBlank(Server server)
    {
        if (server.Host.IsRunning) server.Host.Die();
        PreparedDisks.CopyInstalledTo(server);
        server.Boot();
    }

    /// <summary>Builds the same cluster as <see cref="BootCluster"/> with the package of a release.</summary>
    protected void SetUpRelease(string commit)
    {
        Parallel.ForEach(Both, server =>
        {
            server.Boot();
            StartWebsite(server);
            Release.InstallPackageOn(server, commit);
        });
        SetUpAsTheReadmeSays();
        WaitUntilServedBy(S1);
        WaitForDashboards();
    }

    /// <summary>Adds the website to Debian's haproxy.cfg, and lets HAProxy serve it from now on.</summary>
    protected static void StartWebsite(Server server)
    {
        server.Host.Write("/etc/haproxy/haproxy.cfg", server.Host.Read("/etc/haproxy/haproxy.cfg") + Website);
        server.Run("systemctl", "enable", "--quiet", "haproxy");
        server.Run("systemctl", "restart", "haproxy");
    }

    protected static void WaitUntilReadyForFailover(Server server) => Eventually(() => server.Try("ha-agent", "status")
        .Output.Contains($"{server.Host.Name} is ready for failover", StringComparison.Ordinal), server.StatusText);

    protected void WaitForDashboards()
    {
        foreach (var node in (LabNode[])[Lab.S1, Lab.S2])
        {
            SiteResponse.WaitFor(Lab, $"https://{node.Address}:8443/health/ready", static _ => true, "--insecure");
            SiteResponse.WaitFor(Lab, $"https://{node.Address}:8080/sign-in", static _ => true, "--insecure");
        }
    }

    /// <summary>Waits for a condition. The pause keeps a condition that runs a program from taking a core.</summary>
    protected static void Eventually(Func<bool> condition, Func<string> otherwise) => LabClock.WaitUntil(() =>
    {
        if (condition()) return true;
        LabClock.Pause(TimeSpan.FromMilliseconds(100));
        return false;
    }, Soon, otherwise);

    /// <summary>Types what the README says of two servers: document and product cannot part.</summary>
    /// <returns>What the first server's setup said.</returns>
    protected string FollowReadme()
    {
        // The operator has put the package there, and confirms apt's question.
        var install = $"cd /run/lab/packages; echo y | {ReadmeCommands[0]}";
        Parallel.Invoke(() => S1.Shell(install), () => S2.Shell(install));
        Assert.Equal("inactive\ninactive\ninactive\n",
            S1.Try("systemctl", "is-active", "ha-agent", "ha-api", "ha-web").Output);
        return SetUpAsTheReadmeSays();
    }

    /// <summary>The README's step after the installation.</summary>
    protected string SetUpAsTheReadmeSays()
    {
        using var setup = S1.Start("bash", "-c", ReadmeCommands[1]);
        return S2.Join(setup);
    }

    private static string[] ReadmeCommands => File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "README.md"))
        .Split("**Install it on two servers.**")[1].Split("```\n")[1].Trim().Split('\n');

    /// <summary>The same, asked for step by step on a terminal.</summary>
    protected string SetUpBothByAnswers(string responses = "s2\n\n192.168.1.100/24\nhaproxy\n")
    {
        using var terminal = S1.Start("script", "--quiet", "--return", "--command", "ha-agent setup", "/dev/null");
        terminal.StandardInput.Write(responses);
        terminal.StandardInput.Flush();
        return S2.Join(terminal);
    }

    /// <summary>Who answers on the virtual address; empty: nobody.</summary>
    protected string ServedBy()
    {
        var response = Lab.Client.Try("curl", "-s", "-m", "1", "-o", "/dev/null", "-w", "%header{x-served-by}",
            $"http://{Laboratory.VirtualAddress}/");
        return response.ExitCode == 0 ? response.Output : "";
    }

    protected void WaitUntilServedBy(Server server) => LabClock.WaitUntil(() => ServedBy() == server.Host.Name, Soon,
        () => $"{server.Host.Name} does not serve: {server.Try("ha-agent", "status").Output}");
}
