using Ha.Lab.Clusters;

namespace Ha.Packages.Tests;

/// <summary>
/// Types the examples of the operator's pages in their order. The pages with prompts have tests of their own.
/// </summary>
public sealed class ManualExampleTests(ITestOutputHelper output) : PackageScenario
{
    private const string Files = """
        echo '192.168.1.202 s1' >>/etc/hosts
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=example.com -days 90 -keyout privkey.pem \
            -addext 'subjectAltName=DNS:*.example.com' -out fullchain.pem
        echo 'correct horse battery' >password.txt
        openssl pkcs12 -export -in fullchain.pem -inkey privkey.pem -passout file:password.txt -out shop.p12
        mkdir certificates; cat fullchain.pem privkey.pem >certificates/other.pem; cp fullchain.pem clients-ca.pem
        echo anna:secret | tee users.txt >admins.txt
        echo '<p>Sorry</p>' | tee denied.html >broken.html
        echo '{"passphrase":"correct horse battery"}' >request.json
        printf '#!/bin/sh\necho "# edited" >>"$1"\n' >editor; chmod +x editor
        """;

    private const string Sites = """
        ha-agent service remove shop --wait
        for id in shop api wiki admin; do
            ha-agent service add $id --listen 192.168.1.100:443 --host $id.example.com --certificate shop \
                --server 192.168.1.2:80 --wait
        done
        """;

    // A redirect to HTTPS needs port 80, which the lab's own haproxy.cfg has.
    private const string WithoutWebsite = """
        sed 's/bind \*:80$/bind *:8079/' /etc/haproxy/haproxy.cfg >moved.cfg
        ha-agent files add /etc/haproxy/haproxy.cfg --wait
        ha-agent files put /etc/haproxy/haproxy.cfg moved.cfg --force --wait
        """;

    // These need a host that the lab lacks or a blank one, or do not end.
    private static readonly string[] Omitted =
        ["--acme", "ntfy.sh", "lb.example.com", "@sso.json", "ha-agent setup", "--follow"];

    // These give a working site a server that the lab lacks.
    private static readonly string[] Absent = ["192.168.1.3:80", "192.168.1.20:4180", "192.168.1.21:8000"];

    [Fact]
    public void EveryExample_Succeeds()
    {
        BootCluster();
        WaitForDashboards();
        foreach (var server in Both) server.Shell("rm -f /etc/nginx/sites-enabled/default; systemctl start nginx");
        foreach (var host in (int[])[3, 11, 12, 13, 20, 21])
            Lab.Gateway.Run("ip", "address", "add", $"192.168.1.{host}/24", "dev", "eth0");
        var (databases, files) = (Examples("databases"), Examples("managed-files"));
        string[] commands =
        [
            Files, .. Examples("../concepts/guarantees"), .. Examples("troubleshooting"), .. Examples("sign-in"),
            .. Examples("security"), .. Examples("services"),
            .. Examples("certificates")[1..], Sites, .. Examples("forward-authentication"),
            "ha-agent service set wiki --unset forward-auth --yes",
            WithoutWebsite, .. Examples("routing-and-access"),
            .. Examples("request-log"),
            .. databases.SelectMany(static add => new[] { add, $"ha-agent service remove {add.Split(' ')[3]}" }),
            .. Examples("forwarded-services"), .. files[..^3].Select(static one => one.Replace(
                " --resource nginx", "", StringComparison.Ordinal)),
        ];

        Assert.All(commands, Type);

        S2.Shell("echo '# drifted' >>/etc/haproxy/haproxy.cfg");
        Eventually(() => S1.StatusText().Contains("haproxy.cfg", StringComparison.Ordinal), S1.StatusText);
        Assert.All([.. files[^3..], .. Examples("automation"), .. Examples("backup-and-restore"),
            Examples("../reference/rest-api").Single(static one => one.Contains("rename", StringComparison.Ordinal))],
            Type);
    }

    private static string[] Examples(string page) =>
    [
        .. from block in File.ReadAllText(Path.Combine(Programs.RepositoryRoot, $"docs/operating/{page}.md"))
            .Split("```").Where(static (_, index) => index % 2 == 1)
           from line in block.Replace("\\\n", "", StringComparison.Ordinal).Split('\n')
           where line.Split(' ')[0] is "ha-agent" or "ha-api" or "curl" or "journalctl"
               && !Omitted.Any(word => line.Contains(word, StringComparison.Ordinal))
           select Absent.Any(word => line.Contains(word, StringComparison.Ordinal)) ? $"{line} --force" : line,
    ];

    private void Type(string command)
    {
        var input = command.Contains(" user add ", StringComparison.Ordinal) ? "correct horse battery" : "y";
        var result = S1.Try("bash", "-ec", $$"""
            cd /root; exec <<<'{{input}}'
            export EDITOR=/root/editor TOKEN=$(cat /etc/ha-appliance/api-token)
            curl() { command curl --fail "$@"; }
            {{command}}
            """);
        output.WriteLine($"# {command}\n{result.Output[..Math.Min(result.Output.Length, 1500)]}{result.Error}");
        Assert.True(result.ExitCode == 0, $"exit code {result.ExitCode}: {result.Error}");
    }
}
