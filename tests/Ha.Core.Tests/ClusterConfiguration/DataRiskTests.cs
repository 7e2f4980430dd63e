using System.Text;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class DataRiskTests
{
    private const string Writes = "/services/0/writes", Storage = "/resources/0/safeWithoutFencing";
    private const string Disk = "'type':'ocf:heartbeat:Filesystem','parameters':{'device':'/dev/sdb1','fstype':'ext4'}";
    private const string Devices = "'devices':[{'id':'ipmi','agent':'fence_ipmilan','plugs':{'s1':'1','s2':'2'}}]";
    private const string Watchdog = "'watchdog':{'timeout':'2s'},'authorityValidity':'3s','takeoverDelay':'20s'";
    private const string Arbiter = "'arbiter':{'endpoints':['http://10.0.0.9:2379'],'lease':'15s'}";

    [Theory]
    [InlineData(5432, "", Writes)]
    [InlineData(3306, ",'balance':'first'", Writes)]
    [InlineData(7000, ",'balance':'first','timeouts':{'client':'8h','server':'8h'}", Writes)]
    [InlineData(7000, ",'check':{'type':'redis'}", Writes)]
    [InlineData(7000, ",'check':{'type':'postgresql','user':'a'}", Writes)]
    [InlineData(5432, ",'check':{'type':'http','port':8008,'path':'/health'}", Writes)]
    [InlineData(5432, ",'check':{'type':'http','port':8008,'path':'/primary'}", null)]
    [InlineData(5432, ",'writes':'all'", null)]
    [InlineData(5432, ",'writes':'none'", null)]
    [InlineData(6379, ",'backendLines':['option tcp-check','tcp-check expect string role:master']", null)]
    [InlineData(7000, ",'balance':'first'", null)]
    [InlineData(6379, ",'writes':'primary','balance':'first','check':{'type':'redis'}", null)]
    [InlineData(6379, ",'writes':'primary','check':{'type':'redis'}", "/services/0/balance")]
    [InlineData(5432, ",'writes':'primary','balance':'first'", "/services/0/check/type")]
    [InlineData(3306, ",'writes':'primary','balance':'first','check':{'type':'mysql'}", "/services/0/check/user")]
    [InlineData(6379, ",'writes':'all','check':{'type':'redis'},'checkPassword':'a'", "/services/0/checkPassword")]
    public void Database_NeedsARoleCheckOrAStatement(int port, string fields, string? error) =>
        Assert.Equal(error, ErrorOf(Database(2, port, fields)));

    [Theory]
    [InlineData(Disk, Storage)]
    [InlineData(Disk + ",'safeWithoutFencing':false", Storage)]
    [InlineData(Disk + ",'safeWithoutFencing':true", null)]
    [InlineData("'type':'ocf:heartbeat:LVM-activate'", Storage)]
    [InlineData("'type':'ocf:linbit:drbd'", Storage)]
    [InlineData("'type':'ocf:heartbeat:iSCSILogicalUnit'", Storage)]
    [InlineData("'type':'heartbeat:drbddisk','arguments':['r0']", Storage)]
    [InlineData("'type':'heartbeat:Filesystem','arguments':['-Ldata','/data','xfs']", Storage)]
    [InlineData("'type':'heartbeat:Filesystem','arguments':['nas:/data','/data']", null)]
    [InlineData("'type':'heartbeat:Filesystem','arguments':['/srv','/data','none','ro,bind']", null)]
    [InlineData("'type':'ocf:heartbeat:Filesystem','parameters':{'device':'tmpfs','fstype':'tmpfs'}", null)]
    [InlineData("'type':'systemd:drbd'", null)]
    public void SharedStorage_NeedsFencingOrAStatement(string resource, string? error) =>
        Assert.Equal(error, ErrorOf(WithResource(resource)));

    [Theory]
    [InlineData(Devices, "s1 s2", null)]
    [InlineData(Devices + ",'enabled':false", "s1 s2", Storage)]
    [InlineData(Watchdog, "s1 s2", Storage)]
    [InlineData(Arbiter, "s1 s2", Storage)]
    [InlineData(Watchdog + "," + Arbiter, "s1 s2", null)]
    [InlineData("", "s1 s2 s3", Storage)]
    [InlineData(Watchdog, "s1 s2 s3", null)]
    [InlineData("", "s1", null)]
    public void Fencing_MustStopTheLostNode(string fencing, string nodes, string? error) => Assert.Equal(error,
        ErrorOf(WithResource(Disk, fencing), facts: Documents.Facts with { Nodes = [.. nodes.Split(' ')] }));

    [Fact]
    public void Change_CannotAddARiskIndirectly()
    {
        Assert.Equal(Storage, ErrorOf(WithResource(Disk), present: WithResource(Disk, Devices)));
        Assert.Equal(Writes, ErrorOf(Database(2), present: Database(1)));
        Assert.Equal(Writes, ErrorOf(Database(3), present: Database(2)));
    }

    [Fact]
    public void StoredRisk_IsAProblem_ButPreventsNoOtherChangeOrRollback()
    {
        (string Stored, string Changed, string Kind)[] cases =
        [
            (Database(3), Database(2, fields: ",'maintenance':true"), ServiceFinding.RoleUnchecked),
            (WithResource(Disk), WithResource(Disk + ",'meta':{'priority':1}"), ServiceFinding.StorageUnfenced),
        ];
        foreach (var (stored, changed, kind) in cases)
        {
            Assert.Equal(kind, Assert.Single(DataRisks.FindProblems(Stored(stored), ["s1", "s2"], "s1")).Kind);
            Assert.Null(ErrorOf(changed, stored));
            Assert.Null(ErrorOf(stored, Database(1), Documents.Facts with { HeldBefore = true }));
        }
    }

    [Fact]
    public void StoredProxyProtocolWithoutProxies_IsAProblem_UntilTheyAreNamed()
    {
        const string Accepts = ",'acceptProxy':true", Named = ",'trustedProxies':{'networks':['10.0.0.9']}";

        var found = Assert.Single(TrustChecks.FindProblems(Stored(Database(1, fields: Accepts)), "s1"));

        Assert.Equal(ServiceFinding.ProxiesUnnamed, found.Kind);
        Assert.Empty(TrustChecks.FindProblems(Stored(Database(1, fields: Accepts + Named)), "s1"));
    }

    private static string WithResource(string fields, string fencing = "") =>
        $"{{'resources':[{{'id':'data',{fields}}}],'fencing':{{{fencing}}}}}";

    private static string Database(int servers, int port = 5432, string fields = "") => $$"""
        { 'resources': [ { 'id': 'vip', 'type': 'builtin:vip', 'parameters': { 'address': '192.168.1.100' } },
            { 'id': 'proxy', 'type': 'builtin:haproxy' } ],
          'groups': [ { 'id': 'web', 'members': [ 'vip', 'proxy' ] } ],
          'services': [ { 'id': 'db', 'mode': 'tcp', 'listen': [ '192.168.1.100:7000' ], 'servers': [ {{string.Join(
              ',', Enumerable.Range(1, servers).Select(host => $"{{'address':'10.0.0.{host}:{port}'}}"))}} ]
            {{fields}} } ] }
        """;

    private static ConfigurationDocument Stored(string text) => Documents.Good(text.Replace('\'', '"'));

    private static string? ErrorOf(string text, string? present = null, ClusterFacts? facts = null) =>
        ProposedConfiguration.ReadEdit(Encoding.UTF8.GetBytes(text.Replace('\'', '"')), facts ?? Documents.Facts,
            present is null ? null : Stored(present)).Refusal?.Errors.Single().Pointer;
}
