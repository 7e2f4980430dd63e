using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Configuration.LoadBalancer;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The sampling of the logs and the resumption of TLS sessions, with a real HAProxy.</summary>
public sealed class DataPathTests : TimeProvider, IDisposable
{
    private readonly ServiceCluster cluster = new();
    private readonly RunningServices running;
    private TimeSpan ahead;

    public DataPathTests() => running = new(cluster);

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + ahead;

    public override long GetTimestamp() => ahead.Ticks;

    public void Dispose()
    {
        running.Dispose();
        cluster.Dispose();
    }

    [Theory]
    [InlineData(RequestLogFormat.Port)]
    [InlineData(514)]
    public void BusyService_LogsASampleOfItsSuccesses_AndEveryError(int port)
    {
        using var log = running.Host.Run(() => new UdpClient(new IPEndPoint(IPAddress.Loopback, port)));
        log.Client.ReceiveTimeout = 60_000;
        File.AppendAllText(cluster.MainFile, "global\n log 127.0.0.1:514 format rfc5424 local0\n");
        cluster.Put(Site("shop"));
        cluster.Generate();
        // Any rate counts as load, so that the machine's speed does not matter.
        var file = cluster.Layout.ServicesFile;
        cluster.AddFile(file, cluster.TextOf(file).Replace("rate gt 1000", "rate ge 0", StringComparison.Ordinal));
        running.StartCommitted();

        running.Get("http://shop.test/[1-2000]");
        running.Get("http://shop.test/private?[1-20]");

        List<string> lines = [];
        for (IPEndPoint? from = null; lines.Count(static line => line.Contains("/private")) < 20;)
            lines.Add(Encoding.ASCII.GetString(log.Receive(ref from)));
        Assert.InRange(lines.Count - 20, 1, 100);
        Assert.All(lines, static line =>
            Assert.NotEqual(line.Contains("/private"),
                line.Contains($"{RequestLogFormat.MarkStart}{RequestLogFormat.SampleMark}\"")));
    }

    [Theory]
    [InlineData("log 127.0.0.1 local0 info", "# none")]
    [InlineData("# none", "log 127.0.0.1 local0")]
    public void LogThatAsksForEachRequest_IsNotSampled(string global, string frontend)
    {
        File.AppendAllText(cluster.MainFile, $"global\n {global}\n");
        cluster.Put(Site("shop") with { FrontendLines = [frontend] });

        cluster.Generate();

        Assert.DoesNotContain("http-response set-log-level", cluster.TextOf(cluster.Layout.ServicesFile));
    }

    [Theory]
    [InlineData("-tls1_2")]
    [InlineData("-tls1_3")]
    public void TlsSession_ResumesAfterAReloadAFailoverAndOneRotation(string protocol)
    {
        File.WriteAllText(cluster.MainFile, File.ReadAllText(cluster.MainFile).Replace(" no-tls-tickets", ""));
        cluster.Put(Site("shop", 443) with { Certificates = ["server.test"] });
        running.Start();
        var keys = new TicketKeys(cluster.Host, this);
        Assert.False(Resumes("-sess_out"));

        running.Reload();
        Assert.True(Resumes("-sess_in"));
        running.Kill("s1");

        foreach (var (days, resumes) in ((double, bool)[])[(0.5, true), (1.1, true), (2.2, false)])
        {
            ahead = TicketKeys.Lifetime * days;
            keys.Rotate([Set]);
            running.Start("s2");
            Assert.Equal(resumes, Resumes("-sess_in"));
        }

        bool Resumes(string option) => running.Host.Execute("sh", "-c", "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | "
            + $"openssl s_client -ign_eof -connect {Vip}:443 {protocol} {option} {cluster.Folder.File("session")} 2>&1"
            + " || true").Contains("\nReused, ");
    }
}
