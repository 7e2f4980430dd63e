using System.Net;
using System.Text.Json;
using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Policy.Model;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;
using static Ha.Core.Contracts.ChangeRejectionKind;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Adding, changing, previewing and removing services.</summary>
public sealed class ServiceRequestTests : IDisposable
{
    private static readonly ServiceDefinition Secretive = Site("shop") with
    {
        RequestHeaders = [new() { Name = "Key", Value = "hunter2" }], BackendLines = ["description hunter2"],
    };

    private static readonly ServiceDefinition Ordinary =
        Site("shop") with { Servers = [new() { Address = "192.0.2.2:80" }] };

    private readonly ServiceCluster cluster = new();

    public void Dispose() => cluster.Dispose();

    [Theory]
    [InlineData("'id':'a.b'", "/id")]
    [InlineData("'listen':[]", "/listen")]
    [InlineData("'listen':['a.test:80']", "/listen/0")]
    [InlineData("'listen':['10.0.0.1:80']", "/listen/0")]
    [InlineData("'listen':['127.0.0.1:80']", "/listen/0")]
    [InlineData("'listen':['127.0.0.100:80']", "/listen/0")]
    [InlineData("'listen':['127.0.0.100:80'],'hosts':['a'],'mode':'passthrough'", "/listen/0")]
    [InlineData("'listen':['127.0.0.100:80'],'hosts':['a'],'acceptProxy':true", "/listen/0")]
    [InlineData("'listen':['127.0.0.100:8080']", "/listen/0")]
    [InlineData("'listen':['127.0.0.100:7005']", "/listen/0")]
    [InlineData("'hosts':['a.*.test']", "/hosts/0")]
    [InlineData("'mode':'tcp','persistence':'cookie'", "/persistence")]
    [InlineData("'redirectToHttps':true", "/redirectToHttps")]
    [InlineData("'certificates':['unknown']", "/certificates/0")]
    [InlineData("'servers':[null]", "/servers/0")]
    [InlineData("'servers':[{'address':'0.0.0.0:80'}]", "/servers/0/address")]
    [InlineData("'servers':[{'address':'a:80'},{'address':'A:80'}]", "/servers/1/address")]
    [InlineData("'servers':[{'address':'192.0.2.1:80','tls':'verified'}]", "/servers/0/tlsName")]
    [InlineData("'check':{'type':'postgresql'}", "/check/user")]
    [InlineData("'deny':['010.0.0.0/8']", "/deny/0")]
    [InlineData("'requestHeaders':[{'name':'X','value':'***'}]", "")]
    [InlineData("'haproxy':'vip'", "/haproxy")]
    public void InvalidChange_IsRejectedAtItsField(string fields, string field)
    {
        cluster.Put(Site("shop", 81), Site("other"));
        cluster.Listeners.Add(new(IPAddress.IPv6Any, 8080));
        File.AppendAllText(cluster.MainFile, "frontend own\n bind *:7000-7010\n");

        AssertRejected(Invalid, field, With(Site("shop", 81), fields), restricted: false);
    }

    [Theory]
    [InlineData(true, "'backendLines':[]", "/backendLines")]
    [InlineData(true, "'backendLines':['description hunter2']", "/backendLines")]
    [InlineData(true, "'servers':[{'address':'192.0.2.9:80'}]", "/servers/0/address")]
    [InlineData(false, "'frontendLines':['maxconn 1']", "/frontendLines")]
    [InlineData(false, "'listen':['192.0.2.1:80']", "/listen/0")]
    [InlineData(false, "'servers':[{'address':'[::1]:22'}]", "/servers/0/address")]
    [InlineData(false, "'servers':[{'address':'localhost:22'}]", "/servers/0/address")]
    [InlineData(false, "'servers':[{'address':'192.0.2.202:8407'}]", "/servers/0/address")]
    [InlineData(false, "'servers':[{'address':'[FD00:0::202]:8407'}]", "/servers/0/address")]
    public void RestrictedUser_CannotMakePrivilegedChanges(bool hasSecrets, string fields, string field)
    {
        cluster.Put(hasSecrets ? Secretive : Ordinary);

        AssertRejected(Forbidden, field, With(Listed().Service, fields), restricted: true);
    }

