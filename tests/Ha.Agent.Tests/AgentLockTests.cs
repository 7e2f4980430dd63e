using Ha.Agent.Node.Loop;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests;

/// <summary>Never two agents with one directory, whatever the directory has come to.</summary>
public sealed class AgentLockTests : IDisposable
{
    private readonly TestHost host = new();
    private readonly TemporaryFolder folder = new();

    public void Dispose()
    {
        host.Dispose();
        folder.Dispose();
    }

    [Fact]
    public void SecondAgent_IsRefused_AndTheFirstIsNamed()
    {
        using var first = Take(out _);

        Assert.Null(Take(out var holder));
        Assert.Contains($"process {Environment.ProcessId}", holder, StringComparison.Ordinal);
    }

    [Fact]
    public void FirstHasEnded_TheNextGetsIt()
    {
        Take(out _)!.Dispose();

        using var next = Take(out var holder);
        Assert.NotNull(next);
        Assert.Null(holder);
        Assert.Null(next.Warning);
    }

    [Fact]
    public void SomethingIsMountedOverTheDirectory_TheSecondAgentIsRefusedAllTheSame()
    {
        using var first = Take(out _);
        host.MountTinyDisk(folder.Path, 64 * 1024);

        Assert.Null(Take(out _));
    }

    [Fact]
    public void DirectoryCannotBeUsed_TheLockIsTaken_Once_AndSaysWhatIsWrong()
    {
        var absent = folder.File("absent");
        using var first = host.Run(() => AgentLock.Take(absent, sign: true, out _));

        Assert.NotNull(first);
        Assert.Contains(absent, first.Warning, StringComparison.Ordinal);
        Assert.Null(host.Run(() => AgentLock.Take(absent, sign: true, out _)));
    }

    private AgentLock? Take(out string? holder)
    {
        string? found = null;
        var taken = host.Run(() => AgentLock.Take(folder.Path, sign: true, out found));
        holder = found;
        return taken;
    }
}
