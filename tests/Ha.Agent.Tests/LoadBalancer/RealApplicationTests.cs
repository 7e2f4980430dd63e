using Ha.Core.Contracts;
using Ha.Core.Tests;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>
/// Real applications behind a default HTTPS service. Each has a script in <c>applications</c>, which runs it and takes
/// its usual clients through its main task.
/// </summary>
[Trait(Category.Name, Category.Extended)]
public sealed class RealApplicationTests : HaproxyScenario
{
    private const string Name = "server.test";
    private const int Port = 8001;

    private static readonly ServiceDefinition Default =
        Site("app", 443, Port) with { Hosts = [Name], Certificates = [Name] };

    [Theory]
    [InlineData("wordpress")]
    [InlineData("gitea")]
    [InlineData("minio")]
    [InlineData("registry")]
    [InlineData("webdav")]
    public void Application_DoesItsMainTask(string application) => Use(application, Default);

    [Fact]
    public void Oauth2Proxy_SignsIn_AndAdmitsOnlyItsGroupToAPath()
    {
        static PathRule For(string group) => new()
        {
            Path = $"/{group}",
            Access = new()
            {
                ForwardAuth = new() { Url = $"http://127.0.0.1:{Port}/oauth2/auth?allowed_groups={group}" },
            },
        };

        Use("oauth2-proxy", Default with
        {
            Servers = Site("app").Servers, PathRules = [For("staff"), For("admins")],
            ForwardAuth = new() { Url = $"http://127.0.0.1:{Port}", Provider = AuthProvider.Oauth2Proxy },
        });
    }

    private void Use(string application, ServiceDefinition service)
    {
        var script = Path.Join(Repository.Root, "tests/Ha.Agent.Tests/LoadBalancer/applications/run.sh");
        File.WriteAllText(Cluster.Folder.File("hosts"), $"127.0.0.1 localhost\n{Vip} {Name}\n");
        Haproxy.Host.Execute("mount", "--bind", Cluster.Folder.File("hosts"), "/etc/hosts");
        // Servers that do not run as root can reach it, and it vanishes with the host.
        Haproxy.Host.MountTinyDisk("/run", 1 << 30);
        Haproxy.StartServer(Port, "/bin/bash", script, application, "serve");
        Start(service);

        using var client = Haproxy.Run("/usr/bin/timeout", "180", "/bin/bash", script, application, "use");
        var errors = client.StandardError.ReadToEnd();
        client.WaitForExit();

        Assert.True(client.ExitCode == 0, errors);
    }
}
