using System.Diagnostics;
using System.Net.NetworkInformation;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Certificates;

/// <summary>The test authority pebble on loopback, with a name server that resolves every name to 127.0.0.1.</summary>
internal sealed class Pebble : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly List<Process> processes = [];
    private readonly int challengePort = LoopbackPort.Free();

    /// <param name="macKey">The key of the external account <c>team</c>; null requires no binding.</param>
    public Pebble(string? macKey = null)
    {
        var (port, dns, management) = (LoopbackPort.Free(), LoopbackPort.Free(), LoopbackPort.Free());
        DnsManagement = new($"http://127.0.0.1:{management}/");
        var binding = macKey is null ? ""
            : $$""" "externalAccountBindingRequired": true, "externalAccountMACKeys": { "team": "{{macKey}}" },""";
        var pem = SelfSignedCertificate.CreateFile(["127.0.0.1"], DateTimeOffset.UtcNow, isPlaceholder: false);
        Write("pebble.pem", pem);
        Start(management, "pebble-challtestsrv", $"-dns01=127.0.0.1:{dns} -management=127.0.0.1:{management} "
            + "-defaultIPv4=127.0.0.1 -defaultIPv6= -http01= -https01= -tlsalpn01=");
        Start(port, "pebble", $"-dnsserver 127.0.0.1:{dns} -config " + Write("pebble.json", $$"""
            { "pebble": { "listenAddress": "127.0.0.1:{{port}}", "httpPort": {{challengePort}},{{binding}}
                          "certificate": "pebble.pem", "privateKey": "pebble.pem" } }
            """));
        var provider = Write("provider", $$"""
            #!/bin/sh
            [ "$TOKEN" = s3cret ] || exit 1
            curl -s --noproxy '*' -d "{\"host\":\"$2\",\"value\":\"$3\"}" http://127.0.0.1:{{management}}/set-txt
            """);
        File.SetUnixFileMode(provider, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Http = CertificateCluster.Http with { Directory = $"https://127.0.0.1:{port}/dir", DirectoryCa = pem };
        Dns = Http with
        {
            Challenge = AcmeChallenge.Dns, DnsProvider = "exec", DnsResolvers = [$"127.0.0.1:{dns}"],
            DnsCredentials = [$"EXEC_PATH={provider}", "EXEC_POLLING_INTERVAL=1", "TOKEN=s3cret"],
            SkipPropagationCheck = true,
        };
    }

    /// <summary>The API that sets the name server's records.</summary>
    public Uri DnsManagement { get; }

    public AcmeSettings Http { get; }

    public AcmeSettings Dns { get; }

    /// <summary>Starts an HAProxy that loads a certificate, and has a rule on the port that pebble validates.</summary>
    public void StartHaproxy(string rule, string pem) =>
        Start(challengePort, "/usr/sbin/haproxy", "-f " + Write("haproxy.cfg", $"""
            global
                maxconn 20
            frontend site
                mode http
                timeout client 1m
                bind 127.0.0.1:{challengePort}
                bind 127.0.0.1:{LoopbackPort.Free()} ssl crt {Write("site.pem", pem)}
                {rule}
                http-request redirect scheme https
            """));

    public void Dispose()
    {
        foreach (var process in processes)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        folder.Dispose();
    }

    private string Write(string name, string text)
    {
        File.WriteAllText(folder.File(name), text + "\n");
        return folder.File(name);
    }

    private void Start(int port, string program, string arguments)
    {
        var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder.Path, UseShellExecute = false,
            RedirectStandardOutput = true, RedirectStandardError = true,
            Environment =
            {
                ["PEBBLE_VA_NOSLEEP"] = "1", ["PEBBLE_AUTHZREUSE"] = "0", ["PEBBLE_WFE_NONCEREJECT"] = "0",
            },
        })!;
        processes.Add(process);
        process.BeginOutputReadLine();
        Wait.Until(() => process.WaitForExit(100) || IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            .Any(listener => listener.Port == port), $"{program} listens");
        if (process.HasExited) Assert.Fail(process.StandardError.ReadToEnd());
    }
}
