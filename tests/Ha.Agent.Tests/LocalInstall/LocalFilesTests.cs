using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.LocalInstall;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.Tests.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Service;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>Versions of file sets on one node, with real services.</summary>
public sealed class LocalFilesTests : IDisposable
{
    private const string Defaults =
        "defaults\n  mode http\n  timeout connect 1s\n  timeout client 9s\n  timeout server 9s\n";

    private readonly HaproxyBench bench = new();
    private readonly TemporaryFolder outside = new();
    private readonly BlobStore blobs;
    private readonly LocalFiles local;
    private FileSetDefinition definition;

    public LocalFilesTests()
    {
        blobs = new BlobStore(outside.File("blobs"));
        definition = new() { Resource = HaproxyBench.Id, Directories = [.. bench.Settings.Directories] };
        local = Open();
    }

    public void Dispose()
    {
        bench.Dispose();
        outside.Dispose();
    }

    [Fact]
    public void Validation_SeesNewFilesAtTheirPaths_AndLeavesTheDiskAlone()
    {
        var before = File.ReadAllText(bench.Config);

        Assert.Empty(Validate(WithPage()));

        Assert.Equal(before, File.ReadAllText(bench.Config));
        Assert.False(Directory.Exists(bench.File("pages")));
    }

    [Fact]
    public void GeneratedFile_CannotBeReachedThroughAnotherSet()
    {
        var generated = Directory.CreateDirectory(bench.Settings.Generated.Directory).FullName;
        Directory.CreateSymbolicLink(bench.File("link"), generated);
        var other = new FileSetDefinition { Directories = definition.Directories };

        Assert.Null(local.CheckPath(other, bench.File("own.json")));
        Assert.All([$"{generated}/a.json", bench.File("link/a.json"), $"/proc/self/root{generated}/a.json"],
            path => Assert.NotNull(local.CheckPath(other, path)));
    }

