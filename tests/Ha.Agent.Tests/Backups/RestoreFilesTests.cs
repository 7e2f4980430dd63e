using System.Text;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Backups;

/// <summary>Which files of a backup each node gets. The hosts are directories.</summary>
public sealed class RestoreFilesTests : IDisposable
{
    private const string S1 = "192.168.1.202", S2 = "192.168.1.203";
    private const string HaCf = "/etc/ha.d/ha.cf", Uuid = "/var/lib/ha-appliance/uuid";
    private const string Generation = "/var/lib/ha-appliance/generation", Audit = "/var/lib/ha-api/api/audit.db";
    private const string Users = "/var/lib/ha-api/api/users.json", Certificate = "/etc/ssl/private/www.pem";
    private const string WebSettings = "/etc/ha-appliance/ha-web.env", Generated = "/etc/haproxy/ha-appliance";

    private static readonly Manifest OfS1 = Manifest.Create(Manifest.Backup, "s1") with
    {
        SourceAddresses = new Dictionary<string, string> { [S2] = S1 },
    };

    private readonly TemporaryFolder source = new();
    private readonly TemporaryFolder target = new();
    private readonly Staging staging = new();

    public RestoreFilesTests()
    {
        Write(source, HaCf, $"node s1 s2\nucast eth0 {S2}\n");
        Write(source, WebSettings, $"HA_WEB_API=https://{S1}:8443,https://{S2}:8443\n");
        Write(source, "/etc/default/ha-api", "HA_API_TOKEN_FILE=/opt/token\n");
        foreach (var path in (string[])[Uuid, Generation, Audit, Audit + "-wal", Audit + "-shm", Audit + ".lock", Users,
            "/opt/token", "/etc/letsencrypt/www.pem", "/etc/ha.d/nodeinfo"]) Write(source, path, "of s1");
        Directory.CreateDirectory(source.Path + "/etc/ssl/private", Staging.OwnerOnlyDirectory);
        File.CreateSymbolicLink(source.Path + Certificate, "../../letsencrypt/www.pem");
        File.CreateSymbolicLink(source.Path + "/var/lib/ha-api/link", source.Path + "/opt/token");
        new StagedEntry(false, Staging.OwnerOnly, "daemon", "bin").ApplyTo(source.Path + Users);
        new FileCollector(Layout(source), staging).AddCluster([Certificate, "/etc/haproxy"]);
    }

    public void Dispose()
    {
        staging.Dispose();
        source.Dispose();
        target.Dispose();
    }

    [Fact]
    public void NodeThatWroteTheBackup_GetsEverythingBack_WithOwnersAndModes()
    {
        Restore("s1");

        Assert.All([HaCf, WebSettings, Uuid, Generation, Audit, Audit + "-wal", Users, Certificate, "/opt/token"],
            path => Assert.Equal(File.ReadAllText(source.Path + path), Read(path)));
        Assert.All([Audit + "-shm", Audit + ".lock", "/var/lib/ha-api/link"], path => Assert.Null(Read(path)));
        var users = FileStatus.Of(target.Path + Users)!.Value;
        Assert.Equal(("daemon", "bin"), (Accounts.UserName(users.Owner), Accounts.GroupName(users.Group)));
        Assert.Equal(Staging.OwnerOnly, File.GetUnixFileMode(target.Path + Users));
        Assert.Equal(Staging.OwnerOnlyDirectory, File.GetUnixFileMode(target.Path + "/etc/ssl/private"));
    }

    [Fact]
    public void OtherNode_GetsNoIdentityOrAuditLogOfTheFirst_AndItsOwnAddresses()
    {
        Restore("s2");

        Assert.All([Uuid, Generation, Audit, Audit + "-wal"], path => Assert.Null(Read(path)));
        Assert.Equal("s2\n", Read("/etc/ha.d/nodeinfo"));
        Assert.Equal("of s1", Read(Users));
        Assert.Equal($"node s1 s2\nucast eth7 {S1}\n", Read(HaCf));
        Assert.Equal($"HA_WEB_API=https://{S2}:8443,https://{S1}:8443\n", Read(WebSettings));
    }

