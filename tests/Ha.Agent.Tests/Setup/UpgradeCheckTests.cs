using System.Diagnostics;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Tests;

namespace Ha.Agent.Tests.Setup;

/// <summary>The package's check before an upgrade, beside an agent that prints its version and nodes.</summary>
public sealed class UpgradeCheckTests
{
    private const string Peer = "\"product\": \"haAppliance\"", Heartbeat = "\"product\": \"heartbeat\"";

    [Theory]
    [InlineData("0.5.0", Peer, "")]
    [InlineData("0.10.0", Peer, "")]
    [InlineData("0.5.0", Peer + ", \"needsUpgrade\": true", "s2")]
    [InlineData("0.4.0", Peer, "s1")]
    [InlineData("0.1.0", Peer, "s1")]
    [InlineData("0.4.0", Heartbeat, "")]
    public void OnlyANodeBeforeThePreviousRelease_StopsARollingUpgrade(string installed, string peer, string named)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder.File("status"), $$"""
            { "nodes": [
              { "name": "s1", "isLocal": true, {{Peer}}, "links": [] },
              { "name": "s2", "isLocal": false, {{peer}}, "links": [] } ] }
            """);
        var script = $"""
            printf '#!/bin/sh\n[ $1 = version ] && echo ha-agent {installed} || cat status\n' >ha-agent
            chmod 755 ha-agent
            PATH=$PWD:$PATH
            . '{Repository.Root}/packaging/scripts/common.sh'
            find_older_nodes
            """;
        using var shell = Process.Start(new ProcessStartInfo("sh", ["-ec", script])
        {
            WorkingDirectory = folder.Path, UseShellExecute = false, RedirectStandardOutput = true,
        })!;

        Assert.Equal(named, shell.StandardOutput.ReadToEnd().Trim());
        Assert.True(shell.WaitForExit(60_000));
        Assert.Equal(0, shell.ExitCode);
    }
}