    [Theory]
    [InlineData("'mode':'tcp'", "/mode")]
    [InlineData("'listen':['127.0.0.100:81']", "/listen")]
    [InlineData("'hosts':['a']", "/hosts")]
    [InlineData("'paths':['/a']", "/paths")]
    [InlineData("'acceptProxy':true", "/acceptProxy")]
    [InlineData("'sendProxy':'v1'", "/sendProxy")]
    [InlineData("'allow':[]", "/allow")]
    [InlineData("'deny':['10.0.0.2']", "/deny")]
    [InlineData("'persistence':'source'", "/persistence")]
    [InlineData("'rateLimit':{'limit':1}", "/rateLimit")]
    [InlineData("'requestHeaders':[{'name':'X-Admin','value':'1'}]", "/requestHeaders")]
    [InlineData("'check':{'type':'tcp','port':22}", "/check")]
    [InlineData("'check':{'type':'http','path':'/shutdown'}", "/check")]
    [InlineData("'mode':'http','acceptProxy':false,'persistence':'none','check':{'type':'tcp','fall':9}", null)]
    [InlineData("'maintenance':true,'maintenancePage':'Later','servers':[]", null)]
    [InlineData("'balance':'first','timeouts':{'client':'5s'},'deny':['10.0.0.2','10.0.0.1']", null)]
    public void RestrictedUser_ChangesOnlyListedFieldsOfAProtectedService(string fields, string? denied)
    {
        var open = Ordinary with { Allow = ["10.0.0.0/8"], Deny = ["10.0.0.1"] };
        if (denied == "/acceptProxy") open = open with { TrustedProxies = new() { Networks = ["192.0.2.7"] } };
        ServiceDefinition[] protectedServices =
        [
            open with { BackendLines = ["http-request deny"] }, open with { FrontendLines = ["http-request deny"] },
            .. ((string[])["127.0.0.1:8406", "192.0.2.202:8406", "internal.test:80"])
                .Select(address => open with { Servers = [new() { Address = address }] }),
        ];

        foreach (var service in protectedServices)
        {
            cluster.Put(service);
            if (denied is null) Assert.Null(cluster.TryPut(With(Listed().Service, fields), restricted: true));
            else AssertRejected(Forbidden, denied, With(Listed().Service, fields), restricted: true);
        }

        cluster.Put(open);
        Assert.Null(cluster.TryPut(With(open, fields), restricted: true));
    }

    [Fact]
    public void RestrictedUser_CannotForwardToAVirtualIp_AndLearnsWhoseFrontendLinesApply()
    {
        cluster.Put(Ordinary with { Hosts = ["shop"] }, Site("cdn") with { FrontendLines = ["maxconn 1"] },
            Site("internal") with { Listen = ["192.0.2.1:80"] });
        var shop = Listed().Service;

        AssertRejected(Forbidden, "/servers/0/address",
            Site("new", 81) with { Servers = [new() { Address = "192.0.2.1:80" }] }, restricted: true);
        Assert.All([With(shop, "'servers':[{'address':'192.0.2.3:80'}]"), shop with { Id = "new", Hosts = ["new"] }],
            service => Assert.Contains("cdn", cluster.TryPut(service, restricted: true)?.Detail));
        Assert.Null(cluster.TryPut(With(shop, "'servers':[{'address':'192.0.2.2:80','weight':0}]"), restricted: true));
    }

    [Fact]
    public void GeneratedConfiguration_IsPrivateIfAServiceHasSecrets()
    {
        cluster.Put(Site("shop"));
        Assert.Null(ServicesFile().Mode);

        cluster.Put(Secretive);
        Assert.Equal("0600", ServicesFile().Mode);

        Ha.Agent.ManagedFiles.Files.GeneratedFile ServicesFile() =>
            cluster.Generate().Files.Single(file => file.Path == cluster.Layout.ServicesFile);
    }

    [Fact]
    public void HeadersThatOverflowHaproxysBuffer_AreRejected() => AssertRejected(Invalid, "/requestHeaders",
        Site("shop") with
        {
            RequestHeaders =
                [.. "abcd".Select(static name => new ServiceHeader { Name = $"{name}", Value = new('x', 4096) })],
        }, restricted: false);

    [Theory]
    [InlineData("shop.a.test", "valid", false)]
    [InlineData("blog.b.test", "valid", true)]
    [InlineData("deep.shop.a.test", "valid", true)]
    [InlineData("shop.a.test", "ordered", true)]
    [InlineData("shop.a.test", "expired", true)]
    public void Preview_WarnsOfACertificateThatClientsReject(string host, string certificate, bool warns)
    {
        cluster.AddCertificate("valid", ["*.a.test"]);
        cluster.AddCertificate("ordered", ["*.a.test"], isPlaceholder: true);
        cluster.AddRsaCertificate("expired", "*.a.test", days: -1);
        var service = Site("shop", 443) with { Hosts = [host], Certificates = [certificate] };

        var preview = cluster.Send(new() { Action = ServiceAction.Put, Service = service, Preview = true }).Preview!;

        Assert.Equal(warns, preview.Warnings.Any(warning => warning.Contains($"Certificate {certificate} ")));
        cluster.Put(service);
        Assert.Equal(warns, !Listed().Warnings.IsEmpty);
    }

