using Ha.Agent.Tests.Hosts;
using Ha.Lab.Clusters;

namespace Ha.Agent.Tests;

public sealed class LogrotateTests
{
    [Fact]
    public void DebianPackage_AcceptsDuplicateRules_OnlyWhileLogrotateKnowsTheOption()
    {
        using var folder = new TemporaryFolder();
        using var host = new TestHost();
        var rules = Directory.CreateDirectory(folder.File("logrotate.d")).FullName;
        File.Copy($"{Programs.RepositoryRoot}/packaging/logrotate", $"{rules}/ha-appliance");
        var script = File.ReadAllText($"{Programs.RepositoryRoot}/packaging/debian/postinst");
        File.WriteAllText(folder.File("postinst"), script.Replace("@COMMON@", "", StringComparison.Ordinal)
            .Replace("/etc/logrotate.d", rules, StringComparison.Ordinal));

        Assert.Equal([false, true, false], ((string[])["", "3.21.0-1", "3.19.0-1ubuntu1"]).Select(UsesOption));

        bool UsesOption(string version)
        {
            File.WriteAllText(folder.File("dpkg-query"), $"#!/bin/sh\nprintf '{version}'\n");
            host.Execute("chmod", "+x", folder.File("dpkg-query"));
            host.Execute("env", $"PATH={folder.Path}:/usr/bin", "sh", folder.File("postinst"), "triggered");
            return Directory.GetFiles(rules).SelectMany(File.ReadLines).Contains("ignoreduplicates");
        }
    }
}
