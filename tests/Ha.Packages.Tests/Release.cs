using Ha.Lab;

namespace Ha.Packages.Tests;

/// <summary>The released versions: 046c8d14, installed by hand as its manual says, and the packages.</summary>
internal static class Release
{
    /// <summary>Version 0.1.0.</summary>
    public const string FirstPackaged = "db4ea691";

    /// <summary>Version 0.2.0.</summary>
    public const string FirstWithServices = "0ed38202";

    /// <summary>Version 0.3.0. tests/suites.sh starts its build early.</summary>
    public const string Previous = "ec1721ea";

    /// <summary>The API token of 046c8d14 in tests/releases.</summary>
    public const string Token = "ha_dWYam0DsvjUh_9UkntRg6kyIg3__XROKm_-uC750mOk";

    /// <summary>What docs/operating/upgrading.md says about the units of 046c8d14.</summary>
    public const string UseUnitsOfThePackage = """
        set -e
        rm /etc/systemd/system/ha-agent.service /etc/systemd/system/ha-api.service
        systemctl daemon-reload; systemctl reenable --quiet ha-agent ha-api
        ha-agent restart; systemctl restart ha-api
        """;

    private const string Commit = "046c8d14";
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(30);

    /// <summary>Installs the package of a release with apt.</summary>
    public static void InstallPackageOn(Server server, string commit)
    {
        Build(commit);
        server.Shell($"apt-get install -y /run/lab/released/{commit}/ha-appliance_*.deb");
    }

    /// <summary>Installs and starts 046c8d14 on a server that has its configuration. It needs .NET there.</summary>
    public static void StartOn(Server server)
    {
        Build(Commit);
        server.Shell($"""
            set -e
            ln -s /run/lab/dotnet /usr/share/dotnet
            cp -r /run/lab/released/{Commit}/. /
            groupadd -r ha; useradd -r -g ha ha-api; useradd -r ha-web
            install -d -o ha-api -g ha -m 700 /var/lib/ha-api /var/lib/ha-api/api
            install -o ha-api -g ha -m 600 /run/lab/releases/{Commit}/var/lib/ha-api/api/token.json /var/lib/ha-api/api/
            systemctl daemon-reload
            systemctl enable --now --quiet ha-agent ha-api
            """);
    }

    // The script builds each release once.
    private static void Build(string commit)
    {
        var script = Path.Combine(PodmanMachine.Repository, "tests/releases/install.sh");
        var built = Command.Try(["bash", script, commit], limit: Limit);
        if (built.ExitCode != 0) throw new InvalidOperationException(built.ToString());
    }
}
