using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Policy.Model;
using Ha.Core.Primitives;
using Ha.Tests;
using static Ha.Core.Tests.Keepalived.Samples;

namespace Ha.Core.Tests.Keepalived;

public sealed class KeepalivedImportTests
{
    private static readonly KeepalivedImport Full = Import(Everything, Everything);

    [Fact]
    public void SyncGroup_BecomesOneValidGroup_WithScoresRulesAndDelay()
    {
        var group = Assert.Single(Read(Full.Document).Active!.Groups);

        Assert.Equal([("10.0.0.1", 24), ("10.0.0.2", 24), ("fd00::1", 128), (null, null)],
            group.Resources.Select(static resource => (resource.Vip?.Address, resource.Vip?.PrefixLength)));
        Assert.Equal(("00:00:5e:00:01:33", "30"),
            (group.Resources[0].Parameters["mac"], group.Resources[0].Parameters["arp_refresh"]));
        Assert.Equal("10.0.0.254", group.Resources[3].Parameters["gateway"]);
        Assert.Equal(("s1", TimeSpan.FromSeconds(63)), (group.PreferredNode, group.FailbackDelay));
        Assert.Equal([-Score.Infinity, -Score.Infinity, -Score.Infinity, -30, 100, 120],
            Full.Document.Locations.Select(static location => location.Score).Order());
        Assert.Equal([CheckKind.Exec, CheckKind.Process, CheckKind.File, CheckKind.Interface],
            Full.Document.Checks.Select(static check => check.Type));
        Assert.Empty(Full.Warnings);
    }

    [Fact]
    public void Scripts_KeepTheirArgumentsUsersAndOrder()
    {
        Assert.Equal(["/usr/local/bin/check", "two words", "#1"],
            CommandSyntax.Split(Full.Document.Checks[0].Parameters["command"]).ToArray());
        Assert.Equal(
            [("/bin/promote", NodeRole.Active, "postgres"), ("/bin/any x", null, "www-data:www-data"),
                ("/bin/group", null, "www-data:www-data")],
            Full.Document.RoleHooks.Select(static hook => (hook.Command, hook.On, hook.User)));
        Assert.All(Full.Document.RoleHooks, static hook => Assert.Empty(hook.Nodes));
        Assert.Equal(("ops@example.org", 587), (Full.Mail!.To.Single(), Full.Mail.Port));
    }

    [Fact]
    public void VirtualServerGroup_BecomesOneServiceForEachAddress()
    {
        Assert.Equal(["10.0.0.1", "10.0.0.2"], Full.Document.VirtualServers.Select(static service => service.Address));
        var service = Full.Document.VirtualServers[1];
        Assert.Equal((ForwardingMethod.Direct, TimeSpan.FromSeconds(50)), (service.Forwarding, service.Persistence));
        Assert.Equal(
            [(2, null), (null, true)], service.Servers.Select(static server => (server.Weight, server.Backup)));
        var check = Assert.Single(RealServerChecks.Of(service, service.Servers[0]));
        Assert.Equal(("http://10.0.0.31:8080/health", "200,301", TimeSpan.FromSeconds(6), 2),
            (check.Target, check.Parameter("status"), check.Interval, check.Fall));
    }

