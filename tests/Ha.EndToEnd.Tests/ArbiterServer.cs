using System.Diagnostics;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// Debian's etcd on the gateway of a lab, set up as docs/concepts/fencing.md says: with certificates made by openssl.
/// </summary>
internal sealed class ArbiterServer : IDisposable
{
    private const string NewKey = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650";
    private const string Signed = NewKey + " -CA ca.pem -CAkey ca.key -addext basicConstraints=critical,CA:FALSE";

    private readonly string folder = Directory.CreateTempSubdirectory("ha-arbiter-").FullName;
    private readonly LabHost host;
    private Process? etcd;

    public ArbiterServer(ReferenceCluster cluster)
    {
        host = cluster.Lab.Gateway;
        OpenSsl($"{NewKey} -subj /CN=arbiter-authority -keyout ca.key -out ca.pem");
        OpenSsl($"{Signed} -subj /CN=arbiter -addext subjectAltName=IP:{host.Address} "
            + "-addext extendedKeyUsage=serverAuth,clientAuth -keyout server.key -out server.pem");
        OpenSsl($"{Signed} -subj /CN=cluster -addext extendedKeyUsage=clientAuth -keyout node.key -out node.pem");
        foreach (var node in cluster.Nodes)
        {
            foreach (var file in new[] { "ca.pem", "node.pem", "node.key" })
            {
                node.Node.Write($"/etc/ha.d/arbiter/{file}", File.ReadAllText(Path.Combine(folder, file)),
                    UnixFileMode.UserRead | UnixFileMode.UserWrite);
            }
        }

        Start();
    }

    public string Endpoint => $"https://{host.Address}:2379";

    public void Start()
    {
        string[] arguments =
        [
            "--net=/run/netns/" + host.Namespace, "--", "/usr/bin/etcd", "--data-dir", Path.Combine(folder, "data"),
            "--logger", "zap", "--log-outputs", Path.Combine(folder, "log"),
            "--listen-client-urls", Endpoint, "--advertise-client-urls", Endpoint, "--client-cert-auth",
            "--trusted-ca-file", Path.Combine(folder, "ca.pem"), "--cert-file", Path.Combine(folder, "server.pem"),
            "--key-file", Path.Combine(folder, "server.key"),
        ];
        etcd = Process.Start(new ProcessStartInfo("nsenter", arguments) { UseShellExecute = false })!;
    }

    public void Stop()
    {
        etcd?.Kill(entireProcessTree: true);
        etcd?.WaitForExit();
        etcd?.Dispose();
        etcd = null;
    }

    public void Dispose()
    {
        Stop();
        Directory.Delete(folder, recursive: true);
    }

    private void OpenSsl(string arguments)
    {
        using var program = Process.Start(new ProcessStartInfo("openssl", arguments.Split(' '))
        {
            WorkingDirectory = folder, RedirectStandardError = true, UseShellExecute = false,
        })!;
        var output = program.StandardError.ReadToEnd();
        program.WaitForExit();
        Assert.True(program.ExitCode == 0, output);
    }
}
