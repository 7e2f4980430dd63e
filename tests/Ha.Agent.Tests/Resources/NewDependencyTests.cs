using System.Text;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;

namespace Ha.Agent.Tests.Resources;

public sealed class NewDependencyTests
{
    private const string Proxy = "{ 'id': 'proxy', 'type': 'builtin:haproxy'";
    private const string Unit = Proxy + " }, { 'id': 'app', 'type': 'systemd:ngnix' } ]";

    [Theory]
    [InlineData(Proxy + ", 'parameters': { 'check_url': 'http://127.0.0.1:86/' } } ]", 1)]
    [InlineData(Proxy + ", 'parameters': { 'stop_grace': '1' } } ]", 0)]
    [InlineData(Unit + ", 'orders': [ { 'id': 'o', 'first': 'app', 'then': 'proxy' } ]", 1)]
    [InlineData(Unit + ", 'colocations': [ { 'id': 'c', 'resource': 'proxy', 'with': 'app' } ]", 1)]
    [InlineData(Unit + ", 'groups': [ { 'id': 'g', 'members': [ 'app', 'proxy' ] } ]", 1)]
    [InlineData(Unit + ", 'groups': [ { 'id': 'g', 'members': [ 'proxy', 'app' ] } ]", 0)]
    [InlineData(Unit, 0)]
    public void Typo_IsRejected_IfItWouldStopWhatRuns(string changed, int errors)
    {
        static ConfigurationDocument Read(string rest) =>
            ConfigurationText.Read(Encoding.UTF8.GetBytes($"{{ 'resources': [ {rest} }}".Replace('\'', '"')));
        using var host = new TestHost();
        var (present, next) = (DocumentCompiler.Compile(Read(Proxy + " } ]"), ["s1"]), Read(changed));

        Assert.Equal(errors, host.Run(() => new NewDependencies(present, static id => id == "proxy", static _ => false)
            .Check(next, DocumentCompiler.Compile(next, ["s1"]), changesFrontends: false).Count()));
    }
}