    [Fact]
    public void OtherNode_GetsTheFilesThatItContributed()
    {
        staging.AddText("nodes/s2/files" + HaCf, "of s2");
        staging.AddText("nodes/s2/files" + Audit, "of s2");

        Restore("s2", hostName: "another-host");

        Assert.Equal(("of s2", "of s2", null), (Read(HaCf), Read(Audit), Read(Audit + "-wal")));
        Assert.Equal("s2\n", Read("/etc/ha.d/nodeinfo"));
    }

    [Fact]
    public void HostWithACluster_KeepsItsGeneration_AndItsOtherStateIsSetAside()
    {
        const string log = "/var/lib/ha-api/api/history.db-wal";
        foreach (var path in (string[])[Generation, log, HaCf]) Write(target, path, "of the host");

        Restore("s1");

        Assert.Equal(("of the host", null), (Read(Generation), Read(log)));
        Assert.Equal(("of the host", "of the host"), (Read("/previous" + log), Read("/previous" + HaCf)));
    }

    [Fact]
    public void RenewedCertificateAndReplacedTokens_AreKept_AndTheCertificateIsReported()
    {
        const string tokens = "/var/lib/ha-api/api/cluster-tokens.json";
        staging.AddText("files" + tokens, "of s1");
        foreach (var path in (string[])[tokens, Certificate]) Write(target, path, "newer");

        Assert.Contains(Certificate, Assert.Single(Restore("s1")), StringComparison.Ordinal);

        Assert.Equal(("newer", "newer"), (Read(tokens), Read(Certificate)));
    }

    [Fact]
    public void OtherNode_GetsTheManagedFilesWithTheirHistory_ButNoInstalledState()
    {
        var hashes = CommitVersions();
        Write(source, Generated + "/services.cfg", "of a rollout in progress");
        Write(target, Generated + "/certs/later.pem", "of the host");
        new FileCollector(Layout(source), staging).AddCluster(["/etc/haproxy", Generated + "/services.cfg"]);

        Restore("s2");

        var store = Store(target);
        Assert.Equal([2L, 1L], store.ReadHead("lb")!.History.Select(static entry => entry.Summary.Version));
        Assert.Equal([1, 2], hashes.Select(hash => (int)store.Disk.ReadBlob(hash).Single()));
        Assert.Null(store.ReadInstallation("lb").Manifest);
        Assert.Empty(Directory.GetFiles(target.Path + Generated, "*", SearchOption.AllDirectories));
        Assert.Equal("of the host", Read($"/previous{Generated}/certs/later.pem"));
        Assert.Equal(Staging.OwnerOnlyDirectory, File.GetUnixFileMode(Layout(target).HostPath(BackupLayout.FileStore)));
    }

    [Fact]
    public void OwnTicketKeys_AreNotSaved_ButAFileThatOnlyLooksLikeThemIs()
    {
        const string Own = "/etc/haproxy/own keys", Tokens = "/etc/haproxy/tokens.lst";
        var keys = Encoding.ASCII.GetString(TicketKeys.NewFile());
        Write(source, "/etc/haproxy/haproxy.cfg", $"frontend a\n  bind :443 ssl tls-ticket-keys \"{Own}\"\n");
        foreach (var path in (string[])[Own, Tokens]) Write(source, path, keys);
        new FileCollector(Layout(source), staging).AddCluster(["/etc/haproxy"]);
        Assert.Empty(File.ReadAllBytes(staging.PathOf("files" + Own)));

        Assert.Equal([target.Path + Own], new TicketKeyFiles(staging).Renew(Layout(target)));
        Restore("s1");

        Assert.Equal(keys, Read(Tokens));
        Assert.NotEqual(keys, Read(Own));
        Assert.True(SecretFiles.IsTicketKeys(File.ReadAllBytes(target.Path + Own)));
    }

