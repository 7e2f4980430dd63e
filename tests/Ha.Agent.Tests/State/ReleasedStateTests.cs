using System.Text.Json.Nodes;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Blocking;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Monitoring.Incidents;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Journal;
using Ha.Agent.Node.State;
using Ha.Agent.Safety.Witness;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using static Ha.Core.Contracts.IncidentKind;

namespace Ha.Agent.Tests.State;

/// <summary>What the agent of a released version has left on disk (tests/releases) is read whole.</summary>
public sealed class ReleasedStateTests : IDisposable
{
    private readonly TemporaryFolder node = new();

    private void Restore(string commit)
    {
        var release = Path.Combine(AppContext.BaseDirectory, "releases", commit);
        foreach (var file in Directory.EnumerateFiles(release, "*", SearchOption.AllDirectories))
        {
            var copy = node.File(Path.GetRelativePath(release, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
            File.SetUnixFileMode(copy, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }
    }

    private string Configuration => node.File("etc/ha.d");

    private string State => node.File("var/lib/ha-appliance");

    private BootstrapConfiguration Bootstrap => BootstrapFiles.Read(Configuration, "s1").Configuration!;

    public void Dispose() => node.Dispose();

    [Fact]
    public void ClusterConfiguration_IsRead_WithItsHistoryAndWhatOperatorsWant()
    {
        Restore("046c8d14");
        var start = ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System);

        // The files that it was once made from lie beside it still.
        var unused = Assert.Single(start.Findings);
        Assert.Equal("haresources", Path.GetFileName(unused.File));
        Assert.Contains("version 3.0", unused.Problem, StringComparison.Ordinal);
        Assert.Equal(
            [("1.0", "imported at the start"), ("2.0", "HAProxy on both nodes"), ("3.0", "s1 counts more")],
            start.History.Records.Select(one => (one.Version.ToString(), one.Reason)).Order());
        // Nodes of both versions compare it: another hash would be a conflict.
        Assert.StartsWith("ad19a1e8", start.Active!.Hash, StringComparison.Ordinal);
        Assert.Equal(["haproxies", "web"], start.Active.Groups.Select(group => group.Id).Order());
        Assert.Equal(["s2"], start.Intents.Standby);
        (string, int?, HaproxyServerAdmin?)[] servers = [("a", 50, null), ("b", null, HaproxyServerAdmin.Maintenance)];
        Assert.Equal(servers, start.Intents.ServersOf("haproxy").Select(one => (one.Server, one.Weight, one.State)));
    }

    [Fact]
    public void ClusterThatSetupCreated_IsRead_WithItsHistoryPinsAndServerStates()
    {
        Restore("db4ea691");
        var start = ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System);

        Assert.Equal([("1.0", "imported at the start"), ("2.0", "HAProxy on both nodes")],
            start.History.Records.Select(one => (one.Version.ToString(), one.Reason)).Order());
        Assert.StartsWith("cb56e7748f0d", start.Active!.Hash, StringComparison.Ordinal);
        Assert.Equal(["address", "lbs"], start.Active.Groups.Select(group => group.Id).Order());
        Assert.Equal(["s2"], start.Intents.Standby);
        Assert.Equal("s1", start.Intents.Pins["address"]);
        var server = Assert.Single(start.Intents.ServersOf("lb"));
        Assert.Equal(("hello", "gateway", 5), (server.Backend, server.Server, server.Weight));
    }

    [Fact]
    public void LoadBalancer_IsRead_WithItsServicesAndHistory()
    {
        Restore("0ed38202");
        var start = ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System);

        Assert.Equal(["1.0", "2.0", "3.0", "4.0"], start.History.Records.Select(one => one.Version.ToString()).Order());
        Assert.StartsWith("bf48d3f793f7", start.Active!.Hash, StringComparison.Ordinal);
        var services = ConfigurationReader.Read(File.ReadAllBytes(ConfigurationFiles.DocumentPath(State)),
            new ClusterFacts(["s1", "s2"], TimeSpan.FromSeconds(2), TimeSpan.FromMilliseconds(200))).Document!.Services;
        Assert.Equal(["shop", "closed"], services.Select(static service => service.Id));
        var shop = services[0];
        Assert.Equal(("shop", 2, 100), (shop.Certificates[0], shop.Servers[0].Weight, shop.RateLimit!.Limit));
    }

