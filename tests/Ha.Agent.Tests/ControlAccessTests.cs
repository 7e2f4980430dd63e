using System.Diagnostics;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>Who may use the control socket, how many at a time, and under which name.</summary>
public sealed class ControlAccessTests
{
    [Fact]
    public async Task ActorOfACommand_IsTheUserThatTheKernelNames_WithTheClientsWordBehind()
    {
        await using var agent = new ControlFixture();
        using var client = agent.Connect();
        client.Request(new ControlRequest
        {
            Id = 0,
            Method = ControlMethod.Command,
            Command = new OperatorCommand { Id = "1", Kind = CommandKind.Online, Actor = "ad\u0007min\n" },
        });

        Assert.Equal($"{Environment.UserName} (admin)", agent.Commands.Single().Actor);
    }

    [Fact]
    public async Task ForeignUser_IsRefusedWithAReason_AlthoughTheFileModeWouldLetItIn()
    {
        await using var agent = new ControlFixture();
        File.SetUnixFileMode(agent.RuntimeDirectory, (UnixFileMode)0b111_101_101);
        File.SetUnixFileMode(agent.SocketPath, (UnixFileMode)0b110_110_110);

        var (code, output) = Run("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups",
            "socat", "-t", "60", "-", $"UNIX-CONNECT:{agent.SocketPath}");

        Assert.Equal(0, code);
        Assert.Contains("user nobody may not use the control socket", output, StringComparison.Ordinal);
        Assert.True(agent.HasLogged("denied access to user nobody"));
    }

    [Fact]
    public async Task MemberOfTheGroup_IsLetIn_AlsoBySupplementaryGroup()
    {
        await using var agent = new ControlFixture(eventCount: 1);
        const uint group = 54_321;
        var access = new ControlAccess(ownUid: 0, group);
        File.Delete(agent.SocketPath);
        await using var server = ControlServer.Start(agent.RuntimeDirectory, access, agent.Sources);
        File.SetUnixFileMode(agent.RuntimeDirectory, (UnixFileMode)0b111_101_101);
        Assert.Equal((UnixFileMode)0b110_110_000, File.GetUnixFileMode(agent.SocketPath));

        string[][] memberships = [[$"--regid={group}", "--clear-groups"], ["--regid=65534", $"--groups={group}"]];
        foreach (var groups in memberships)
        {
            var (_, output) = Run("setpriv", ["--reuid=65534", .. groups, "sh", "-c",
                $"printf '{{\"id\":1,\"method\":\"events\"}}\\n' | socat -t 60 - UNIX-CONNECT:{agent.SocketPath}"]);
            Assert.Contains("sentence 1", output, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task MoreClientsThanAllowed_AreNotified()
    {
        await using var agent = new ControlFixture();
        var clients = new List<RawClient>();
        for (var i = 0; i < ControlConnectionLimiter.MaxConnections; i++)
        {
            var client = new RawClient(agent.SocketPath);
            clients.Add(client);
            // Whoever is answered has his place.
            client.Send("{\"id\":1,\"method\":\"events\"}\n");
            Assert.Equal(1, client.Reply().Id);
        }

        using (var oneTooMany = new RawClient(agent.SocketPath))
            Assert.Contains("64 connections", oneTooMany.Reply().Error, StringComparison.Ordinal);
        foreach (var client in clients) client.Dispose();
    }

    [Fact]
    public async Task ClientThatAsksNothing_GivesItsPlaceBack()
    {
        await using var agent = new ControlFixture(firstRequestLimit: TimeSpan.FromMilliseconds(50));
        using var silent = new RawClient(agent.SocketPath);

        Assert.Null(silent.Line());
        Assert.True(agent.HasLogged("0.05 s without a request"));
    }

    [Fact]
    public void PlacesOfTheSocket_AreNeverAllTakenByOthersThanRoot()
    {
        var places = new ControlConnectionLimiter();
        const uint one = 50_001, other = 50_002, third = 50_003;

        for (var i = 0; i < ControlConnectionLimiter.MaxOfOneUser; i++) Assert.Null(places.Take(one));
        Assert.Contains("32 connections per user", places.Take(one), StringComparison.Ordinal);
        for (var i = 0; i < 16; i++) Assert.Null(places.Take(other));
        Assert.Contains("for root", places.Take(third), StringComparison.Ordinal);
        for (var i = 0; i < ControlConnectionLimiter.KeptForRoot; i++) Assert.Null(places.Take(0));
        Assert.Contains("64 connections", places.Take(0), StringComparison.Ordinal);

        places.Leave(one);
        Assert.Null(places.Take(third));
    }

    private static (int Code, string Output) Run(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true, RedirectStandardError = true, RedirectStandardInput = true,
            UseShellExecute = false,
        })!;
        process.StandardInput.Close();
        var output = process.StandardOutput.ReadToEnd() + process.StandardError.ReadToEnd();
        Assert.True(process.WaitForExit(60_000), $"{program} hangs");
        return (process.ExitCode, output);
    }
}