    [Fact]
    public void HostWithACluster_AddsItsDeletionsAndItsCopies_ButNoUserThatTheBackupLacks()
    {
        const string accounts = "/var/lib/ha-api/api/accounts.json";
        staging.AddText("files" + accounts, """
            {"records":[{"id":"a","name":"anna","password":"old"},{"id":"b","name":"bert"}],"removed":["x"]}
            """);
        staging.AddText("files/var/lib/ha-api/api/people.json", """
            {"people":[{"id":"p","name":"gone","sha256":"1"},{"id":"q","name":"kept","sha256":"2"}]}
            """);
        var users = new RestoredUsers(staging, Layout(target));
        Assert.Equal(["anna", "bert", "gone", "kept"], users.UserNames.Concat(users.TokenNames));
        Write(target, accounts, """
            {"records":[{"id":"a","name":"anna","password":"new"},{"id":"c","name":"carl"}],"removed":["b"]}
            """);
        Write(target, Users, """{"records":[],"removed":["p"]}""");
        Write(target, "/var/lib/ha-api/api/sign-outs.json", "{");

        Assert.Equal([target.Path + "/var/lib/ha-api/api/sign-outs.json"], users.KeepRevocations());
        Restore("s1");

        Assert.Equal(["anna", "kept"], users.UserNames.Concat(users.TokenNames));
        Assert.Equal("""{"records":[{"id":"a","name":"anna","password":"old"},{"id":"b","name":"bert"},"""
            + """{"id":"a","name":"anna","password":"new"}],"removed":["x","b"]}""", Read(accounts));
    }

    [Fact]
    public void DamagedManagedFile_FailsTheBackup()
    {
        Write(source, $"/var/lib/ha-appliance/{StoreDisk.Blobs}/{CommitVersions()[^1]}", "damaged");

        Assert.Throws<BackupException>(() => new FileCollector(Layout(source), staging).AddCluster([]));
    }

    [Fact]
    public void DirectoryInThePlaceOfAFile_IsFoundBeforeAnythingIsWritten()
    {
        Directory.CreateDirectory(target.Path + Certificate);

        Assert.Throws<BackupException>(() => Restore("s1"));

        Assert.Empty(Directory.GetFiles(target.Path, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public void AccountThatTheHostLacks_IsReported_AndRootGetsItsFiles()
    {
        staging.Add("files/opt/key", new StagedEntry(false, Staging.OwnerOnly, "no-such-user", "root"));

        Assert.Contains("no-such-user", Assert.Single(Restore("s1")), StringComparison.Ordinal);
        Assert.Equal(0u, FileStatus.Of(target.Path + "/opt/key")!.Value.Owner);
    }

    [Fact]
    public void SupportBundleOrStrayEntry_IsNoBackup()
    {
        Assert.Throws<BackupException>(() => RestorePlan.Check(staging, OfS1 with { Kind = Manifest.SupportBundle }));
        staging.AddText("etc/stray", "");
        Assert.Throws<BackupException>(() => RestorePlan.Check(staging, OfS1));
    }

    private static BackupLayout Layout(TemporaryFolder host) => new(
        new AgentPaths(host.File("etc/ha.d"), host.File("var/lib/ha-appliance"), host.File("run"), null), host.Path)
    {
        Generated = [BackupLayout.NameOf(Generated)],
    };

    private static RevisionStore Store(TemporaryFolder host)
    {
        var state = Layout(host).Paths.StateDirectory;
        return new(new StoreDisk(state, new BlobStore(Path.Join(state, StoreDisk.Blobs))));
    }

    private string[] CommitVersions()
    {
        var (store, head) = (Store(source), new Revision([], [], 0, default));
        string[] hashes = [store.Disk.AddBlob([1]), store.Disk.AddBlob([2])];
        foreach (var hash in hashes)
        {
            var manifest = store.Add(new FileSetContent("lb", new(), [new() { Path = "/a", Hash = hash, Size = 1 }]));
            head = head.Append(new(new() { Version = head.Version + 1, At = default, Author = "anna", Reason = "" },
                VersionKind.User, hash, "s1", manifest, 1));
        }

        store.WriteHead("lb", store.Add(head));
        store.WriteInstallation("lb", new(head.Manifest, head.Version, head.Changes));
        return hashes;
    }

    private static void Write(TemporaryFolder host, string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(host.Path + path)!);
        File.WriteAllText(host.Path + path, text);
    }

    private string? Read(string path) => File.Exists(target.Path + path) ? File.ReadAllText(target.Path + path) : null;

    private string[] Restore(string node, string? hostName = null)
    {
        RestorePlan.Check(staging, OfS1);
        new RestorePlan(staging, OfS1, address => address == (node == "s1" ? S1 : S2), static _ => "eth7")
            .Adapt(node, hostName ?? node);
        var installer = new FileInstaller(Layout(target), staging, target.File("previous"));
        string[] warnings = [.. installer.Check()];
        installer.Install();
        return warnings;
    }
}
