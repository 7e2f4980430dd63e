using System.Diagnostics;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Packages.Tests;

/// <summary>Two fresh servers, and what an operator does with them.</summary>
public abstract class PackageStory : IDisposable
{
    protected static readonly TimeSpan Soon = TimeSpan.FromSeconds(90);

    protected PackageStory()
    {
        Lab = new Laboratory(Server.Folders);
        S1 = new Server(Lab.S1);
        S2 = new Server(Lab.S2);
    }

    protected Laboratory Lab { get; }

    protected Server S1 { get; }

    protected Server S2 { get; }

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
            server.Run("systemctl", "enable", "--now", "--quiet", "haproxy");
        }
    }

    /// <summary>Types what the README says of two servers: document and product cannot part.</summary>
    /// <returns>What the first server's setup said.</returns>
    protected string FollowReadme()
    {
        // Where an operator has put the package.
        var install = $"cd /run/lab/packages; {ReadmeCommands[0]}";
        Parallel.Invoke(() => S1.Shell(install), () => S2.Shell(install));
        Assert.Equal("inactive\ninactive\ninactive\n",
            S1.Try("systemctl", "is-active", "ha-agent", "ha-api", "ha-web").Output);
        return SetUpAsTheReadmeSays();
    }

    /// <summary>The README's step after the installation.</summary>
    protected string SetUpAsTheReadmeSays()
    {
        using var setup = S1.Start("bash", "-c", ReadmeCommands[1]);
        return JoinAsToldBy(setup);
    }

    private static string[] ReadmeCommands => File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "README.md"))
        .Split("**Two servers in five minutes.**")[1].Split("```\n")[1].Trim().Split('\n');

    /// <summary>The same, asked for step by step on a terminal.</summary>
    protected string SetUpBothByAnswers()
    {
        using var terminal = S1.Start("script", "--quiet", "--return", "--command", "ha-agent setup", "/dev/null");
        terminal.StandardInput.Write("s2\n\n192.168.1.100/24\nhaproxy\n");
        terminal.StandardInput.Flush();
        return JoinAsToldBy(terminal);
    }

    private string JoinAsToldBy(Process setup)
    {
        var said = new List<string>();
        while (setup.StandardOutput.ReadLine() is { } line)
        {
            said.Add(line);
            if (line.Trim() is var command && command.StartsWith("ha-agent setup --join ", StringComparison.Ordinal))
                S2.Run(command.Split(' '));
        }

        setup.WaitForExit();
        var all = string.Join('\n', said);
        return setup.ExitCode == 0 ? all : throw new InvalidOperationException(all + setup.StandardError.ReadToEnd());
    }

    /// <summary>Who answers on the virtual address; empty: nobody.</summary>
    protected string ServedBy()
    {
        var answer = Lab.Client.Try("curl", "-s", "-m", "1", "-o", "/dev/null", "-w", "%header{x-served-by}",
            $"http://{Laboratory.VirtualAddress}/");
        return answer.ExitCode == 0 ? answer.Output : "";
    }

    protected void WaitUntilServedBy(Server server) => LabClock.WaitUntil(() => ServedBy() == server.Host.Name, Soon,
        () => $"{server.Host.Name} does not serve: {server.Try("ha-agent", "status").Output}");
}
