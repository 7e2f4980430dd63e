using System.Diagnostics;
using Ha.Lab;

namespace Ha.Packages.Tests;

/// <summary>
/// A machine with podman: a network and mounts of its own, so that bridges, firewall rules and settings of containers
/// are nowhere else. Images are built with the network of this machine, because they install Debian's packages.
/// </summary>
internal sealed class PodmanMachine : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    private readonly string folder = Directory.CreateDirectory(Path.Combine(Artifacts, "containers")).FullName;
    private readonly Process machine;

    public PodmanMachine()
    {
        File.WriteAllText(In("storage.conf"), $"""
            [storage]
            driver = "overlay"
            graphroot = "{In("storage")}"
            runroot = "/run/podman"
            """);
        File.WriteAllText(In("containers.conf"), $"""
            [containers]
            default_ulimits = ["nofile=10000:10000", "nproc=10000:10000"]
            [engine]
            runtime = "runc"
            cgroup_manager = "cgroupfs"
            events_logger = "file"
            [network]
            network_config_dir = "{In("networks")}"
            network_backend = "cni"
            """);
        machine = Command.Start(["unshare", "--mount", "--net", "--propagation", "private", "bash", "-ec", """
            ip link set lo up
            mount -t tmpfs tmpfs /run
            mkdir -p /run/netns /var/lib/cni
            mount -t tmpfs tmpfs /var/lib/cni
            echo ready
            read
            """]);
        if (machine.StandardOutput.ReadLine() != "ready")
            throw new InvalidOperationException(machine.StandardError.ReadToEnd());
    }

    /// <summary>Top folder of the repository.</summary>
    public static string Repository => Path.GetFullPath(Path.Combine(Artifacts, ".."));

    // Beside bin/, where the build puts this very test.
    private static string Artifacts => Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../.."));

    /// <summary>The image that Dockerfiles begin with, made of Debian's packages: no registry is asked.</summary>
    public void MakeDebian(string image)
    {
        var files = In("debian.tar");
        if (!File.Exists(files))
        {
            Run("host", "mmdebstrap", "--format=tar", "--variant=minbase", "--include=ca-certificates",
                "--aptopt=Acquire::Check-Valid-Until \"false\"", "bookworm", files + ".new");
            File.Move(files + ".new", files);
        }

        Run("host", "podman", "import", files, image);
    }

    /// <summary>An image with the result of the Dockerfile's build stage, from the programs under test.</summary>
    public void MakePrograms(string image)
    {
        Run("host", "bash", "-ec", """
            cd "$1"
            tar --create --file "$2" --transform 's,^packages,out,;s,^publish/Ha.Lab/release,out/ha-lab,' \
                packages/ha-appliance_*.deb publish/Ha.Lab/release
            """, "bash", Artifacts, In("programs.tar"));
        Run("host", "podman", "import", In("programs.tar"), image);
        File.Delete(In("programs.tar"));
    }

    /// <summary>Builds an image from a Dockerfile of this repository; each argument is <c>NAME=VALUE</c>.</summary>
    public void Build(string dockerfile, string image, params string[] arguments) => Run(
    [
        "host", "podman", "build", "--pull=never", "--network=host", "--tag", image,
        .. arguments.Select(static argument => $"--build-arg={argument}"),
        "--file", Path.Combine(Repository, dockerfile), Repository,
    ]);

    /// <summary>Runs a program on it; a non-zero exit is an error.</summary>
    public string Run(params string[] words)
    {
        var result = Try(words);
        return result.ExitCode == 0 ? result.Output
            : throw new InvalidOperationException($"{string.Join(' ', words)}: {result.Error}{result.Output}");
    }

    /// <summary>Runs a program on it; the first word says whose network it has: <c>host</c> or <c>own</c>.</summary>
    public CommandResult Try(params string[] words)
    {
        string[] network = words[0] == "own" ? ["--net"] : [];
        return Command.Try(["nsenter", "--target", $"{machine.Id}", "--mount", .. network, "env",
            $"CONTAINERS_CONF={In("containers.conf")}", $"CONTAINERS_STORAGE_CONF={In("storage.conf")}",
            $"TMPDIR={folder}", .. words[1..]], limit: Limit);
    }

    public void Dispose()
    {
        Try("own", "podman", "rm", "--all", "--force", "--time", "0");
        machine.StandardInput.Close();
        machine.WaitForExit();
        machine.Dispose();
        // Its mounts have ended with it.
        Command.Try(["rm", "-rf", In("storage"), In("networks")]);
    }

    private string In(string name) => Path.Combine(folder, name);
}