    [Fact]
    public void ErrorOfAnOldHaproxyInGeneratedFiles_NamesItsVersion()
    {
        var services = bench.Settings.Generated.ServicesFile;
        bench.Parameters["binary"] = outside.File("haproxy");
        File.WriteAllText(outside.File("haproxy"), $"""
            #!/bin/sh
            echo '[NOTICE]   (7) : haproxy version is 2.4.22-f8e3218'
            echo "[ALERT]    (7) : parsing [{services}:9] : unknown option 'idle-close-on-response'."
            exit 1
            """);
        File.SetUnixFileMode(outside.File("haproxy"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        bench.RestartAgent();

        var errors = bench.Host.Run(() => bench.Instances.Find(HaproxyBench.Id)!.Rollout.Validate());

        Assert.Equal(HaproxyFileMessages.HaproxyTooOld("2.4.22", "2.6").Text, errors[0].Message);
        Assert.Equal(9, errors[1].Line);
    }

    [Fact]
    public void InvalidConfiguration_IsReportedAtEachLine()
    {
        var errors = Validate(Set(("haproxy.cfg", Defaults + "  wrong\n\n  worse\n")));

        Assert.Equal([6, 8], errors.Select(static error => error.Line));
        Assert.All(errors, error => Assert.Equal(("s1", bench.Config), (error.Node, error.Path)));
    }

    [Fact]
    public void PortOfAnotherProcess_FailsTheValidation()
    {
        Start();
        using var other = bench.Host.Run(static () => new TcpListener(IPAddress.Loopback, 8081));
        bench.Host.Run(() => other.Start());

        Assert.Single(Validate(Set(("haproxy.cfg", Defaults + "frontend f\n  bind 127.0.0.1:8081\n"))));
    }

    [Fact]
    public void Restore_ServesTheUnmanagedOriginalAgain_AndDeletesNewFiles()
    {
        Start();
        Assert.Empty(Apply(null, WithPage()));
        Wait.Until(() => bench.Request() == "page", "the new version is served");
        Assert.Empty(bench.ToldHash);

        Assert.Empty(bench.Host.Run(() => local.Restore(WithPage(), null)));
        local.Complete(Set());

        Wait.Until(() => bench.Request() == "hello", "the previous version is served");
        Assert.False(File.Exists(bench.File("pages/index.txt")));
        Assert.NotEmpty(bench.ToldHash);
    }

    [Fact]
    public void RestoreByARestartedAgent_ReloadsTheHaproxyThatIsNotProbedYet()
    {
        Start();
        Assert.Empty(Apply(null, WithPage()));
        bench.RestartAgent();

        Assert.Empty(bench.Host.Run(() => Open().Restore(WithPage(), null)));

        Wait.Until(() => bench.Request() == "hello", "the previous version is served");
    }

    [Fact]
    public void OtherServiceThatIsNotProbedYet_IsReloaded()
    {
        definition = definition with { Resource = "dns", Validate = ["true"], Reload = ["touch", bench.File("mark")] };

        Assert.Empty(Apply(null, Set(("other.conf", "new"))));

        Assert.True(File.Exists(bench.File("mark")));
    }

    [Fact]
    public void VersionThatFailsTheCheckUrl_FailsTheVerification()
    {
        bench.Parameters["check_url"] = "http://127.0.0.1:8080/";
        Start();

        Assert.Single(Apply(null, Set(("haproxy.cfg", Defaults + "frontend f\n  bind 127.0.0.1:8080\n"))));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("default-server check", 1)]
    [InlineData("http-request return status 503", 0)]
    public void SiteThatLosesItsServers_FailsTheVerification_UnlessItRejectsClientsOnPurpose(string line, int errors)
    {
        Start();
        Assert.Equal("hello", bench.Request());
        var broken = $"{Defaults}listen web\n  bind 127.0.0.1:8080\n  retries 0\n  {line}\n  server typo 127.0.0.1:9\n";

        Assert.Equal(errors, Apply(null, Set(("haproxy.cfg", broken))).Length);
    }

    [Fact]
    public void AddingTheLoadedFiles_ReloadsNothing()
    {
        File.WriteAllText(outside.File("blocked.lst"), "192.0.2.1\n");
        bench.WriteConfiguration(more: $"http-request deny if {{ src -f {outside.File("blocked.lst")} }}");
        Start();
        var worker = bench.FindWorker();

        var files = local.Import(definition, bench.Config).Files;

        Assert.Equivalent(new[] { bench.Config, outside.File("blocked.lst") }, files.Select(static f => f.Path), true);
        Assert.Empty(Apply(null, Set() with { Files = files }));
        Assert.Equal(worker, bench.FindWorker());
    }

    [Fact]
    public void ServerThatIsDown_StaysDownAcrossAReload_UnlessItsDefinitionChanges()
    {
        Start();
        FileSetContent Services(string comment, int port) => Set(("ha-appliance/services.cfg", $"""
            {Defaults}# {comment}
            backend generated
              load-server-state-from-file local
              server-state-file-name {bench.Settings.Generated.ServerStateFile}
              server one 127.0.0.1:{port}
            """ + "\n"));
        bool IsUp() => bench.Status().Backends.Single(static backend => backend.Name == "generated").IsUp;
        Assert.Empty(Apply(null, Services("first", 9001)));
        bench.Query("set server generated/one health down");

        Assert.Empty(Apply(null, Services("second", 9001)));
        Assert.False(IsUp());

        Assert.Empty(Apply(null, Services("second", 9002)));
        Assert.True(IsUp());
    }

    [Theory]
    [InlineData("deleted", false)]
    [InlineData("empty", false)]
    [InlineData("truncated", false)]
    [InlineData("zeroed", true)]
    public void GeneratedFile_IsDamagedUnlessItIsEdited_AndAnOwnFileOnlyByZeros(string damage, bool ofOwnFile)
    {
        var own = Set(("list", "one\ntwo\n"));
        var generated = own with { Files = [own.Files[0] with { Origin = FileOrigin.Services }] };
        File.WriteAllText(bench.File("list"), "one\nsix\n");
        Assert.Empty(local.FindDamage(generated));

        Damage.Apply(damage, bench.File("list"));

        Assert.Equal((1, ofOwnFile), (local.FindDamage(generated).Length, local.FindDamage(own).Length == 1));
        Assert.Empty(local.Rewrite(generated, reloads: false));
        Assert.Equal("one\ntwo\n", File.ReadAllText(bench.File("list")));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("one\nt", true)]
    [InlineData("one\n", false)]
    [InlineData("one\ntwo", false)]
    public void OwnFile_IsDamagedAtAStart_IfItIsEmptyOrCutWithinALine(string found, bool isDamaged)
    {
        var own = Set(("list", "one\ntwo\n"));
        File.WriteAllText(bench.File("list"), found);

        Assert.Equal(isDamaged, local.FindDamage(own, isStart: true).Length == 1);
    }

    [Fact]
    public void SavedServerStates_DoNotFailAConfigurationWithZeroWarning()
    {
        var layout = bench.Settings.Generated;
        Directory.CreateDirectory(layout.Directory);
        File.WriteAllText(layout.ServicesFile, "backend ha.db\n load-server-state-from-file local\n"
            + $" server-state-file-name {layout.ServerStateFile}\n server a 127.0.0.1:9 check\n");
        File.WriteAllText(layout.ServerStateFile, "1\n0 ha.db 0 a - 0 0 1 1 0 1 0 1 6 0 0 0 - 9 -\n");

        Assert.Empty(local.Validate(null,
            Set(("haproxy.cfg", $"global\n zero-warning\n{Defaults}frontend web\n bind 127.0.0.1:81\n"))));
    }

    [Fact]
    public void WarningThatZeroWarningMakesFatal_IsReportedAtItsLine()
    {
        var set = Set(("haproxy.cfg", "global\n zero-warning\n pidfile /run/a\n pidfile /run/b\n" + Defaults
            + "frontend web\n bind 127.0.0.1:81\n timeout server 1s\n"));

        Assert.Contains(local.Validate(null, set), static error => error.Line > 4);
    }

    [Fact]
    public void InterruptedInstallation_IsUndoneAtTheNextStart()
    {
        var before = File.ReadAllText(bench.Config);
        var set = Set(("haproxy.cfg", "new"), ("second", "new"));
        // The second rename fails.
        Directory.CreateDirectory(bench.File("second"));
        Assert.ThrowsAny<IOException>(() => UndoJournal.Of(outside.File("journals"), set.Name)
            .Install(set, [.. set.Files.Select(static file => new FileWrite(file.Path, file))], new DiskFiles(blobs)));
        Assert.Equal("new", File.ReadAllText(bench.Config));

        Assert.Empty(local.Recover());

        Assert.Equal(before, File.ReadAllText(bench.Config));
    }

    [Fact]
    public void EditOnDisk_IsDrift_AndSurvivesAChangeOfAnotherFile()
    {
        var (first, second) = (Set(("a.map", "1"), ("b.map", "1")), Set(("a.map", "1"), ("b.map", "2")));
        Assert.Empty(Apply(null, first));
        Assert.Empty(local.FindDrift(first));
        File.WriteAllText(bench.File("a.map"), "x");

        Assert.Empty(Apply(first, second));

        Assert.Equal(bench.File("a.map"), Assert.Single(local.FindDrift(second)));
    }

    [Theory]
    [InlineData("../escape")]
    [InlineData("link/file")]
    [InlineData("dangling")]
    [InlineData("loop")]
    [InlineData(".haproxy.cfg.ha-new")]
    [InlineData("ha-appliance/services.cfg")]
    public void PathOutsideTheServicesOwnFiles_IsRejected(string name)
    {
        File.CreateSymbolicLink(bench.File("link"), outside.File(""));
        File.CreateSymbolicLink(bench.File("dangling"), outside.File("absent"));
        File.CreateSymbolicLink(bench.File("loop"), "loop");

        Assert.Equal(ChangeRejectionKind.Invalid, local.CheckPath(definition, bench.File(name))?.Kind);
        Assert.Empty(local.Import(definition, bench.File(name)).Files);
    }

    [Fact]
    public void ChangedMode_IsDrift_AndNoVersionWidensIt()
    {
        const UnixFileMode ownerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var (first, second) = (Set(("a.map", "1"), ("b.map", "1")), Set(("a.map", "password"), ("b.map", "1")));
        Assert.Empty(Apply(null, first));
        File.SetUnixFileMode(bench.File("a.map"), ownerOnly);
        Assert.Equal(bench.File("a.map"), Assert.Single(local.FindDrift(first)));

        Assert.Empty(Apply(first, second));
        Assert.Equal(("password", ownerOnly),
            (File.ReadAllText(bench.File("a.map")), File.GetUnixFileMode(bench.File("a.map"))));

        var adopted = second with { Files = [.. second.Files.Select(static file => file with { Mode = "0600" })] };
        Assert.Empty(Apply(second, adopted));
        Assert.Equal(ownerOnly, File.GetUnixFileMode(bench.File("b.map")));
        Assert.Empty(local.FindDrift(adopted));
    }

    [Fact]
    public void ByteOrderMark_IsNamedAsTheCause()
    {
        var marked = Set(("haproxy.cfg", "\uFEFF" + Defaults));

        Assert.Contains("byte order mark", Assert.Single(Validate(marked), static error => error.Line == 1).Message);
    }

    [Fact]
    public void LinkThatExistsOnlyOnThisNode_IsNotWrittenThrough()
    {
        File.CreateSymbolicLink(bench.File("a.map"), outside.File("victim"));

        Assert.Single(Apply(null, Set(("a.map", "1"))));

        Assert.False(File.Exists(outside.File("victim")));
    }

    [Theory]
    [InlineData("nginx -t -e stderr -c", "events {}\nwrong on;\n")]
    [InlineData("dnsmasq --test -C", "port=0\nwrong=on\n")]
    public void OtherService_ReportsFileAndLine(string validate, string content)
    {
        var path = bench.File("other.conf");
        definition = definition with { Resource = null, Validate = [.. validate.Split(' '), path], Reload = ["true"] };
        Assert.Null(local.CheckDefinition(definition));

        var error = Assert.Single(Validate(Set(("other.conf", content))));

        Assert.Equal((path, 2), (error.Path, error.Line));
    }

    [Theory]
    [InlineData("/etc")]
    [InlineData("/etc/ha.d")]
    [InlineData("/var/lib")]
    [InlineData("etc/nginx")]
    public void DirectoryThatIsNotOneServices_IsRejected(string directory) => Assert.NotNull(
        local.CheckDefinition(new() { Directories = [directory], Validate = ["true"], Reload = ["true"] }));

    private LocalFiles Open() => new(new LocalServices("s1", bench.Instances, new ProgramRun(null, null), ["LANG=C"],
        static () => ProbedCluster.Configured(), static () => null), blobs, outside.File("journals"),
        static (_, _) => []);

    private void Start() => Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);

    private ImmutableArray<FileError> Validate(FileSetContent set) => bench.Host.Run(() => local.Validate(null, set));

    private ImmutableArray<FileError> Apply(FileSetContent? previous, FileSetContent target) =>
        bench.Host.Run(() => local.Apply(previous, target, new([], [], [], HasUserFiles: true)));

    private FileSetContent WithPage() => Set(
        ("haproxy.cfg", $"{Defaults}frontend web\n  bind 127.0.0.1:8080\n"
            + $"  http-request return content-type text/plain file {bench.File("pages/index.txt")}\n"),
        ("pages/index.txt", "page"));

    private FileSetContent Set(params (string Name, string Text)[] files) => new(HaproxyBench.Id, definition,
    [
        .. files.Select(file => new ManagedFile
        {
            Path = bench.File(file.Name), Hash = blobs.Add(Encoding.UTF8.GetBytes(file.Text)),
            Size = Encoding.UTF8.GetByteCount(file.Text),
        }),
    ]);
}
