using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Loop;
using Ha.Agent.Safety.Arbiter;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Arbiter;

/// <summary>Nodes that ask a running witness through the real client.</summary>
public sealed class WitnessTests : IDisposable
{
    private static readonly string Program = Path.Combine(AppContext.BaseDirectory, "ha-witness");

    private readonly TemporaryFolder folder = new();
    private Process witness;
    private string port = "0";

    public WitnessTests() => witness = Start();

    public void Dispose()
    {
        Stop();
        folder.Dispose();
    }

    // The kernel would respond to 127.0.0.2 from 127.0.0.1, as on any host with several addresses.
    [Theory]
    [InlineData("127.0.0.2")]
    [InlineData("localhost")]
    public void OneNodeIsGranted_AndTheOtherOnlyAfterTheLease(string host)
    {
        var safety = Join(host);
        using var s1 = new ArbiterSeat("s1", safety);
        using var s2 = new ArbiterSeat("s2", safety);
        s1.TakeUntilGranted();
        var renewed = s1.AskedAt;

        Assert.Equal("s1", s2.AskUntil(false, static reply => reply.Problem is null).Holder);
        s2.TakeUntilGranted();

        Assert.True(LoopClocks.Monotonic - renewed >= safety.ArbiterLease, "granted while s1 may still act");
    }

    [Fact]
    public async Task WitnessIsTooSlowForATakeover_TheStandbyReportsAProblem()
    {
        var safety = Join("127.0.0.1");
        using UdpClient near = new(new IPEndPoint(IPAddress.Loopback, 0)), far = new("127.0.0.1", int.Parse(port));
        using var standby = new ArbiterSeat("s2", safety with
        {
            ArbiterEndpoints = [$"{near.Client.LocalEndPoint}"],
        });
        var asking = Task.Run(() => standby.Ask(false, seconds: 4));

        var request = await near.ReceiveAsync().WaitAsync(TimeSpan.FromSeconds(30));
        await far.SendAsync(request.Buffer);
        var response = await far.ReceiveAsync().WaitAsync(TimeSpan.FromSeconds(30));
        // In time for this request, but not for two in a row.
        await Task.Delay(TimeSpan.FromSeconds(2.5));
        await near.SendAsync(response.Buffer, request.RemoteEndPoint);

        Assert.NotNull((await asking).Problem);
    }

    [Fact]
    public void RestartLosesTheRecord_NoNodeIsGrantedForAWholeLease_ThenInANewEpoch()
    {
        var safety = Join("127.0.0.1");
        using var s1 = new ArbiterSeat("s1", safety);
        using var s2 = new ArbiterSeat("s2", safety);
        s2.AskUntil(false, static reply => reply.Problem is null);
        var before = s1.TakeUntilGranted();
        var renewed = s1.AskedAt;
        Stop();
        Assert.NotNull(s1.Ask(true, 0.3).Problem);
        witness = Start();

        var after = s2.TakeUntilGranted();

        Assert.True(LoopClocks.Monotonic - renewed >= safety.ArbiterLease, "granted while s1 may still act");
        Assert.True(after.Epoch > before.Epoch);
    }

    [Fact]
    public void ClustersWithOneName_AreListedAndRemovedByTheirIds_AndAChangeToARemovedOneIsRejected()
    {
        var (first, _) = (Join("127.0.0.1"), Join("127.0.0.1"));
        var listed = JsonNode.Parse(Run("list", "--json").Output)!["clusters"]!.AsArray();
        Assert.Equal(["active", "active"], listed.Select(static cluster => (string?)cluster!["state"]));

        Assert.Equal(ExitCode.Refused, Run("remove", "s1+s2").Code);
        Assert.Equal(ExitCode.Done, Run("remove", (string)listed[0]!["id"]!).Code);
        Assert.Equal(ExitCode.Done, Run("remove", "s1+s2").Code);

        var check = new ArbiterCheck(new("s1", "", ["s1", "s2"]), ArbiterSeat.Client) { Limit = first.ArbiterLease };
        Wait.Until(() => !check.Check(first, null).IsEmpty, "the end of the access");
        var refusal = Assert.Single(check.Check(first, new()));
        Assert.Equal((FindingSeverity.Error, WitnessSetup.Field), (refusal.Severity, refusal.Pointer));
    }

    [Fact]
    public void CodeWithATypo_IsAUsageError_AndNothingIsStored()
    {
        Assert.Equal(ExitCode.Usage, Run("join", "--name", "s1+s2", "--code", "AAAAA-BBBBB").Code);
        Assert.False(Directory.Exists(folder.File("witness")));
    }

    [Fact]
    public void PortInUse_EndsASecondWitnessWithAFailure() =>
        Assert.Equal(ExitCode.Failed, AgentProgram.Execute(Program, ["--port", port]).Code);

    [Fact]
    public void PortOutOfRange_IsAUsageError() =>
        Assert.Equal(ExitCode.Usage, AgentProgram.Execute(Program, ["--port", "65536"]).Code);

    private SafetySettings Join(string host)
    {
        var key = RandomNumberGenerator.GetBytes(WitnessSetup.KeyLength);
        Assert.Equal(ExitCode.Done, Run(WitnessSetup.JoinCommand(["s2", "s1"], key).Split(' ')[2..]).Code);
        var safety = DocumentCompiler.Compile(new ConfigurationDocument
        {
            Fencing = new() { Witness = new() { Address = $"{host}:{port}", SharedKey = Convert.ToHexString(key) } },
        }, ["s1", "s2"]).Safety;
        var check = new ArbiterCheck(new("s1", "", ["s1", "s2"]), ArbiterSeat.Client)
        {
            Limit = TimeSpan.FromSeconds(60),
        };
        Assert.Empty(check.Check(safety, new()));
        return safety;
    }

    private (int Code, string Output, string Error) Run(params string[] arguments) => AgentProgram.Execute(
        AgentProgram.Path,
        ["witness", .. arguments, "--witness-dir", folder.File("witness"), "--config-dir", folder.File("none")]);

    private Process Start()
    {
        var started = AgentProgram.Start(Program, ["--port", port, "--witness-dir", folder.File("witness")]);
        port = string.Concat(started.StandardError.ReadLine()!.Where(char.IsAsciiDigit));
        return started;
    }

    private void Stop()
    {
        witness.Kill();
        witness.WaitForExit();
        witness.Dispose();
    }
}
