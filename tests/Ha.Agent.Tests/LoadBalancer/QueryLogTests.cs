using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>What HAProxy sends to the user's log targets and to the request log.</summary>
public sealed class QueryLogTests : HaproxyScenario
{
    private const string HttpLog =
        @" 127\.0\.0\.\d+:\d+ \[[^ ]+\] [^ ]+ [^ /]+/[^ ]+ (-?\d+/){4}\d+ \d{3} \d+ - - .{4} "
        + @"(\d+/){4}\d+ \d+/\d+ ""GET /page\?[^ ]+ HTTP/1\.1""\n$";

    [Theory]
    [InlineData("rfc3164")]
    [InlineData("rfc5424")]
    public void QueryString_IsInNoLog_UnlessItsServiceAsksForIt(string format)
    {
        using UdpClient syslog = Listen(514), requests = Listen(RequestLogFormat.Port);
        File.AppendAllText(Cluster.MainFile, $"global\n log 127.0.0.1:514 format {format} local0 info\n");
        ServiceDefinition Named(string id) => Site(id) with { Hosts = [$"{id}.test"] };
        Start(Named("on"), Named("off") with { RequestLog = RequestLogMode.Off },
            Named("denied") with { Allow = ["10.0.0.1"] }, Named("full") with { RequestLog = RequestLogMode.Full });

        foreach (var host in (string[])["on", "off", "denied", "unknown", "full"])
        {
            Haproxy.Get($"http://{host}.test/page?token=canary&a=\"");

            string[] lines = [Next(syslog), Next(requests)];
            Assert.Matches(HttpLog, lines[0]);
            Assert.All(lines, line =>
            {
                Assert.Contains(host == "full" ? "/page?token=canary&a=#22 " : "/page?*** ", line);
                Assert.Equal(host == "full", line.Contains("canary"));
            });
        }
    }

    [Theory]
    [InlineData("a.test")]
    [InlineData("anna:canary@a.test")]
    public void PasswordInTheRequestTarget_IsInNoLog(string host)
    {
        using UdpClient syslog = Listen(514), requests = Listen(RequestLogFormat.Port);
        File.AppendAllText(Cluster.MainFile, "global\n log 127.0.0.1:514 local0 info\n");
        Start(Site("site"), Site("guarded") with { Paths = ["/admin"], Allow = ["10.0.0.1"] });

        var response = Receive(Send(80, $"GET http://anna:canary@a.test/page HTTP/1.1\r\nHost: {host}"));

        Assert.Equal(400, response.Status);
        Assert.All([Next(syslog, " 400 "), Next(requests, " 400 ")], line => Assert.DoesNotContain("canary", line));
    }

    private static string Next(UdpClient log, string part = "/page")
    {
        var line = "";
        for (IPEndPoint? from = null; !line.Contains(part);) line = Encoding.ASCII.GetString(log.Receive(ref from));
        return line;
    }

    private UdpClient Listen(int port) => Haproxy.Host.Run(() =>
        new UdpClient(new IPEndPoint(IPAddress.Loopback, port)) { Client = { ReceiveTimeout = 60_000 } });
}
