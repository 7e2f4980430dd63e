using System.Diagnostics;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Tests;

namespace Ha.Agent.Tests.Setup;

/// <summary>The hook that apt runs, with packages whose agent only accepts or rejects the configuration.</summary>
public sealed class DowngradeCheckTests
{
    [Theory]
    [InlineData("ha-appliance", "0.4.0", 0, 6, 1)]
    [InlineData("ha-appliance", "0.4.0", 0, 0, 0)]
    [InlineData("ha-appliance", "0.4.0", 6, 6, 0)]
    [InlineData("ha-appliance", "0.6.0", 0, 6, 0)]
    [InlineData("other", "0.4.0", 0, 6, 0)]
    public void OnlyADowngradeThatLosesAValidConfiguration_IsStopped(
        string package, string version, int installedCode, int packagedCode, int expected)
    {
        using var folder = new TemporaryFolder();
        var script = $"""
            mkdir -m 755 -p installed tree/DEBIAN tree/usr/lib/ha-appliance
            cp '{Repository.Root}/packaging/apt/check-downgrade' installed
            printf '#!/bin/sh\necho ha-agent 0.5.0; exit {installedCode}\n' >installed/ha-agent
            printf '#!/bin/sh\nexit {packagedCode}\n' >tree/usr/lib/ha-appliance/ha-agent
            chmod 755 installed/* tree/usr/lib/ha-appliance/ha-agent
            printf 'Package: {package}\nVersion: {version}\nArchitecture: all\n' >tree/DEBIAN/control
            dpkg-deb -Znone --build tree next.deb >/dev/null 2>&1 || exit 99
            echo next.deb | installed/check-downgrade 2>/dev/null
            """;
        using var shell = Process.Start(new ProcessStartInfo("sh", ["-c", script]) { WorkingDirectory = folder.Path })!;

        Assert.True(shell.WaitForExit(60_000));
        Assert.Equal(expected, shell.ExitCode);
        Assert.Empty(Directory.GetDirectories(folder.File("installed")));
    }
}
