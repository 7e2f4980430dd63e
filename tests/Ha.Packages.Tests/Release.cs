using Ha.Lab;

namespace Ha.Packages.Tests;

/// <summary>The packages of released versions.</summary>
internal static class Release
{
    /// <summary>Version 0.5.0. tests/suites.sh starts its build early.</summary>
    public const string Previous = "ea04d9aa";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(30);

    /// <summary>Installs the package of a release with apt.</summary>
    public static void InstallPackageOn(Server server, string commit)
    {
        Build(commit);
        server.Shell($"apt-get install -y /run/lab/released/{commit}/ha-appliance_*.deb");
    }

    // The script builds each release once.
    private static void Build(string commit)
    {
        var script = Path.Combine(PodmanMachine.Repository, "tests/releases/install.sh");
        var built = Command.Try(["bash", script, commit], limit: Limit);
        if (built.ExitCode != 0) throw new InvalidOperationException(built.ToString());
    }
}
