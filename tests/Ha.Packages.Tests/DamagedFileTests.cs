using Ha.Lab.LoadBalancing;

namespace Ha.Packages.Tests;

/// <summary>Every file that the product stores on a node is damaged, and the node then takes over alone.</summary>
public sealed class DamagedFileTests : PackageScenario
{
    private const string Site = "https://192.168.1.100/", Password = "correct horse battery";

    [Theory]
    [InlineData("rm $f")]
    [InlineData("truncate -s 0 $f")]
    [InlineData("truncate -s $((size / 2)) $f")]
    [InlineData("truncate -s 0 $f; truncate -s $size $f")]
    public void Node_RepairsItself_FromItsCopiesAndItsPeer(string damage)
    {
        BootCluster();
        WaitForDashboards();
        S1.Shell($"""
            set -e
            ha-agent certificate add shop --self-signed --domain shop.example.test --wait
            ha-agent service add shop --listen 192.168.1.100:443 --certificate shop --server 192.168.1.2:80 --wait
            ha-api user add anna --role operator --Api:RenewalSeconds=90 <<<'{Password}'
            """);
        var fingerprint = SiteResponse.Get(Lab, Site, "--insecure").Fingerprint;
        var settings = Settings();

        // The agent's state has the copies of the other files. Without ha.cf and authkeys, a host is unconfigured.
        DamageAndBoot("/var/lib/ha-appliance /var/lib/ha-api /etc/haproxy/ha-appliance");
        DamageAndBoot("/etc/ha.d/{ha.cf,haresources} /etc/ha-appliance /var/lib/ha-web /etc/haproxy/ha-appliance");
        DamageAndBoot("/etc/ha.d/{authkeys,nodeinfo}");
        S1.Host.Die();

        SiteResponse.WaitFor(Lab, Site, response => response.Fingerprint == fingerprint, "--insecure");
        Assert.Equal(settings, Settings());

        void DamageAndBoot(string paths)
        {
            S2.Shell($"""
                systemctl stop ha-web ha-api ha-agent
                for f in $(find {paths} -type f); do size=$(stat -c %s $f); {damage}; done
                """);
            S2.Reboot();
            Eventually(() => S2.Placement() == "haproxy-clone: s1 s2 | vip: s1" && SignsIn(), S2.Diagnostics);
            WaitUntilReadyForFailover(S2);
            WaitForDashboards();
            Assert.Equal(fingerprint, SiteResponse.Get(Lab, Site, "--insecure").Fingerprint);
        }
    }

    private string Settings() =>
        S2.Shell("ha-agent config show; cksum /etc/ha.d/{ha.cf,authkeys} /etc/ha-appliance/{*.env,api-token,tls.pfx}");

    private bool SignsIn() => S2.Rest("GET", "accounts").Body.Contains("anna") && Lab.Client.Try("curl", "-skf",
        "--json", $$"""{"name":"anna","password":"{{Password}}"}""",
        $"https://{S2.Host.Address}:8443/auth/v1/password").ExitCode == 0;
}
