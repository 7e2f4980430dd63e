using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Resources;

public sealed class ChildProcessTests
{
    [Theory]
    [InlineData("", 60)]
    [InlineData(">/dev/null", 60)]
    [InlineData("2>/dev/null", 60)]
    [InlineData("", 0)]
    public void ProgramHasExitedAndLeftADaemon_AllOfItsOutputIsRead_AlsoAfterTheLimit(string redirection, int seconds)
    {
        Assert.Equal(0, ChildProcess.Start("/bin/sh",
            ["-c", $"/bin/sleep 300 {redirection} & echo result; echo complaint >&2"], [], out var child, apart: true));
        using var program = child!;
        Wait.Until(() => ProcessStatus.Read(program.Id) is null, "the exit");

        var exit = program.Wait(TimeSpan.FromSeconds(seconds));

        _ = Libc.Kill(-program.Id, Libc.SignalKill);
        Assert.Equal((ChildEnd.Exited, "result", "result\ncomplaint"), (exit.End, exit.Response, exit.Output));
    }
}
