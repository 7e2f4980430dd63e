using System.Collections.Immutable;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Resources.Agents;
using Ha.Agent.Safety.Fencing;
using Ha.Agent.Tests.Resources;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Fencing;

/// <summary>Metadata and tests of fence devices, with Debian's agents and with scripts that record their input.
/// </summary>
public sealed class AgentRequestsTests : IDisposable
{
    private readonly FencePlace place = new();
    private readonly ScriptFolder folder = new();
    private readonly AgentRequests requests;
    private ConfigurationDocument? active;

    public AgentRequestsTests() => requests = new(new AgentInventory(folder.Environment, folder.Groups), place.Agents,
        new DeviceTester("s2", place.Agents, place.Programs), () => active);

    public void Dispose()
    {
        place.Dispose();
        folder.Dispose();
    }

    [Fact]
    public async Task DebiansAgents_AreListedAndDescribed()
    {
        var resourceAgents = (await LoadAsync(ControlMethod.ResourceAgents)).Agents!.Value;
        var fenceAgents = (await LoadAsync(ControlMethod.FenceAgents)).Agents!.Value;
        var filesystem = (await LoadAsync(ControlMethod.ResourceAgents, "ocf:heartbeat:Filesystem")).Agent!;
        var ipmi = (await LoadAsync(ControlMethod.FenceAgents, "fence_ipmilan")).Agent!;

        Assert.Contains(new(filesystem.Id), resourceAgents);
        Assert.Contains(new(ipmi.Id), fenceAgents);
        Assert.Equal(["device", "directory", "fstype"],
            filesystem.Parameters.Where(parameter => parameter.IsRequired).Select(parameter => parameter.Name));
        Assert.Contains(new("monitor", 40_000, 20_000), filesystem.Operations);
        Assert.Contains("operator", ipmi.Parameters.Single(parameter => parameter.Name == "privlvl").Choices);
        Assert.DoesNotContain(ipmi.Parameters, parameter => parameter.Name is "action" or "plug" or "port");
    }

    [Theory]
    [InlineData(ControlMethod.ResourceAgents, "ocf:heartbeat:Missing")]
    [InlineData(ControlMethod.ResourceAgents, "Filesystem")]
    [InlineData(ControlMethod.FenceAgents, "fence_ack_manual")]
    [InlineData(ControlMethod.FenceAgents, "../fence.d/fence_own")]
    public async Task NameThatIsNotListed_IsNotRun(ControlMethod method, string name)
    {
        place.AddRecording("fence_own", FencePlace.MetaData("off|status"));

        Assert.Equal(ChangeRejectionKind.NotFound, (await LoadAsync(method, name)).Rejection?.Kind);
    }

    [Theory]
    [InlineData("on")]
    [InlineData("off")]
    public async Task DummyDevice_ReportsItsPower_AndKeepsIt(string power)
    {
        await File.WriteAllTextAsync(place.File("power"), power);

        var reply = await TestAsync("fence_dummy", ("status_file", place.File("power")));

        Assert.True(Assert.Single(reply.Power!.Value) is { By: "s2", Target: "s1", Answers: true });
        Assert.Equal((power, power), (reply.Power.Value[0].Detail, place.Read("power")));
    }

    [Theory]
    [InlineData("off|on|reboot|status|monitor", "status")]
    [InlineData("off|monitor", "monitor")]
    [InlineData("reboot", "")]
    public async Task Test_SendsOnlyAHarmlessAction(string declared, string sent)
    {
        place.AddRecording("fence_own", FencePlace.MetaData(declared).Replace("\"method\"", "\"log\""));

        await TestAsync("fence_own", ("log", place.File("log")));

        Assert.Equal(sent, place.Actions());
    }

    [Theory]
    [InlineData("action", "off", "/parameters/action")]
    [InlineData("Option", "off", "/parameters/Option")]
    [InlineData("ip", "1\naction=off", "/parameters/ip")]
    [InlineData("action=off\nip", "1", "/parameters")]
    [InlineData("password", "***", "/parameters/password")]
    [InlineData("ip", null, "/parameters/ip")]
    public async Task InvalidParameter_IsRejectedBeforeTheAgentRuns(string name, string? value, string pointer)
    {
        place.Add("fence_own", $"echo ran > {place.File("log")}");

        var reply = await TestAsync("fence_own", (name, value!));

        Assert.Equal(pointer, Assert.Single(reply.Rejection!.Errors).Pointer);
        Assert.Empty(place.Actions());
    }

    [Fact]
    public async Task UnknownAgentParameterOrPlug_IsRejectedAtItsField()
    {
        var unknown = await TestAsync("fence_dummy", ("status_fil", "x"));
        var incomplete = await requests.RespondAsync(
            new() { Id = 1, Method = ControlMethod.TestFenceDevice, Device = new(null!, null!) });

        Assert.Equal("/parameters/status_fil", Assert.Single(unknown.Rejection!.Errors).Pointer);
        Assert.Equal(["/agent", "/plugs"], incomplete.Rejection!.Errors.Select(error => error.Pointer));
    }

    [Fact]
    public async Task Mask_IsReplacedByTheStoredSecret_WhichTheOutputHides()
    {
        place.Add("fence_own", $"""echo "$password $#" > {place.File("log")}; echo "login $password failed"; exit 1""");
        var stored = FencePlace.Device("fence_own", ("password", "hunter2"));
        var device = new ConfiguredDevice
        {
            Id = stored.Id, Agent = stored.Agent, Plugs = stored.Plugs, Parameters = stored.Parameters,
        };
        active = new() { Fencing = new() { Devices = [device] } };

        var result = Assert.Single((await TestAsync("fence_own", ("password", "***"))).Power!.Value);

        Assert.Equal(("hunter2 0", false, "login *** failed"), (place.Actions(), result.Answers, result.Detail));
    }

    [Fact]
    public async Task RequestsBeyondTheLimit_AreRejected_UntilOthersEnd()
    {
        place.Add("fence_own", $"until [ -e {place.File("go")} ]; do sleep 0.05; done");
        var running = Enumerable.Range(0, AgentRequests.MaxConcurrent).Select(_ => TestAsync("fence_own")).ToList();

        Assert.Equal(ChangeRejectionKind.Unavailable, (await TestAsync("fence_own")).Rejection?.Kind);
        await File.WriteAllTextAsync(place.File("go"), "");
        await Task.WhenAll(running);
        Assert.Null((await TestAsync("fence_own")).Rejection);
    }

    private Task<ControlReply> LoadAsync(ControlMethod method, string? agent = null) =>
        requests.RespondAsync(new() { Id = 1, Method = method, Agent = agent });

    private Task<ControlReply> TestAsync(string agent, params (string Name, string Value)[] parameters) =>
        requests.RespondAsync(new()
        {
            Id = 1, Method = ControlMethod.TestFenceDevice,
            Device = new(agent, ImmutableDictionary<string, string>.Empty.Add("s1", "7"),
                parameters.ToDictionary(parameter => parameter.Name, parameter => parameter.Value), "bmc"),
        });
}
