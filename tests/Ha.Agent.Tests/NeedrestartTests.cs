using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.Agent.Tests;

public sealed class NeedrestartTests : IDisposable
{
    private readonly string programs = Directory.CreateTempSubdirectory().FullName;

    [Theory]
    [InlineData("ha-agent.service", true, "ha-agent restart")]
    [InlineData("haproxy.service", true, "systemctl reload haproxy.service")]
    [InlineData("haproxy.service", false, "systemctl restart haproxy.service")]
    public void LibraryUpdate_StopsNoServiceOfARunningCluster(string unit, bool isAgentActive, string command)
    {
        foreach (var name in (string[])["ha-agent", "systemctl"])
        {
            Command.Run(["install", "/dev/stdin", $"{programs}/{name}"],
                $"#!/bin/sh\n[ $1 != is-active ] || exit {(isAgentActive ? 0 : 3)}\necho {name} $*\n");
        }

        Assert.Equal(command, Command.Run(
            ["env", $"PATH={programs}", $"{Programs.RepositoryRoot}/packaging/needrestart/{unit}"]).Trim());
    }

    public void Dispose() => Directory.Delete(programs, recursive: true);
}
