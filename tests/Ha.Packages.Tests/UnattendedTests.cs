using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Packages.Tests;

/// <summary>Follows docs/operating/automation.md from blank hosts.</summary>
public sealed class UnattendedTests() : PackageScenario(nodes: 3)
{
    private const string Secret = "9c1f4b7e02d85a36f0e7b3d9146ac258", Password = "a long passphrase";

    private const string Setup = "ha-agent setup --json --secret-file <(echo " + Secret + ") --name other "
        + "--peer s1=192.168.1.202 --peer s2=192.168.1.203 --address 192.168.1.100/24 --service haproxy";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void Playbook_BuildsAPairWithAWitnessOnce_AndItsExportServesOnANewPair()
    {
        Server[] hosts = [S1, S2, new(Lab.Nodes[2])];
        using var servers = new WebServers(Lab);
        Parallel.ForEach(hosts, static host => host.Boot());

        RunPlaybook(hosts);
        var sites = Sites();
        Assert.Equal(3, RunPlaybook(hosts).AsSpan().Count(" changed=0 "));
        Assert.NotNull(JsonNode.Parse(S2.Run("ha-agent", "config", "show"))!["fencing"]?["witness"]);
        var export = S2.Run("ha-agent", "export");
        var archive = S2.Shell("mkdir /run/a; cd /run/a; ha-agent export --secrets s >a.json; tar -cz . | base64");
        Assert.Single(JsonNode.Parse(export)!["receivers"]!.AsArray());

        // One after the other, in the wrong order, and with a reboot between.
        Parallel.ForEach(Both, BootBlank);
        Assert.Equal((true, false), SetUp(S2, timeout: null));
        S2.Reboot();
        Assert.Equal((true, true), SetUp(S1, timeout: 240));
        Assert.Equal((false, true), SetUp(S2, timeout: 60));
        S2.Host.Write("/run/archive", archive);
        S2.Shell("mkdir /run/a; base64 -d /run/archive | tar -xzC /run/a; ha-agent apply /run/a/a.json");

        Assert.Equal(sites, Sites());
        Assert.Equal(export, S2.Run("ha-agent", "export"));
        Lab.Client.Run("curl", "-skf", "https://192.168.1.203:8443/auth/v1/password", "--json",
            $$"""{ "name": "admin", "password": "{{Password}}" }""");
    }

    [Fact]
    public void OtherSecret_IsRejected_AndAReinstalledFirstNodeJoinsInsteadOfFounding()
    {
        Parallel.ForEach(Both, BootBlank);
        Assert.Equal((true, false), SetUp(S1, timeout: 0));
        Assert.Equal(1, S2.Try("bash", "-c", Setup.Replace(Secret, $"{Secret}7")).ExitCode);
        Assert.Equal((true, true), SetUp(S2, timeout: 120));
        var keys = S2.Host.Read("/etc/ha.d/authkeys");

        BootBlank(S1);
        // Unlike a real installation, this one can take less than the deadtime.
        Eventually(() => S2.Snapshot()?.Nodes[0].State == NodeState.Dead, S2.StatusText);
        Assert.Equal((true, false), SetUp(S1, timeout: 0));

        // The first secret is spent.
        Assert.False(SetUp(S2, timeout: 10).Complete);

        var renewed = Setup.Replace(Secret, $"{Secret}7");
        S1.Shell($"{renewed} --no-wait");
        Assert.True((bool)JsonNode.Parse(S2.Shell($"{renewed} --timeout 120"))!["complete"]!);
        Assert.Equal(keys, S1.Host.Read("/etc/ha.d/authkeys"));
    }

    private static (bool Changed, bool Complete) SetUp(Server server, int? timeout)
    {
        var run = server.Try("bash", "-c", timeout is null ? $"{Setup} --no-wait" : $"{Setup} --timeout {timeout}");
        var result = JsonNode.Parse(run.Output)!;
        Assert.Equal((bool)result["complete"]! || timeout is null ? 0 : 1, run.ExitCode);
        return ((bool)result["changed"]!, (bool)result["complete"]!);
    }

    private List<(string Server, string? Certificate)> Sites() =>
    [
        .. from url in (string[])["https://shop.example.com/", "https://wiki.example.com/", "http://status:8081/"]
        let response = SiteResponse.WaitFor(Lab, url, static one => one.Status == 200, "--insecure",
            "--connect-to", $"::{Laboratory.VirtualAddress}:")
        select (response.Body, response.Fingerprint),
    ];

    // Each host's "ssh" runs its last argument there.
    private string RunPlaybook(Server[] hosts)
    {
        var inventory = Path.Combine(Lab.Folder, "inventory");
        File.WriteAllText(inventory, $"""
            [nodes]
            {Entry(hosts[0])}
            {Entry(hosts[1])}
            [witness]
            {Entry(hosts[2])}
            [all:vars]
            ansible_user=root
            ansible_pipelining=true
            ansible_ssh_transfer_method=piped
            ansible_python_interpreter=/usr/bin/python3
            ha_package={Directory.GetFiles(Server.Folders["packages"], "ha-appliance_*.deb")[0]}
            ha_secret={Secret}
            ha_admin_password={Password}
            """);
        var run = Command.Try(["env", "LC_ALL=C.UTF-8", $"HOME={Lab.Folder}", "ansible-playbook", "-i", inventory,
            Path.Combine(Programs.RepositoryRoot, "packaging/examples/playbook.yml")], limit: TimeSpan.FromMinutes(12));
        Assert.True(run.ExitCode == 0, run.Output + run.Error);
        return run.Output;

        string Entry(Server server)
        {
            var ssh = Path.Combine(Lab.Folder, $"ssh-{server.Host.Name}");
            File.WriteAllText(ssh, $"#!/bin/bash\nexec {string.Join(' ', server.Enter)} sh -c \"${{@: -1}}\"\n");
            File.SetUnixFileMode(ssh, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            return $"{server.Host.Name} ha_address={server.Host.Address} ansible_ssh_executable={ssh}";
        }
    }
}
