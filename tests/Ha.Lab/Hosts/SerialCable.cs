using System.Diagnostics;

namespace Ha.Lab.Hosts;

/// <summary>
/// A serial cable from <c>/dev/ttyS0</c> of one node to that of another: two pseudo terminals and Debian's socat
/// between them. They have no speed of their own; whoever sends keeps to that of ha.cf.
/// </summary>
public sealed class SerialCable : IDisposable
{
    /// <summary>The port on both nodes.</summary>
    public const string Port = "/dev/ttyS0";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    private readonly LabNode[] nodes;
    private Process? socat;

    /// <summary>Plugs a cable into both nodes, which must run.</summary>
    public SerialCable(LabNode one, LabNode other)
    {
        nodes = [one, other];
        Plug();
    }

    /// <summary>Plugs it in: the ports are there, under their old names.</summary>
    public void Plug()
    {
        var ends = nodes.Select(node => Path.Combine(node.Lab.Folder, $"serial-{node.Name}")).ToArray();
        // A killed socat leaves its links, which would end the wait too early.
        foreach (var end in ends) File.Delete(end);
        socat = Command.Start(["socat", .. ends.Select(end => $"pty,raw,echo=0,link={end}")]);
        LabClock.WaitUntil(() => ends.All(File.Exists), WaitTimeout, () => "socat did not create the pseudoterminals");
        foreach (var (node, end) in nodes.Zip(ends))
            node.Run("ln", "-sfn", File.ResolveLinkTarget(end, returnFinalTarget: true)!.FullName, Port);
    }

    /// <summary>Pulls it, with the adapters on both ends.</summary>
    public void Pull()
    {
        if (socat is null) return;
        socat.Kill();
        socat.WaitForExit();
        socat.Dispose();
        socat = null;
    }

    /// <inheritdoc/>
    public void Dispose() => Pull();
}
