using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Safety.Witness;
using Ha.Core.Configuration;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Witness;

/// <summary>The commands that run on the witness.</summary>
internal sealed class WitnessHost(string path)
{
    private const string Unit = "ha-witness.service", Program = "/usr/lib/ha-appliance/ha-witness";
    private const int MaxNameLength = 255, IdLength = 8;

    private readonly WitnessDirectory directory = new(path);

    public static string IdOf(Guid cluster) => cluster.ToString("N")[..IdLength];

    public int Join(AgentPaths paths, string name, string? text)
    {
        if (name.Length is 0 or > MaxNameLength || !name.All(static c => c is > ' ' and <= '~'))
            throw Symbols.UsageError($"--name takes 1 to {MaxNameLength} ASCII characters without spaces");
        var code = TypedCode.Read(text ?? PromptCode())
            ?? throw Symbols.UsageError("the code has a typo; copy it from the output of 'ha-agent witness add'");
        if (BootstrapFiles.Read(paths.ConfigDirectory, paths.Node).Configuration?.HaCf.Nodes is { } own
            && own.ToHashSet(StringComparer.Ordinal).SetEquals(name.Split('+')))
        {
            throw new CommandException($"this machine is a node of {name}, and would fail together with its witness; "
                + "use a third machine, or another --name if it is another cluster", ExitCode.Refused);
        }

        var isUnit = path == WitnessDirectory.DefaultPath && HostServices.HasSystemd;
        Access(() =>
        {
            // systemd creates the directory, for the unit's user.
            if (isUnit) HostServices.Control("enable", "--now", "--quiet", Unit);
            Directory.CreateDirectory(path, PrivateFile.DirectoryMode);
            var cluster = new WitnessCode(code).Cluster;
            if (directory.Read(cluster) is not null) return;
            if (directory.Clusters().Count >= WitnessDirectory.MaxClusters)
            {
                throw new CommandException($"this witness already serves {WitnessDirectory.MaxClusters} clusters; "
                    + "remove one with 'ha-agent witness remove CLUSTER'", ExitCode.Refused);
            }

            directory.Write(cluster, new(name, DateTimeOffset.UtcNow) { Code = code.ToString() });
        });
        var command = path == WitnessDirectory.DefaultPath ? Program : $"{Program} --witness-dir {path}";
        Console.Out.WriteLine($"This machine is ready to be the witness of {name}. "
            + (isUnit ? $"Both nodes must reach its UDP port {WitnessSetup.Port}." : $"Run '{command}'."));
        return ExitCode.Done;
    }

    public int Remove(string cluster)
    {
        var found = List().FindAll(served => served.Id == cluster || served.Name == cluster);
        if (found is not [var only])
        {
            throw new CommandException((found.Count == 0 ? $"this machine is not the witness of '{cluster}'"
                : $"{found.Count} clusters are called {cluster}") + "; 'ha-agent witness list' shows their IDs",
                ExitCode.Refused);
        }

        Access(() => directory.Remove(directory.Clusters().Find(id => IdOf(id) == only.Id)));
        Console.Out.WriteLine($"This machine is no longer the witness of {only.Name} ({only.Id}).");
        return ExitCode.Done;
    }

    public List<WitnessedCluster> List()
    {
        List<WitnessedCluster> served = [];
        Access(() => served.AddRange(directory.Clusters().Select(id => directory.Read(id) is { } credential
            ? new(IdOf(id), credential.Name, credential.Key is null ? "waiting" : "active", credential.AddedAt)
            : new WitnessedCluster(IdOf(id), "", "damaged", null))));
        return [.. served.OrderBy(static cluster => cluster.AddedAt)];
    }

    private static string PromptCode() => Console.IsInputRedirected
        ? CommandInput.ReadLine(CommandInput.StandardInput) : CommandInput.PromptSecret("Code: ");

    private static void Access(Action access)
    {
        try
        {
            access();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or SetupException)
        {
            throw new CommandException(
                error.Message + (Environment.IsPrivilegedProcess ? "" : " (run this as root)"), ExitCode.Failed);
        }
    }
}