    [Fact]
    public void Report_CoversEveryLineWithContent_AndQuotesNoPassword()
    {
        var content =
            Everything.Split('\n').Index().Where(static line => line.Item.Trim() is not ("{" or "}" or ['!', ..]));

        Assert.Equal(
            content.Select(static line => line.Index + 1), Full.Lines.Select(static line => line.Line).Distinct());
        Assert.DoesNotContain(Full.Lines, static line => line.Outcome > ImportOutcome.Default);
        Assert.DoesNotContain("hunter2", string.Concat(Full.Lines), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("priority 150", "check weight -50", ImportWarningKind.WeightNeverCrosses)]
    [InlineData("priority 150", "check weight -51", null)]
    [InlineData("priority 101", "check weight 2", null)]
    [InlineData("priority 101", "", ImportWarningKind.NotTracked)]
    [InlineData("priority 255", "check weight -200", ImportWarningKind.Ineffective)]
    [InlineData("priority 101\nstate MASTER\nnopreempt", "check", ImportWarningKind.Ineffective)]
    [InlineData("priorty 101", "check", ImportWarningKind.Syntax)]
    [InlineData("advert_int 2", "check", ImportWarningKind.NodesDiffer)]
    public void FileThatCannotWorkAsMeant_IsImportedWithAWarning(string settings, string track, ImportWarningKind? kind)
    {
        var import = Import(Instance(settings, track: track), Instance("priority 100", track: track));

        Assert.NotNull(Read(import.Document).Active);
        Assert.Equal(kind,
            import.Warnings.Select(static warning => (ImportWarningKind?)warning.Kind).Distinct().SingleOrDefault());
    }

    [Theory]
    [InlineData("pidof nginx || systemctl stop keepalived", true)]
    [InlineData("  /etc/init.d/keepalived stop", true)]
    [InlineData("kill $(cat /run/keepalived.pid)", true)]
    [InlineData("pkill -9 keepalived >/dev/null", true)]
    [InlineData("# systemctl stop keepalived", false)]
    [InlineData("killall -0 keepalived", false)]
    [InlineData("systemctl restart nginx >>/var/log/keepalived/check.log", false)]
    public void ScriptThatStopsKeepalived_IsFound(string line, bool isFound)
    {
        var import = Import(new KeepalivedHost { ReadScript = _ => $"#!/bin/sh\n{line}\n" }, Instance(""));

        Assert.Equal(isFound, import.Warnings.Any(static warning => warning.Kind == ImportWarningKind.StopsKeepalived));
    }

    [Theory]
    [InlineData("\"killall -0 haproxy\"", "name", "haproxy")]
    [InlineData("\"pidof a > /dev/null\"", "command", "/bin/bash -c 'pidof a > /dev/null'")]
    [InlineData("\"/bin/sh -c 'a | b'\"", "command", "/bin/sh -c 'a | b'")]
    [InlineData("/no-interpreter", "command", "/bin/sh /no-interpreter")]
    [InlineData("/bin/check", "user", "keepalived_script")]
    public void Script_BecomesACheckThatRunsWithoutAShell(string script, string parameter, string value)
    {
        var host = new KeepalivedHost
        {
            ReadScript = path => path == "/no-interpreter" ? "exit 0" : null, HasScriptUser = true,
        };

        Assert.Equal(
            value, Import(host, Instance("", $"script {script}")).Document.Checks.Single().Parameters[parameter]);
    }

    [Fact]
    public void ScriptsThatDifferBetweenNodes_ApplyOnlyToTheirNode()
    {
        var document =
            Import(Instance("notify_master /a", "script /a"), Instance("notify_master /b", "script /b")).Document;

        Assert.Equal([("/a", "s1"), ("/b", "s2")],
            Read(document).Active!.Checks.Select(static check => (check.Target, check.Nodes.Single())));
        Assert.Equal([("/a", "s1"), ("/b", "s2")],
            document.RoleHooks.Select(static hook => (hook.Command, hook.Nodes.Single())).Order());
    }

    [Fact]
    public void AddingANodeAgain_ChangesNothing() => Assert.Equal(ConfigurationText.Hash(Full.Document),
        ConfigurationText.Hash(Full.Add("s2", new("/etc/1.conf", Everything), new()).Document));

    [Theory]
    [InlineData("include conf.d/*")]
    [InlineData("$LINES= \\\n state BACKUP \\\n priority $P\n$P=77\n$LINES")]
    [InlineData("~LST({K, V}, {state, BACKUP}, {priority, 77}) $K $V")]
    [InlineData("~SEQx(P, 0x76, 0x77) priority ${P}")]
    [InlineData("priority 5\r\npriority 77#comment")]
    public void Preprocessor_ProducesTheSetting(string text)
    {
        var host = new KeepalivedHost
        {
            Find = pattern => pattern == "/etc/conf.d/*" ? [new("/etc/conf.d/a", "priority 77")] : [],
        };

        Assert.Equal(77, Import(host, Instance(text)).Document.Vrrp!.Instances.Single().Priority);
    }

    [Theory]
    [InlineData("include itself")]
    [InlineData("$A=${A}${A}${A}${A}\n$A")]
    [InlineData("~SEQ(A, 2, 0, 1) debug")]
    [InlineData("~SEQ(A, 2000000000) ~SEQ(B, 2000000000)")]
    [Trait(Category.Name, Category.Ci)]
    public void EndlessExpansion_IsAnError(string text) =>
        Assert.True(Import(new KeepalivedHost { Find = _ => [new("/itself", text)] }, Instance(text)).HasErrors);

    [Fact]
    [Trait("Category", Rounds.Category)]
    [Trait(Category.Name, Category.Ci)]
    public void MutatedFiles_NeverThrow_AndNeverLoseANotifyScriptSilently()
    {
        var random = new Random(Rounds.Seed(20261229));
        for (var round = 0; round < Rounds.Of(500); round++)
        {
            var text = Mutation.Of(Everything, random);
            var import = Import(Everything, text);
            if (import.HasErrors) continue;

            Read(import.Document with { Vrrp = import.Document.Vrrp! with { Enabled = true } });
            var isReported = import.Lines.Any(static line =>
                line is { File: "/etc/1.conf", Keyword: "notify_master", Outcome: ImportOutcome.Translated });
            var hooks = import.Document.RoleHooks.Where(static hook => hook.Nodes is [] or ["s2"]);
            Assert.True(isReported == hooks.Any(static hook => hook.On == NodeRole.Active), text);
        }
    }
}