    [Fact]
    public void Preview_ShowsTheHealthCheck_AndWarnsIfNoServerPassesOrSelinuxDeniesPorts()
    {
        ServicePreview Preview(ServiceDefinition service) =>
            cluster.Send(new() { Action = ServiceAction.Put, Service = service, Preview = true }).Preview!;
        var (service, up) = (Site("shop", 80, 9001, 9002), cluster.CheckedServer(""));
        cluster.CheckedServer = address =>
            address.EndsWith(":9001") ? up with { State = HaproxyServerState.Down } : up;

        Assert.Equal(
            [HaproxyServerState.Down, HaproxyServerState.Up], Preview(service).Servers.Select(server => server.State));
        Assert.Empty(Preview(service).Warnings);
        Assert.Single(Preview(Site("shop")).Warnings);
        Assert.Empty(Preview(service with { Maintenance = true }).Servers);

        Directory.CreateDirectory(cluster.Folder.File("selinux/booleans"));
        File.WriteAllText(cluster.Folder.File("selinux/enforce"), "1");
        File.WriteAllText(cluster.Folder.File("selinux/booleans/haproxy_connect_any"), "0 0");
        Assert.Single(Preview(service).Warnings);
    }

    [Fact]
    public void ShortServerName_IsRejected_UnlessTheServiceHasItAlready()
    {
        var service = Site("shop") with { Servers = [new() { Address = "web1:8000" }] };
        Assert.Equal("/servers/0/address", Assert.Single(cluster.TryPut(service)!.Errors).Pointer);

        cluster.Adopt(cluster.Document with { Services = [service] });

        Assert.Null(cluster.TryPut(service with { Maintenance = true }));
    }

    [Fact]
    public void RestrictedUser_SeesMasksAndKeepsTheirValues()
    {
        var empty = cluster.Document;
        cluster.Put(Secretive);
        cluster.ValidationErrors.Add(new() { Node = "s1", Message = "hunter2" });
        var changed = Listed().Service with { Maintenance = true };
        var reply =
            cluster.Send(new() { Action = ServiceAction.Put, Service = changed, Preview = true, Restricted = true });

        Assert.Single(reply.Preview!.Errors);
        Assert.DoesNotContain("hunter2", JsonSerializer.Serialize(reply, HaJson.Default.ControlReply));
        Assert.DoesNotContain("hunter2", Assert.Single(ConfigurationDiff.Between(empty, cluster.Document)).New);
        Assert.Null(cluster.TryPut(changed, restricted: true));
        Assert.True(ServiceEquality.AreEqual(Secretive with { Maintenance = true }, cluster.Document.Services[0]));
    }

    [Fact]
    public void Lifecycle_ChecksNamesAndTagsAndLeavesNothingBehind()
    {
        var empty = cluster.Document;
        var add = new ServiceRequest { Action = ServiceAction.Add, Service = Site("shop") };
        var remove = new ServiceRequest { Action = ServiceAction.Remove, Id = "shop" };
        Assert.Equal("2.0", cluster.Send(add).Rollout?.Id);
        Assert.Equal("2.0", cluster.Send(add with { Action = ServiceAction.Put }).Rollout?.Id);
        Assert.Equal(Conflict, cluster.Send(add).Rejection?.Kind);
        var tag = Listed().Tag;
        cluster.Put(Site("shop", 81));

        Assert.Equal(Outdated, cluster.Send(remove with { ExpectedTag = tag }).Rejection?.Kind);
        Assert.Equal("4.0", cluster.Send(remove with { ExpectedTag = Listed().Tag }).Rollout?.Id);
        Assert.Equal(NotFound, cluster.Send(remove).Rejection?.Kind);
        Assert.Empty(cluster.Generate().Files);
        var text = ConfigurationText.Write(cluster.Document);
        Assert.Equal(-1, text.AsSpan().IndexOf("services"u8));
        Assert.Equal(ConfigurationText.Write(empty), ConfigurationText.WithVersion(text, empty.Version));
    }

    [Fact]
    public void OvertakenChange_IsPlannedAgain()
    {
        cluster.Rivals.Enqueue(Site("rival", 81));
        cluster.Put(Site("shop"));
        cluster.Rivals.Enqueue(Site("winner", 82));

        Assert.Equal(Invalid, cluster.TryPut(Site("loser", 82))?.Kind);
        Assert.Equal(["rival", "shop", "winner"], cluster.Document.Services.Select(static service => service.Id));
    }

