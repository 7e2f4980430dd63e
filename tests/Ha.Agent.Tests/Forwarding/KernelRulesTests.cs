using Ha.Agent.Forwarding;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Tests.Forwarding;

public sealed class KernelRulesTests
{
    [Fact]
    public void KernelWithoutTimeoutObjects_Forwards_AndIsReportedOnce()
    {
        using var folder = new TemporaryFolder();
        using var host = new TestHost();
        File.Copy("/usr/sbin/nft", folder.File("nft"));
        File.WriteAllText(folder.File("refusing"), $"""
            #!/bin/sh
            script=$(cat)
            case $script in *'ct timeout'*) exit 1 ;; esac
            echo "$script" | {folder.File("nft")} "$@"

            """);
        host.Execute("chmod", "+x", folder.File("refusing"));
        host.Execute("mount", "--bind", folder.File("refusing"), "/usr/sbin/nft");
        var warnings = 0;
        using var rules = host.Run(() =>
            new KernelRules(new(folder.File("settings")), new(), static () => { }, () => warnings++));

        foreach (var port in (int[])[514, 515])
        {
            var service = ClosedPortTests.Service(port);
            Assert.True(host.Run(() => rules.Apply([new(service, service.Servers, [])], [], default)), rules.Error);
            Assert.Contains(ForwardRules.CounterName(FlowCounter.Chosen, (uint)port), host.Run(rules.ReadCounters));
        }

        Assert.Equal(1, warnings);
    }
}
