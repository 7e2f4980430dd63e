using Ha.Agent.Linux.Netlink;
using Ha.Agent.LoadBalancing.Haproxy;

namespace Ha.Agent.Blocking;

/// <summary>Brings the kernel, HAProxy and the disk to the state of the table. Belongs to one thread.</summary>
internal sealed class BlockEnforcement(BlockTable table, BlockFile file, HaproxyInstances haproxies) : IDisposable
{
    private readonly BlockedSet blocked = new();
    private readonly KernelBlocks kernel = new();
    private readonly WorkerBlocks workers = new();
    private bool hasRun;

    /// <summary>A step that fails does not hold up the others, and the next call repeats it.</summary>
    /// <returns>The first error; null on success.</returns>
    public string? Apply(BlockScope scope, long now)
    {
        var changes = table.TakeChanges();
        var haveEnded = table.Expire(now);
        var delta = blocked.Follow(
            table, (hasRun ? changes : table.All).Select(static entry => entry.Network), haveEnded, now);
        hasRun = true;
        string?[] errors =
        [
            Try(() => kernel.Apply(blocked, delta, scope)),
            Try(() => workers.Apply(haproxies.All, blocked, delta, scope)),
            Try(() => file.Save(table, changes)),
        ];
        return Array.Find(errors, static error => error is not null);
    }

    public void Dispose()
    {
        kernel.Dispose();
        workers.Dispose();
    }

    private static string? Try(Action step)
    {
        try
        {
            step();
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or NetlinkException)
        {
            return error.Message;
        }
    }
}