    [Fact]
    public void EveryServiceField_IsValid_AndIsWrittenBackUnchanged()
    {
        Restore("ec1721ea");
        var stored = File.ReadAllBytes(ConfigurationFiles.DocumentPath(State));

        var start = ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System);
        var document = ConfigurationText.Read(stored);

        Assert.Equal(12, start.History.Records.Select(static one => one.Version).Distinct().Count());
        Assert.StartsWith("95002c2ce973", start.Active!.Hash, StringComparison.Ordinal);
        Assert.Equal(["shop", "closed", "portal", "old", "grpc", "db", "vault"],
            document.Services.Select(static service => service.Id));
        Assert.Equal(stored, ConfigurationText.Write(document));
    }

    [Fact]
    public void ForwardedServicesAccessListsConflictAndBackupSchedule_AreRead_AndWrittenBackUnchanged()
    {
        Restore("d9006713");
        var stored = File.ReadAllBytes(ConfigurationFiles.DocumentPath(State));

        var start = ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System);
        var document = ConfigurationText.Read(stored);

        Assert.Equal(19, start.History.Records.Select(static one => one.Version).Distinct().Count());
        Assert.StartsWith("66a267940734", start.Active!.Hash, StringComparison.Ordinal);
        Assert.Equal(["shop", "closed", "portal", "old", "wiki", "apps", "grpc", "db", "syslog", "vault"],
            document.Services.Select(static service => service.Id));
        Assert.Single(start.Active.Forwarded);
        Assert.Equal(("staff", "services/closed", TimeSpan.FromHours(24)), (Assert.Single(document.AccessLists).Id,
            Assert.Single(document.Conflicts).Name, document.Options!.BackupInterval));
        Assert.Equal(stored, ConfigurationText.Write(document));
    }

    [Fact]
    public void ConfigurationWithTheFieldsOf050_IsRead_AndWrittenBackUnchanged()
    {
        Restore("ea04d9aa");
        var stored = File.ReadAllBytes(ConfigurationFiles.DocumentPath(State));

        var start = ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System);
        var document = ConfigurationText.Read(stored);

        Assert.StartsWith("a49d6d296890", start.Active!.Hash, StringComparison.Ordinal);
        Assert.Equal(["shop", "closed", "portal", "old", "wiki", "apps", "gone", "grpc", "db", "syslog", "vault"],
            document.Services.Select(static service => service.Id));
        Assert.Equal(stored, ConfigurationText.Write(document));
    }

    [Fact]
    public void HistoryOfChanges_IsListed_WithItsUndo()
    {
        Restore("ea04d9aa");
        var start = ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System);
        var store = new RevisionStore(new StoreDisk(State, new BlobStore(Path.Join(State, StoreDisk.Blobs))));

        var changes = new ChangeHistory(
            () => start.History, () => [("haproxy", store.ReadHead("haproxy")!)], store.FindContent).List();

        Assert.Equal("20.0", changes[0].Id);
        Assert.Contains(changes, static change => change.Id.StartsWith("haproxy@", StringComparison.Ordinal));
        Assert.All(["3.0", "4.0"], id => Assert.Contains("other.example.test",
            Assert.Single(changes.Single(change => change.Id == id).Details), StringComparison.Ordinal));
    }

    [Fact]
    public void Blocks_AreRead_WithTheOneThatWasLifted()
    {
        Restore("ea04d9aa");
        var table = new BlockTable();

        Assert.Equal(0, new BlockFile(State).Load(table));

        Assert.Equal([("2001:db8::/48", "scans", BlockTerms.Forever), ("203.0.113.7", "", 0)],
            table.All.Select(static entry => ($"{entry.Network}", entry.Terms.Reason, entry.Terms.Until)).Order());
    }

    [Theory]
    [InlineData("0ed38202", "0.2.0")]
    [InlineData("ec1721ea", "0.3.0")]
    [InlineData("d9006713", "0.4.0")]
    [InlineData("ea04d9aa", "0.5.0")]
    public void Backup_RestoresTheConfigurationUsersAndManagedFiles(string release, string version)
    {
        var recorded = Path.Combine(AppContext.BaseDirectory, "releases", release);
        using var staging = new Staging();
        var manifest = Archive.Load(
            Assert.Single(Directory.GetFiles($"{recorded}/var/backups", "*", SearchOption.AllDirectories)), staging,
            static () => throw new InvalidOperationException("the archive is not encrypted"));

        RestorePlan.Check(staging, manifest);
        var layout = new BackupLayout(new AgentPaths(Configuration, State, node.File("run"), null), node.Path);
        new TicketKeyFiles(staging).Renew(layout);
        new FileInstaller(layout, staging, node.File("previous")).Install();

        Assert.Equal(version, manifest.Version);
        Assert.All(["etc/ha.d/authkeys", "var/lib/ha-appliance/cluster.json", "var/lib/ha-api/api/accounts.json"],
            path => Assert.Equal(File.ReadAllBytes($"{recorded}/{path}"), File.ReadAllBytes(node.File(path))));
        Assert.NotEmpty(ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System).Active!.Services);
        var blobs = new BlobStore(Path.Join(State, StoreDisk.Blobs));
        var store = new RevisionStore(new StoreDisk(State, blobs));
        const string Certificate = "/etc/haproxy/ha-appliance/certs/shop.pem";
        var files = store.ReadContent(store.ReadHead("haproxy")!.Manifest).Files;
        Assert.Equal(File.ReadAllBytes(recorded + Certificate),
            blobs.Read(files.Single(static one => one.Path == Certificate).Hash));
    }

    [Theory]
    [InlineData("ec1721ea")]
    [InlineData("d9006713")]
    [InlineData("ea04d9aa")]
    public void Witness_HasTheKeyOfItsCluster(string release)
    {
        Restore(release);
        var witness = new WitnessDirectory(node.File("var/lib/ha-witness"));
        var configured = JsonNode.Parse(File.ReadAllText(ConfigurationFiles.DocumentPath(State)))!["fencing"]!;

        var credential = witness.Read(Assert.Single(witness.Clusters()))!;

        Assert.Equal(("s1+s2", (string?)configured["witness"]!["sharedKey"]),
            (credential.Name, Convert.ToHexStringLower(credential.Key!)));
    }

    [Theory]
    [InlineData("ec1721ea", "Switchover 1, Failure 1, Drill 2, Failure 1, Drill 0, Failure 1, Failure 2")]
    [InlineData("d9006713", "Switchover 1, Failure 1, Drill 3, Drill 1, Failure 3")]
    [InlineData("ea04d9aa", "Failure 1, Drill 1, Drill 1, Failure 1, Failure 1, Failure 1, Failure 0, Failure 0")]
    public void FilesAndIncidents_OfTheReleasesWithAWitness_AreRead(string release, string outages)
    {
        Restore(release);
        var blobs = new BlobStore(Path.Join(State, StoreDisk.Blobs));
        var store = new RevisionStore(new StoreDisk(State, blobs));
        using var incidents = new IncidentFile(State, node.File("run"));

        var files = store.ReadContent(store.ReadHead("haproxy")!.Manifest).Files;

        Assert.Contains(files, static file => file.Path == "/etc/haproxy/ha-appliance/certs/portal.pem");
        Assert.All(files, file => Assert.Equal(file.Hash, BlobStore.HashOf(blobs.Read(file.Hash))));
        Assert.Equal(outages, string.Join(", ",
            incidents.Read()!.Value.Stored.State.Incidents.Select(static one => $"{one.Kind} {one.Outages.Length}")));
    }

    [Fact]
    public void ManagedFiles_AreRead_InEveryVersion_WithTheCertificateThatWasServed()
    {
        Restore("0ed38202");
        var blobs = new BlobStore(Path.Join(State, StoreDisk.Blobs));
        var store = new RevisionStore(new StoreDisk(State, blobs));

        var head = store.ReadHead(Assert.Single(store.Names()))!;

        Assert.Equal([6, 5, 4, 3, 2, 1], head.History.Select(static entry => entry.Summary.Version));
        Assert.Equal(head.Manifest, store.ReadInstallation("haproxy").Manifest);
        Assert.All(head.History.SelectMany(entry => store.ReadContent(entry.Manifest).Files),
            file => Assert.Equal(file.Hash, BlobStore.HashOf(blobs.Read(file.Hash))));
        var files = store.ReadContent(head.Manifest).Files.ToDictionary(static file => file.Path);
        Assert.Equal(File.ReadAllBytes(node.File("etc/haproxy/haproxy.cfg")),
            blobs.Read(files["/etc/haproxy/haproxy.cfg"].Hash));
        var certificate = CertificateFacts.Parse(blobs.Read(files["/etc/haproxy/ha-appliance/certs/shop.pem"].Hash));
        Assert.Equal(("shop.example.test", true), (Assert.Single(certificate.Names), certificate.IsSelfSigned));
    }

    [Fact]
    public void Incidents_AreRead_WithTheirOutages()
    {
        Restore("0ed38202");
        using var file = new IncidentFile(State, node.File("run"));

        Assert.Equal(
            [(Failure, 0), (Switchover, 1), (Drill, 2), (Failure, 3)],
            file.Read()!.Value.Stored.State.Incidents.Select(static one => (one.Kind, one.Outages.Length)));
    }

    [Theory]
    [InlineData("046c8d14", "e9f1b92e5a02")]
    [InlineData("db4ea691", "4edd8668a3fe")]
    public void Haresources_MeanTheSameDocument_ToNodesOfBothVersions(string release, string hash)
    {
        Restore(release);
        File.Delete(ConfigurationFiles.DocumentPath(State));

        var start = ConfigurationFiles.Read(State, Bootstrap, TimeProvider.System);

        Assert.StartsWith(hash, start.Active!.Hash, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("046c8d14", 1797726554)]
    [InlineData("db4ea691", 1798279193)]
    [InlineData("0ed38202", 1798553215)]
    [InlineData("ec1721ea", 1798709821)]
    [InlineData("d9006713", 1799151963)]
    [InlineData("ea04d9aa", 1799575027)]
    public void Node_IsTheSame_InALaterGeneration(string release, uint generation)
    {
        Restore(release);
        var runtime = Directory.CreateDirectory(node.File("run")).FullName;
        var identity = new NodeIdentity(new AgentPaths(Configuration, State, runtime, "s1"), "s1", Bootstrap.HaCf);

        Assert.Equal([null, null], identity.Warnings);
        Assert.True(identity.Generation > generation);
        Assert.Equal(File.ReadAllBytes(Path.Combine(State, "uuid")), identity.Uuid.ToByteArray(bigEndian: true));
    }

    [Theory]
    [InlineData("046c8d14", 134, "haproxy stopped on s2 in 11 ms")]
    [InlineData("db4ea691", 82, "lb stopped on s2 in 11 ms")]
    [InlineData("0ed38202", 138, "Monitor of haproxy on s2 succeeded.")]
    [InlineData("ec1721ea", 188,
        "Node s2 applied version 12.0 of the cluster configuration (previously 11.0), created by root (cli).")]
    [InlineData("d9006713", 309,
        "Node s2 applied version 19.0 of the cluster configuration (previously 18.0), created by root (cli).")]
    [InlineData("ea04d9aa", 294,
        "Node s2 applied version 20.0 of the cluster configuration (previously 19.0), created by root (cli).")]
    public void Journal_IsReadToItsEnd_AndGoesOnThere(string release, int count, string last)
    {
        Restore(release);
        var reports = new List<StorageReport>();
        using var journal = new EventJournal(new JournalOptions(Path.Combine(State, "journal")), reports.Add);

        var events = journal.Read(after: 0, limit: 1000);
        Assert.Equal(Enumerable.Range(1, count).Select(number => (long)number), events.Select(one => one.Position));
        Assert.Equal(last, events[^1].Event.Sentence);
        journal.Append(events[^1].Event);
        Assert.Equal(count + 1, journal.LastPosition);
        Assert.Empty(reports);
    }
}
