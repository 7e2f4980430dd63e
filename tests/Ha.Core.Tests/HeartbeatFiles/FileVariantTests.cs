using Ha.Core.Primitives;
using static Ha.Core.Tests.HeartbeatFiles.FoundFiles;

namespace Ha.Core.Tests.HeartbeatFiles;

/// <summary>What years and installers have left in the files: with each of them Heartbeat serves.</summary>
public sealed class FileVariantTests
{
    [Theory]
    [InlineData("node s1 <==主节点\nnode s2", "[<==主节点]")]
    [InlineData("node s1 — the first one\nnode s2", "[—]")]
    [InlineData("node s1 “main”\nnode s2", "[“main”]")]
    [InlineData("node s1 s2 <== these two", "[<==]")]
    [InlineData("node s1 s2\nnode \"s3\"", "[\"s3\"]")]
    public void CommentAfterANode_IsIgnored_WithAHintAboutCommentSyntax(string lines, string word)
    {
        var read = Read($"logfacility local0\nauto_failback on\nbcast eth0\n{lines}\n", Group, out var findings);

        Assert.Equal(["s1", "s2"], read!.HaCf.Nodes.ToArray());
        var finding = Assert.Single(findings);
        Assert.Equal(FindingSeverity.Warning, finding.Severity);
        Assert.Contains($"{word} is not a valid node name", finding.Problem, StringComparison.Ordinal);
        Assert.Contains("`#`", finding.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void CommentThatMayHideTheOnlyOtherNode_IsRejected()
    {
        Assert.Null(Read("logfacility local0\nauto_failback on\nbcast eth0\nnode s1 & s2\n", Group, out var findings));

        Assert.Contains("[&] is not a valid node name", Assert.Single(findings).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void CommentAfterAnotherValue_IsOneError()
    {
        Assert.Null(Read($"{GoodHaCf}deadtime 10 die Zeit bis zum Tod\n", Group, out var findings));

        var finding = Assert.Single(findings);
        Assert.Contains("[die] is not a duration", finding.Problem, StringComparison.Ordinal);
        Assert.Contains("`#`", finding.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("bcast eth0\nudp eth0")]
    [InlineData("bcast eth0 eth0")]
    [InlineData("ucast eth0 10.99.1.2\nucast eth0 10.99.1.2")]
    public void MediumGivenTwice_IsUsedOnce(string lines)
    {
        var read = Read($"logfacility local0\nauto_failback on\nnode s1 s2\n{lines}\n", Group, out var findings);

        Assert.Single(read!.HaCf.Media);
        Assert.Contains(findings, one => one.Problem.Contains("duplicate", StringComparison.Ordinal));
        Assert.All(findings, one => Assert.Equal(FindingSeverity.Warning, one.Severity));
    }

    [Theory]
    [InlineData("dopd", "DRBD")]
    [InlineData("pingd -m 100", "failover")]
    [InlineData("ifcheckd", "failover")]
    [InlineData("ccm", "ccm is not started")]
    [InlineData("ipfail", "no ping nodes")]
    public void ProgramThatCameWithHeartbeat_IsNoErrorWhenItsPackageIsGone(string program, string says)
    {
        var read = Read($"{GoodHaCf}respawn hacluster /usr/lib64/heartbeat/{program}\n", Group, out var findings);

        Assert.NotNull(read);
        Assert.Contains(says, Assert.Single(findings).Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("respawn root /bin/true > /dev/null", FindingSeverity.Warning)]
    [InlineData("respawn root /no/such", FindingSeverity.Error)]
    public void OtherProgram_HasOneMessage(string line, FindingSeverity severity)
    {
        Read($"{GoodHaCf}{line}\n", Group, out var findings);
        Assert.Equal(severity, Assert.Single(findings).Severity);
    }

    [Theory]
    [InlineData("on")]
    [InlineData("yes")]
    [InlineData("respawn")]
    public void ClusterOfPacemaker_IsPointedToTheImport(string value)
    {
        Assert.Null(Read($"{GoodHaCf}crm {value}\n", Group, out var findings));
        Assert.Contains("ha-agent import --cib FILE", Assert.Single(findings).Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("s1.example.com s2.example.com", "s1", "s1.example.com")]
    [InlineData("s1 s2", "s1.example.com", "s1")]
    public void NamesThatDifferByTheDomain_AreFixedInNodeinfo_NotByAThirdNode(string nodes, string local, string name)
    {
        var haCf = Bytes($"logfacility local0\nauto_failback on\nbcast eth0\nnode {nodes}\n");

        Assert.Null(Read(haCf, Bytes($"{nodes.Split(' ')[0]} 10.99.1.50\n"), out var findings, local: local));

        var finding = Assert.Single(findings);
        Assert.Contains($"`{name}` in a file named nodeinfo", finding.Advice, StringComparison.Ordinal);
        Assert.DoesNotContain("add `node", finding.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("(stdin)= 5d41402abc4b2a76b9719d911017c592", "openssl")]
    [InlineData("d41d8cd98f00b204e9800998ecf8427e", "empty input")]
    public void SecretThatManyClustersHave_IsCalledThat(string secret, string says)
    {
        Assert.NotNull(Read(Bytes(GoodHaCf), Bytes(Group), out var findings, Bytes($"auth 1\n1 sha1 {secret}\n")));
        Assert.Contains(says, Assert.Single(findings).Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("s1 10.99.1.50/24/eth0\n   haproxy\n", "haproxy")]
    [InlineData("s1 10.99.1.50/24/eth0\n   Filesystem::/dev/sdb1::/data haproxy\n", "Filesystem::/dev/sdb1::/data")]
    [InlineData("s1 10.99.1.50/24/eth0\n10.99.1.51/24/eth0\n", "10.99.1.51/24/eth0")]
    public void MissingBackslash_IsNamedAsThat(string haResources, string word)
    {
        Assert.Null(Read(GoodHaCf, haResources, out var findings));

        var finding = Assert.Single(findings);
        Assert.Equal((2, word), (finding.Line, finding.Directive));
        Assert.Contains("end line 1 with `\\`", finding.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void ScriptOfAnotherLetterCase_IsProposed()
    {
        var host = FakeHost.Reference with { ScriptOfOtherCase = name => name == "filesystem" ? "Filesystem" : null };

        Read(Bytes(GoodHaCf), Bytes("s1 filesystem::/dev/sdb1::/data\n"), out var findings, host: host);

        Assert.Contains("`Filesystem`", Assert.Single(findings).Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void ServiceOfTwoGroups_IsOneForEach()
    {
        var read = Read(GoodHaCf, "s1 10.99.1.50/24/eth0 haproxy\ns2 10.99.1.51/24/eth0 haproxy\n", out var findings);

        Assert.Equal(["haproxy", "haproxy-2"], read!.Groups.Select(one => one.Resources[1].Id));
        Assert.All(read.Groups, one => Assert.Equal("haproxy", one.Resources[1].Type));
        var finding = Assert.Single(findings);
        Assert.Equal((FindingSeverity.Warning, 2), (finding.Severity, finding.Line));
        Assert.Contains("share one", finding.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Keepalive 1", false)]
    [InlineData("bcast", true)]
    [InlineData("logfile ha-log", true)]
    [InlineData("logfile /var/log/ha-log of this node", true)]
    [InlineData("node s2", true)]
    [InlineData("nice_failback on", true)]
    [InlineData("env AB", true)]
    [InlineData("max_rexmit_delay 250ms", true)]
    [InlineData("ucast eth0 10.99.1.2 the other one", true)]
    [InlineData("mcast eth0 225.0.0.1 694 1 0 both", true)]
    [InlineData("debug on", true)]
    public void WhereHeartbeatStarts_ThisStartsWithWarnings(string line, bool starts)
    {
        var read = Read($"{GoodHaCf}{line}\n", Group, out var findings);

        Assert.Equal(starts, read is not null);
        Assert.Equal(!starts, findings.Any(one => one.Severity == FindingSeverity.Error));
        if (starts) Assert.Equal(["s1", "s2"], read!.HaCf.Nodes.ToArray());
    }
}
