using Ha.Agent.Linux.Programs;
using Ha.Agent.Resources.Agents;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Resources;

/// <summary><c>lsb:</c> and <c>exec:</c>.</summary>
public sealed class OtherClassesTests : IDisposable
{
    private readonly ScriptFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData(0, OperationOutcome.Succeeded, "")]
    [InlineData(1, OperationOutcome.NotRunning, "PID file")]
    [InlineData(2, OperationOutcome.NotRunning, "lock file")]
    [InlineData(3, OperationOutcome.NotRunning, "")]
    [InlineData(4, OperationOutcome.Failed, "status exited with 4")]
    [InlineData(42, OperationOutcome.Failed, "status exited with 42")]
    public void LsbStatus_IsDecidedByItsCode_NotByItsWords(int code, OperationOutcome outcome, string remark)
    {
        // The words say the opposite.
        folder.Add("daemon", $"echo {(code == 0 ? "not running" : "running")}; exit {code}", folder: "init.d");

        var result = Run("lsb", "daemon", OperationKind.Probe);

        Assert.Equal(outcome, result.Outcome);
        Assert.Contains(remark, result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, OperationOutcome.Succeeded)]
    [InlineData(1, OperationOutcome.Failed)]
    [InlineData(2, OperationOutcome.InvalidParameters)]
    [InlineData(3, OperationOutcome.NotImplemented)]
    [InlineData(4, OperationOutcome.NotPermitted)]
    [InlineData(5, OperationOutcome.NotInstalled)]
    [InlineData(6, OperationOutcome.NotConfigured)]
    [InlineData(150, OperationOutcome.Failed)]
    public void LsbStart_HasTheCodesOfTheStandard(int code, OperationOutcome outcome)
    {
        folder.Add("daemon", $"[ $1 = start ] && exit {code}; exit 99", folder: "init.d");

        Assert.Equal(outcome, Run("lsb", "daemon", OperationKind.Start).Outcome);
    }

    [Fact]
    public void LsbScript_IsSearchedInInitDirectoryOnly()
    {
        folder.Add("daemon", "exit 0");

        foreach (var name in new[] { "daemon", "../resource.d/daemon", "" })
        {
            var result = Run("lsb", name, OperationKind.Start);
            Assert.Equal(OperationOutcome.NotInstalled, result.Outcome);
            Assert.Contains("no executable init script", result.Output, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Exec_GetsItsArgumentsThenTheVerb_AndParametersInTheEnvironment()
    {
        folder.Add("own", "echo \"[$1][$2][$3] $OCF_RESKEY_color\"");
        var resource = Resource("exec", folder.File("resource.d/own")) with
        {
            Arguments = ["--file", "a b; $(x)"],
            Parameters = Resource("exec", "").Parameters.Add("color", "red"),
        };

        Assert.Equal("[--file][a b; $(x)][start] red", Run(resource, OperationKind.Start).Output);
        Assert.Equal("[--file][a b; $(x)][monitor] red", Run(resource, OperationKind.Monitor).Output);
        Assert.Equal("[--file][a b; $(x)][stop] red", Run(resource, OperationKind.Stop).Output);
    }

    [Fact]
    public void Exec_HasTheCodesOfOcf()
    {
        folder.Add("own", "[ $1 = monitor ] && exit 7; exit 6");
        var path = folder.File("resource.d/own");

        Assert.Equal(OperationOutcome.NotRunning, Run("exec", path, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.NotConfigured, Run("exec", path, OperationKind.Start).Outcome);
    }

    [Fact]
    public void ExecOfWhatIsNoSafeProgram_IsRefusedWithAdvice()
    {
        folder.Add("plain", "exit 0", executable: false);
        folder.Add("open", "exit 0");
        var open = folder.File("resource.d/open");
        File.SetUnixFileMode(open, File.GetUnixFileMode(open) | UnixFileMode.OtherWrite);

        var relative = Run("exec", "bin/own", OperationKind.Start);
        var absent = Run("exec", "/no/such/program", OperationKind.Start);
        var plain = Run("exec", folder.File("resource.d/plain"), OperationKind.Start);
        var writable = Run("exec", open, OperationKind.Start);

        Assert.Equal(OperationOutcome.NotConfigured, relative.Outcome);
        Assert.Equal(OperationOutcome.NotInstalled, absent.Outcome);
        Assert.Equal(OperationOutcome.NotInstalled, plain.Outcome);
        Assert.Contains("chmod 755", plain.Output, StringComparison.Ordinal);
        Assert.Equal(OperationOutcome.NotPermitted, writable.Outcome);
        Assert.Contains($"chmod go-w {open}", writable.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void ProgramThatAnotherUserCanReplace_IsNotRun_AndTheErrorNamesTheFix()
    {
        folder.Add("his", $"touch {folder.File("ran")}");
        folder.Add("below", $"touch {folder.File("ran")}");
        var his = folder.File("resource.d/his");
        Chown(his);

        // Of every class.
        foreach (var refused in new[]
        {
            Run("exec", his, OperationKind.Start), Run("heartbeat", "his", OperationKind.Start),
            Run("exec", his, OperationKind.Probe), Run("exec", his, OperationKind.Stop),
        })
        {
            Assert.Equal(OperationOutcome.NotPermitted, refused.Outcome);
            Assert.All([$"{his} is owned by nobody", $"chown root {his}."],
                part => Assert.Contains(part, refused.Output, StringComparison.Ordinal));
        }

        // What runs already is no worse for it: it is asked again when its program can be trusted.
        Assert.Equal(WaitMessages.WaitForSafePermissions(his), Run("exec", his, OperationKind.Monitor).WaitsFor);

        var above = folder.File("resource.d");
        File.SetUnixFileMode(above, (UnixFileMode)0b111_111_111);
        var writable = Run("exec", folder.File("resource.d/below"), OperationKind.Start);
        Assert.Equal(OperationOutcome.NotPermitted, writable.Outcome);
        Assert.Contains($"chmod go-w {above}.", writable.Output, StringComparison.Ordinal);

        // The link itself is his to turn.
        File.SetUnixFileMode(above, (UnixFileMode)0b111_101_101);
        var link = folder.File("link");
        File.CreateSymbolicLink(link, folder.File("resource.d/below"));
        Chown(link);
        Assert.Contains($"chown -h root {link}.", Run("exec", link, OperationKind.Start).Output,
            StringComparison.Ordinal);
        Assert.False(File.Exists(folder.File("ran")));
    }

    [Fact]
    public void ProgramThatSomebodyElseCouldExchange_IsNamedBeforeAnAgentIsReplaced()
    {
        folder.Add("his", "exit 0");
        var his = folder.File("resource.d/his");
        var document = ConfigurationText.Read(
            System.Text.Encoding.UTF8.GetBytes($$"""{"resources":[{"id":"shop","type":"exec:{{his}}"}]}"""));
        var active = DocumentCompiler.Compile(document, ["s1"]);

        Assert.Empty(ResourcePrograms.FindInsecure(folder.Environment, active));
        Chown(his);

        var reported = Assert.Single(ResourcePrograms.FindInsecure(folder.Environment, active));
        Assert.Equal((his, $"chown root {his}"), (reported.File, reported.Advice));
    }

    private static void Chown(string path)
    {
        using var chown = System.Diagnostics.Process.Start("chown", ["-h", "nobody", path]);
        chown.WaitForExit();
        Assert.Equal(0, chown.ExitCode);
    }

    private static ResourceDefinition Resource(string agentClass, string type) =>
        new() { Id = "res", Class = agentClass, Type = type };

    private OperationResult Run(string agentClass, string type, OperationKind kind) =>
        Run(Resource(agentClass, type), kind);

    private OperationResult Run(ResourceDefinition resource, OperationKind kind) =>
        new AgentClasses(folder.Environment, folder.Programs)
            .Run(new AgentCall(resource, kind, TimeSpan.FromSeconds(60), 0, static _ => { }));
}
