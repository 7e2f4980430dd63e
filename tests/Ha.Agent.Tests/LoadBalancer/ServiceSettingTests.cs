using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Which settings of routing and access are rejected, and what is stored of passwords.</summary>
public sealed class ServiceSettingTests : IDisposable
{
    private const string Tls = "'listen':['127.0.0.100:443'],'certificates':['c']";
    private const string Passthrough = "'listen':['127.0.0.100:443'],'mode':'passthrough'";
    private const string Authority = "'clientAuthorities':'-----BEGIN CERTIFICATE-----";

    private readonly ServiceCluster cluster = new();

    public ServiceSettingTests() => cluster.AddCertificate("c");

    public void Dispose() => cluster.Dispose();

    [Theory]
    [InlineData("'redirectTo':'https://b.test'", "/servers")]
    [InlineData("'servers':[],'redirectTo':'b.test'", "/redirectTo")]
    [InlineData("'servers':[],'redirectTo':'https://u:p@b.test/'", "/redirectTo")]
    [InlineData("'servers':[],'redirectTo':'https://b.test/?x','redirectExact':false", "/redirectTo")]
    [InlineData("'servers':[],'hosts':['B.test'],'redirectTo':'http://b.test/new'", "/redirectTo")]
    [InlineData("'servers':[],'redirectTo':'https://b.test','redirectStatus':304", "/redirectStatus")]
    [InlineData("'redirectStatus':301", "/redirectStatus")]
    [InlineData($"{Tls},'servers':[],'hosts':['b.test'],'redirectToHttps':true,'redirectTo':'http://b.test/new'",
        "/redirectTo")]
    [InlineData("'stripPath':true", "/stripPath")]
    [InlineData("'addPath':'/a?b'", "/addPath")]
    [InlineData("'mode':'tcp','serverProtocol':'http2'", "/serverProtocol")]
    [InlineData("'hsts':'host'", "/hsts")]
    [InlineData($"{Authority}'", "/clientAuthorities")]
    [InlineData($"{Tls},'clientAuthorities':'text'", "/clientAuthorities")]
    [InlineData($"{Tls},{Authority} BEGIN PRIVATE KEY canary'", "/clientAuthorities")]
    [InlineData("'trustedProxies':{}", "/trustedProxies/networks")]
    [InlineData("'trustedProxies':{'networks':['10.0.0.0/33']}", "/trustedProxies/networks/0")]
    [InlineData("'trustedProxies':{'networks':['10.0.0.1'],'header':'host'}", "/trustedProxies/header")]
    [InlineData("'mode':'tcp','trustedProxies':{'networks':['10.0.0.1']}", "/trustedProxies")]
    [InlineData("'mode':'tcp','acceptProxy':true,'trustedProxies':{'networks':['10.0.0.1'],'header':'X-Real-IP'}",
        "/trustedProxies/header")]
    [InlineData("'basicAuth':{}", "/basicAuth/users")]
    [InlineData("'basicAuth':{'users':[{'name':'a'}]}", "/basicAuth/users/0/password")]
    [InlineData("'basicAuth':{'users':[{'name':'a','password':'canary\\n'}]}", "/basicAuth/users/0/password")]
    [InlineData("'basicAuth':{'users':[{'name':'a','passwordHash':'$apr1$canary$x'}]}",
        "/basicAuth/users/0/passwordHash")]
    [InlineData("'listen':['127.0.0.100:9000-9010']", "/listen/0")]
    [InlineData("'mode':'tcp','listen':['127.0.0.100:9010-9000']", "/listen/0")]
    [InlineData("'mode':'tcp','listen':['127.0.0.100:9000-10000']", "/listen/0")]
    [InlineData("'mode':'tcp','listen':['127.0.0.100:5000-5010']", "/servers/0/address")]
    [InlineData("'mode':'tcp','listen':['127.0.0.100:9000-9010'],'acceptProxy':true", "/acceptProxy")]
    [InlineData("'pathRules':[{'path':'/a'}]", "/pathRules/0/path")]
    [InlineData("'paths':['/b'],'pathRules':[{'path':'/a','public':true}]", "/pathRules/0/path")]
    [InlineData("'pathRules':[{'path':'/a','public':true},{'path':'/A/b','public':true}]", "/pathRules/1/path")]
    [InlineData("'pathRules':[{'path':'/a','redirectTo':'/a/'}]", "/pathRules/0/redirectTo")]
    [InlineData("'pathRules':[null]", "/pathRules")]
    [InlineData("'accessList':'unknown'", "/accessList")]
    [InlineData("'allow':['10.0.0.1'],'satisfy':'any'", "/satisfy")]
    [InlineData("'forwardAuth':{'url':'http://10.0.0.1:9000'}", "/forwardAuth/provider")]
    [InlineData("'forwardAuth':{'url':'http://127.0.0.100/verify'}", "/forwardAuth/url")]
    [InlineData("'forwardAuth':{'url':'http://10.0.0.1/api/authz/ext-authz/'}", "/forwardAuth/url")]
    [InlineData("'forwardAuth':{'url':'http://10.0.0.1/api/authz/auth-request'}", "/forwardAuth/url")]
    [InlineData("'forwardAuth':{'url':'http://10.0.0.1/outpost.goauthentik.io/auth/nginx'}", "/forwardAuth/url")]
    [InlineData("'errorPages':[{'status':418,'html':'x'}]", "/errorPages/0/status")]
    public void InvalidSetting_IsRejectedAtItsField_WithoutQuotingASecret(string fields, string pointer)
    {
        var error = Assert.Single(cluster.TryPut(With("a", fields))!.Errors);

        Assert.Equal(pointer, error.Pointer);
        Assert.DoesNotContain("canary", error.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData($"{Tls},'hosts':['a.test']", $"{Passthrough},'hosts':['*.test']", true)]
    [InlineData($"{Tls},'hosts':['a.test'],'paths':['/a']", $"{Passthrough},'hosts':['A.test']", false)]
    [InlineData($"{Tls},'paths':['/a']", Passthrough, false)]
    [InlineData("'listen':['127.0.0.100:443'],'hosts':['a.test']", Passthrough, false)]
    [InlineData($"{Tls},'hosts':['a.test'],'acceptProxy':true,'trustedProxies':{{'networks':['::1']}}", Passthrough,
        false)]
    [InlineData("'mode':'tcp','listen':['127.0.0.100:9000-9010']", "'listen':['127.0.0.100:9010']", false)]
    [InlineData("'mode':'tcp','listen':['127.0.0.100:9000-9010']", "'listen':['127.0.0.100:9011']", true)]
    [InlineData($"{Tls},'hosts':['a.test'],{Authority}1'", $"{Tls},'hosts':['b.test'],{Authority}2'", true)]
    [InlineData($"{Tls},'hosts':['a.test'],{Authority}1'", $"{Tls},'hosts':['*.test'],{Authority}2'", false)]
    [InlineData($"{Tls},'hosts':['a.test'],{Authority}1'", $"{Tls},{Authority}2'", false)]
    [InlineData($"{Tls},'hosts':['a.test'],{Authority}1'", $"{Tls},{Authority}1'", true)]
    public void TwoServices_ShareAnAddressOrConflict_InEitherOrder(string one, string other, bool areAccepted)
    {
        foreach (var (first, second) in ((string, string)[])[(one, other), (other, one)])
        {
            cluster.Adopt(cluster.Document with { Services = [] });
            cluster.Put(With("a", first));

            Assert.Equal(areAccepted ? null : "/listen/0", cluster.TryPut(With("b", second))?.Errors.Single().Pointer);
        }
    }

    [Fact]
    public void RepeatedPassword_KeepsItsHash_UnlessThatWouldConfirmAGuess()
    {
        var service = With("a", "'basicAuth':{'users':[{'name':'anna','password':'secret'}]}");
        string Stored() => cluster.Document.Services[0].BasicAuth!.Users[0].PasswordHash!;
        cluster.Put(service);
        var first = Stored();

        cluster.Put(service, ServiceMasks.Hide(cluster.Document.Services[0]));
        Assert.Equal(first, Stored());

        cluster.Put(service with { Servers = [new() { Address = "192.0.2.9:80" }] });
        Assert.Null(cluster.TryPut(service with { Servers = [new() { Address = "192.0.2.9:80" }] }, restricted: true));
        Assert.NotEqual(first, Stored());
    }

    [Fact]
    public void PasswordInTheConfiguration_IsRejected() => Assert.Equal("/basicAuth/users/0/password", Assert.Single(
        ConfigurationReader.CheckService(With("a", "'basicAuth':{'users':[{'name':'a','password':'x'}]}"))).Pointer);

    private static ServiceDefinition With(string id, string fields)
    {
        var json = JsonSerializer.SerializeToNode(Site(id), HaJson.Default.ServiceDefinition)!.AsObject();
        foreach (var (name, value) in JsonNode.Parse($"{{{fields.Replace('\'', '"')}}}")!.AsObject())
            json[name] = value!.DeepClone();
        return json.Deserialize(HaJson.Default.ServiceDefinition)!;
    }
}
