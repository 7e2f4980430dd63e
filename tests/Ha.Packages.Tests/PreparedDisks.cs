using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.Packages.Tests;

/// <summary>
/// The disks of one pair on which the package was installed and set up. Tests that are not about these steps boot
/// copies. The first test that needs them prepares them.
/// </summary>
internal static class PreparedDisks
{
    public static Lazy<string> Folder { get; } = new(Prepare);

    /// <summary>Gives s1 or s2, which must be off, a disk with the package and no cluster.</summary>
    public static void CopyInstalledTo(Server server) =>
        Copy(PathOf(Folder.Value, "installed", server), server.Host.Disk);

    /// <summary>Gives s1 or s2, which must be off, its disk of the README's cluster.</summary>
    public static void CopyClusterTo(Server server) => Copy(PathOf(Folder.Value, "cluster", server), server.Host.Disk);

    private static string Prepare()
    {
        var folder = Path.Combine(Programs.RepositoryRoot, "artifacts", "prepared-disks");
        if (Directory.Exists(folder)) Directory.Delete(folder, recursive: true);
        Directory.CreateDirectory(folder);
        using var pair = new Pair();
        pair.SaveTo(folder);
        return folder;
    }

    private static string PathOf(string folder, string stage, Server server) =>
        Path.Combine(folder, $"{stage}-{server.Host.Name}");

    // cp keeps the whiteouts and extended attributes of the overlay file systems.
    private static void Copy(string from, string to)
    {
        if (Directory.Exists(to)) Directory.Delete(to, recursive: true);
        Command.Run(["cp", "--archive", "--reflink=auto", from, to]);
    }

    private sealed class Pair : PackageScenario
    {
        public void SaveTo(string folder)
        {
            Parallel.ForEach(Both, server =>
            {
                server.Boot();
                server.Run("systemctl", "enable", "--quiet", "haproxy");
                server.Install();
                Save(server, "installed");
                server.Boot();
                StartWebsite(server);
            });
            SetUpAsTheReadmeSays();
            WaitUntilServedBy(S1);
            WaitForDashboards();
            // The standby first, so that the address does not move.
            foreach (var server in (Server[])[S2, S1]) Save(server, "cluster");

            void Save(Server server, string stage)
            {
                server.ShutDown();
                Copy(server.Host.Disk, PathOf(folder, stage, server));
            }
        }
    }
}