    [Fact]
    public void NewVirtualIp_IsTiedToHaproxy()
    {
        cluster.Put(Site("shop") with { Listen = ["192.0.2.1:80"] });
        var next = cluster.Document;
        var vip = next.Resources[^1];
        Assert.Equal(("192.0.2.1", "1"), (vip.Parameters["address"], vip.Parameters["lease"]));
        Assert.Contains(next.Colocations, tie => tie.Resource == vip.Id && tie.With == "haproxies");
        Assert.Contains(next.Orders, order => order.Then == vip.Id && order.Kind == OrderKind.Optional);
        Assert.Contains(next.Locations, location => location.Resource == vip.Id && location.Node == "s1");
        Assert.Equal(vip.Id, Assert.Single(next.Checks).Effect?.Group);
    }

    [Fact]
    public void WildcardOfAGeneratedFrontend_IsNoOtherProcess()
    {
        cluster.AddFile(cluster.Layout.ThumbprintFile, "thumb");
        cluster.Listeners.Add(new(System.Net.IPAddress.Any, 80));
        Assert.Equal(Invalid, cluster.TryPut(Site("shop"))?.Kind);

        Directory.CreateDirectory(cluster.Layout.Directory);
        File.WriteAllText(cluster.Layout.ServicesFile, "frontend ha.eip\n    bind 0.0.0.0:80 transparent\n");
        cluster.Put(Site("shop"));
        cluster.Generate();

        Assert.Contains("acme-challenge", cluster.TextOf(cluster.Layout.ServicesFile), StringComparison.Ordinal);
    }

    [Fact]
    public void UserFileThatTakesAServicePort_FailsAtItsLine()
    {
        cluster.Put(Site("shop"));
        cluster.AddFile(cluster.MainFile, "frontend own\n bind :80\n", FileOrigin.User);

        var error = Assert.Single(cluster.Generate().Errors);
        Assert.Equal((cluster.MainFile, 2), (error.Path, error.Line));
    }

    [Fact]
    public void AcmeResponse_LeavesTheUsersPort80Alone()
    {
        cluster.AddFile(cluster.Layout.ThumbprintFile, "thumb");
        File.AppendAllText(cluster.MainFile, "frontend own\n bind *:80\n");

        Assert.Empty(cluster.Generate().Files);
    }

    [Fact]
    public void ChangeAmong5000Servers_HasAnExactPreviewAndSharesTheOtherServices()
    {
        int[] ports = [.. Enumerable.Range(9001, 10)];
        var all = Enumerable.Range(0, 500).Select(n => Site($"s{n}", 80, ports) with { Hosts = [$"h{n}"] }).ToList();
        cluster.Adopt(cluster.Document with { Services = [.. all] });
        var changed = all[400] with { Hosts = ["new"], Balance = BalanceMethod.First };

        var preview = cluster.Send(new() { Action = ServiceAction.Put, Service = changed, Preview = true }).Preview!;
        Assert.Same(all[400], cluster.Document.Services[400]);
        cluster.Put(changed);

        var text = cluster.Generate().Files.Single(file => file.Path == preview.Path).Content;
        var lines = System.Text.Encoding.UTF8.GetString(text).Split('\n');
        var added = preview.Lines.Where(static line => line.Before is null).ToList();
        Assert.Equal(2, added.Count);
        Assert.All(added, line => Assert.Equal(line.Text, lines[line.After!.Value - 1]));
        Assert.Same(all[0], cluster.Document.Services[0]);
    }

    // Of two fields with one name, the later one counts.
    private static ServiceDefinition With(ServiceDefinition service, string fields) => JsonSerializer.Deserialize(
        $"{JsonSerializer.Serialize(service, HaJson.Default.ServiceDefinition)[..^1]},{fields.Replace('\'', '"')}}}",
        HaJson.Default.ServiceDefinition)!;

    private ServiceStatus Listed() =>
        cluster.Send(new() { Action = ServiceAction.List, Restricted = true }).Services!.Value[0];

    private void AssertRejected(ChangeRejectionKind kind, string field, ServiceDefinition service, bool restricted)
    {
        var before = cluster.Document;
        var rejection = cluster.TryPut(service, restricted);

        Assert.Equal(kind, rejection?.Kind);
        Assert.Equal(field, Assert.Single(rejection!.Errors).Pointer);
        Assert.Same(before, cluster.Document);
    }
}
