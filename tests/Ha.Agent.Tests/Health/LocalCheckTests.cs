using System.Diagnostics;
using System.Globalization;
using Ha.Agent.Checks;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Resources;
using Ha.Core.Model;
using static Ha.Agent.Tests.Health.Looking;
using static Ha.Core.Catalog.CheckResultMessages;

namespace Ha.Agent.Tests.Health;

/// <summary>Checks that look at this machine: processes, files, units, programs.</summary>
public sealed class LocalCheckTests : IDisposable
{
    private readonly ScriptFolder folder = new();
    private readonly List<Process> started = [];

    public void Dispose()
    {
        foreach (var process in started)
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
            process.Dispose();
        }

        folder.Dispose();
    }

    [Fact]
    public void Process_IsFoundByItsName_AlsoALongOne()
    {
        // The kernel keeps fifteen characters of it.
        var path = folder.File("a-sleeper-with-a-long-name");
        CopySleep(path);
        var check = new ProcessCheck();
        var name = ("name", "a-sleeper-with-a-long-name");
        Bad("no process named a-sleeper-with-a-long-name", check.Probe(At(CheckKind.Process, name)));

        var first = Start(path, "1000");
        WaitFor(() => check.Probe(At(CheckKind.Process, name)).IsGood);
        Good(ProcessCheckRunning(1), check.Probe(At(CheckKind.Process, name)));
        Bad("1 of 2", check.Probe(At(CheckKind.Process, name, ("least", "2"))));
        Start(path, "1000");
        WaitFor(() => check.Probe(At(CheckKind.Process, name, ("least", "2"))).IsGood);

        var file = folder.File("pid");
        File.WriteAllText(file, first.Id.ToString(CultureInfo.InvariantCulture) + "\n");
        Good(ProcessCheckPidRunning(first.Id), check.Probe(At(CheckKind.Process, ("pidFile", file))));
        first.Kill();
        first.WaitForExit();
        Bad(ProcessCheckPidGone(first.Id, file, isZombie: false),
            check.Probe(At(CheckKind.Process, ("pidFile", file))));
    }

    [Theory]
    [InlineData("1000 20", "exact", true)]
    [InlineData("1000", "exact", false)]
    [InlineData("1000", "partial", true)]
    [InlineData("100", "partial", false)]
    [InlineData("100", "initial", true)]
    [InlineData("20", "initial", false)]
    public void Process_IsFoundByItsCommandLine(string arguments, string match, bool isFound)
    {
        var path = folder.File("sleeper");
        CopySleep(path);
        var check = new ProcessCheck();
        Start(path, "1000", "20");
        WaitFor(() => check.Probe(At(CheckKind.Process, ("command", $"{path} 1000 20"))).IsGood);

        var found = check.Probe(At(CheckKind.Process, ("command", $"{path} {arguments}"), ("match", match)));

        Assert.Equal(isFound, found.IsGood);
    }

    [Fact]
    public void ZombieProcess_DoesNotCountAsRunning()
    {
        var path = folder.File("hl-zombie");
        CopySleep(path);
        Start("/bin/sh", "-c", $"{path} 0 & exec sleep 1000");
        var check = new ProcessCheck();

        WaitFor(() => check.Probe(At(CheckKind.Process, ("name", "hl-zombie"))).Text
            == ProcessCheckTooFew("hl-zombie", count: 0, required: 1, zombies: 1).Text);
    }

    [Theory]
    [InlineData("", "no valid PID")]
    [InlineData("-1", "no valid PID")]
    [InlineData("99999999999999999999", "no valid PID")]
    [InlineData("4194305", "process 4194305")]
    public void PidFileThatHoldsNothingGood_IsBad(string content, string expected)
    {
        var file = folder.File("pid");
        File.WriteAllText(file, content);

        Bad(expected, Once(new ProcessCheck(), At(CheckKind.Process, ("pidFile", file))));
        File.Delete(file);
        Bad("Could not find file", Once(new ProcessCheck(), At(CheckKind.Process, ("pidFile", file))));
    }

    [Fact]
    public void File_IsThere_YoungEnough_AndContainsTheText()
    {
        var time = new SetTime { Now = DateTimeOffset.UtcNow };
        var check = new FileCheck(time);
        var path = folder.File("state");
        Bad(FileCheckExistence(path, false), check.Probe(At(CheckKind.File, ("path", path))));
        Good(FileCheckExistence(path, false), check.Probe(At(CheckKind.File, ("path", path), ("state", "absent"))));

        File.WriteAllText(path, "all is well\n");
        Good(FileCheckExistence(path, true), check.Probe(At(CheckKind.File, ("path", path))));
        Bad(FileCheckExistence(path, true), check.Probe(At(CheckKind.File, ("path", path), ("state", "absent"))));
        Good(FileCheckTextFound(path), check.Probe(At(CheckKind.File, ("path", path), ("contains", "well"))));
        Bad(FileCheckTextMissing(path, "ill"), check.Probe(At(CheckKind.File, ("path", path), ("contains", "ill"))));
        Good(FileCheckExistence(path, true), check.Probe(At(CheckKind.File, ("path", path), ("maxAge", "2min"))));
        time.Now += TimeSpan.FromMinutes(3);
        Bad(FileCheckTooOld(path, new DateTimeOffset(File.GetLastWriteTimeUtc(path)), "2min"),
            check.Probe(At(CheckKind.File, ("path", path), ("maxAge", "2min"))));
        Good(FileCheckExistence(folder.Directory, true), check.Probe(At(CheckKind.File, ("path", folder.Directory))));
    }

    [Fact]
    public void FileThatHangs_IsBadInTime_AndTakesOneThreadOnly()
    {
        // A pipe that nobody writes: to open it waits, as a file system does whose server is gone.
        var path = folder.File("pipe");
        Start("/usr/bin/mkfifo", path).WaitForExit();
        var check = new FileCheck(TimeProvider.System);

        Bad(FileCheckBlocked(path), check.Probe(At(CheckKind.File, Short, ("path", path), ("contains", "x"))));
        Bad(FileCheckBlocked(path), check.Probe(At(CheckKind.File, WaitTimeout, ("path", path), ("contains", "x"))));
        File.WriteAllText(path, "x");
        WaitFor(() =>
        {
            File.Delete(path);
            File.WriteAllText(path, "x");
            return check.Probe(At(CheckKind.File, ("path", path), ("contains", "x"))).IsGood;
        });
    }

    [Fact]
    public void Program_IsEvaluatedByItsExitCode_AndItsOutputIsTheEvidence()
    {
        folder.Add("good", "echo load 3 in $HA_CHECK $1");
        folder.Add("bad", "echo disk full >&2; exit 3");
        folder.Add("dies", "kill -9 $$");
        folder.Add("silent", "exit 0");

        Good("load 3 in tested now", Exec("good", ["now"]));
        Bad(ExecCheckExited(3, "disk full"), Exec("bad"));
        Bad("signal 9", Exec("dies"));
        Good(ExecCheckExited(0, ""), Exec("silent"));
        Bad(Script("missing"), Exec("missing"));
        File.SetUnixFileMode(Script("good"), (UnixFileMode)0b111_111_111);
        Bad("writ", Exec("good"));
    }

    [Fact]
    public void ProgramThatHangs_IsKilledWithAllItHasStarted()
    {
        folder.Add("hangs", $"sleep 1000 & echo $! > {folder.File("child")}; sleep 1000");

        Bad("killed", Exec("hangs", [], TimeSpan.FromSeconds(1)));
        // On a busy machine the second may be over before the program has begun.
        if (File.Exists(folder.File("child")) && File.ReadAllText(folder.File("child")) is { Length: > 1 } child)
            WaitFor(() => Libc.Kill(int.Parse(child, CultureInfo.InvariantCulture), 0) != 0
                || File.ReadAllText($"/proc/{child.Trim()}/stat").Contains(") Z", StringComparison.Ordinal));
    }

    [Fact]
    public void Unit_IsGoodWhenActive()
    {
        FakeSystemctl("active", "running", "success");
        var environment = folder.Environment with { Systemctl = Script("systemctl") };
        var check = new SystemdCheck(new SystemdUnit(environment, folder.Programs));

        var active = check.Probe(At(CheckKind.Systemd, ("unit", "nginx")));
        Assert.True(active.IsGood);
        Assert.Contains("nginx.service is active (running)", active.Text, StringComparison.Ordinal);
        FakeSystemctl("failed", "failed", "exit-code");
        Bad("failed (exit-code)", check.Probe(At(CheckKind.Systemd, ("unit", "nginx"))));
    }

    [Theory]
    [InlineData("sh -c 'echo $(id -un) $(id -gn) $USER'", "nobody:daemon", "nobody daemon nobody")]
    [InlineData("echo \"a  b\" $HOME * it\\'s", "root", "a  b $HOME * it's")]
    public void CommandLine_RunsAsItsUser_WithoutExpansion(string command, string user, string output)
    {
        var check = Check(CheckKind.Exec, WaitTimeout, ("command", command), ("user", user));

        Assert.Equal(
            new(true, output), new ExecCheck(folder.Environment, folder.Programs).Probe(new(check, static _ => { })));
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("0\n", true)]
    [InlineData("", true)]
    [InlineData(" -50\n", false)]
    public void FileThatMustBeZero_FailsOnlyWithAnotherNumber(string? content, bool isGood)
    {
        var check =
            Check(CheckKind.File, WaitTimeout, ("path", Path.Combine(folder.Directory, "value")), ("state", "zero"));
        if (content is not null) File.WriteAllText(check.Target, content);

        Assert.Equal(isGood, new FileCheck(TimeProvider.System).Probe(new(check, static _ => { })).IsGood);
    }

    [Theory]
    [InlineData("lo", true)]
    [InlineData("missing0", false)]
    public void Interface_MustExistAndBeUp(string name, bool isGood) => Assert.Equal(isGood,
        new InterfaceCheck().Probe(new(Check(CheckKind.Interface, WaitTimeout, ("name", name)), static _ => { }))
        .IsGood);

    private CheckFinding Exec(string name, string[]? arguments = null, TimeSpan? timeout = null)
    {
        var check = Check(CheckKind.Exec, timeout ?? WaitTimeout, ("path", Script(name))) with
        {
            Arguments = [.. arguments ?? []],
        };
        return new ExecCheck(folder.Environment, folder.Programs).Probe(new CheckAttempt(check, static _ => { }));
    }

    private void FakeSystemctl(string active, string detail, string result) => folder.Add("systemctl",
        $"printf 'LoadState=loaded\\nActiveState={active}\\nSubState={detail}\\nResult={result}\\n'");

    private string Script(string name) => Path.Combine(folder.Directory, "resource.d", name);

    // Not by this process: what another test starts at this moment would hold the copy open, and it could not run.
    private void CopySleep(string path) => Start("/bin/cp", "/bin/sleep", path).WaitForExit();

    private Process Start(string program, params string[] arguments)
    {
        var process = Process.Start(program, arguments);
        started.Add(process);
        return process;
    }

    private sealed class SetTime : TimeProvider
    {
        public DateTimeOffset Now { get; set; }

        public override DateTimeOffset GetUtcNow() => Now;
    }

    private static void WaitFor(Func<bool> condition) => Wait.Until(condition, "it comes true");
}
