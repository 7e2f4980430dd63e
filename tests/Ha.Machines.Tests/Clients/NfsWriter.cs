using System.Globalization;

namespace Ha.Machines.Tests;

/// <summary>A process that locks one file on a hard NFS mount and keeps writing to it (nfs-writer.py).</summary>
/// <param name="client">The machine that mounts the export.</param>
/// <param name="export">The export, as <c>HOST:PATH</c>.</param>
/// <param name="version">The NFS protocol version.</param>
internal sealed class NfsWriter(Machine client, string export, string version)
{
    /// <summary>The name of the file in the export, and of the writer's systemd unit.</summary>
    public string Name { get; } = $"writer-v{version}";

    private string MountPoint => $"/mnt/{Name}";

    private string State => $"/run/{Name}";

    /// <summary>Mounts the export with the default options and starts to write.</summary>
    public void Start()
    {
        client.Write(State + ".py", File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "nfs-writer.py")));
        client.Shell($"""
            echo 0 >{State}
            mkdir {MountPoint}
            mount -t nfs -o vers={version} {export} {MountPoint}
            systemd-run --quiet --unit {Name} python3 {State}.py {MountPoint}/{Name} {State}
            """);
    }

    /// <summary>The number of acknowledged lines. Fails the test if the writer got an error.</summary>
    public int Acknowledged()
    {
        var text = client.Shell($"cat {State}.error 2>/dev/null || cat {State}");
        Assert.True(int.TryParse(text, CultureInfo.InvariantCulture, out var count), $"{Name} failed: {text}");
        return count;
    }

    /// <summary>Lets the writer close its file, and waits until it has ended.</summary>
    public void Stop() =>
        client.Shell($"touch {State}.stop; while systemctl is-active --quiet {Name}; do sleep 1; done");

    /// <summary>The lines of the file, read from the server and not from the client's cache.</summary>
    public string[] ReadBack() => client.Run("dd", $"if={MountPoint}/{Name}", "iflag=direct", "bs=1M", "status=none")
        .Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
