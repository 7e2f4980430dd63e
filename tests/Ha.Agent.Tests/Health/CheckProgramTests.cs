using System.Text;
using Ha.Agent.Resources.Agents;
using Ha.Agent.Safety.Fencing;
using Ha.Agent.Tests.Resources;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Health;

/// <summary>A configuration is checked for programs of health checks that this node would not run.</summary>
public sealed class CheckProgramTests : IDisposable
{
    private readonly ScriptFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void ProgramIsMissingOrNotExecutableOrWritableByAll_IsAWarning_WhereTheCheckIsNewAndRunsOnThisNode()
    {
        var facts = new ClusterFacts(["s1", "s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2));
        ConfigurationDocument? present = null;
        var check = new DocumentCheck(facts,
            new ResourceCheck(folder.Environment, new AgentInventory(folder.Environment, folder.Groups)),
            new FenceDeviceCheck(new FenceAgents([], new DeviceProcess(folder.Groups))), () => present) { Node = "s1" };
        var document = ConfigurationReader.Read(Encoding.UTF8.GetBytes($$"""
            { "version": { "epoch": 1, "update": 0 }, "checks": [
              { "id": "good", "type": "exec", "parameters": { "path": "{{Script("good", "755")}}" } },
              { "id": "one-line", "type": "exec", "parameters": { "path": "/usr/bin/killall -0 haproxy" } },
              { "id": "plain", "type": "exec", "parameters": { "path": "{{Script("plain", "644")}}" } },
              { "id": "open", "type": "exec", "parameters": { "path": "{{Script("open", "777")}}" } },
              { "id": "directory", "type": "exec", "parameters": { "path": "{{folder.Directory}}" } },
              { "id": "elsewhere", "type": "exec", "parameters": { "path": "/absent" }, "nodes": [ "s2" ] },
              { "id": "file", "type": "file", "parameters": { "path": "/absent" } } ] }
            """), facts).Document!;

        Assert.Equal(
            Enumerable.Range(1, 4).Select(static i => (FindingSeverity.Warning, $"/checks/{i}/parameters/path")),
            check.Find(document).Select(static finding => (finding.Severity, finding.Pointer)));

        present = document;
        Assert.Empty(check.Find(document));
    }

    [Fact]
    public async Task ConfigurationFromAnotherNode_MayPrecedeItsCertificates()
    {
        var check = new DocumentCheck(new(["s1", "s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2)),
            new ResourceCheck(folder.Environment, new AgentInventory(folder.Environment, folder.Groups)),
            new FenceDeviceCheck(new FenceAgents([], new DeviceProcess(folder.Groups))), static () => null)
        {
            Services = static (_, _, _) => [new(FindingSeverity.Error, "/services/0/certificates/0", "absent", "add")],
        };

        Assert.DoesNotContain(await check.FindMissingAsync(new(), before: null),
            static finding => finding.Severity == FindingSeverity.Error);
        Assert.Contains(check.Find(new()), static finding => finding.Severity == FindingSeverity.Error);
    }

    private string Script(string name, string mode)
    {
        File.WriteAllText(folder.File(name), "#!/bin/sh\n");
        File.SetUnixFileMode(folder.File(name), (UnixFileMode)Convert.ToInt32(mode, 8));
        return folder.File(name);
    }
}
