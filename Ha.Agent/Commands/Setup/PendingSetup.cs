using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Setup;

/// <summary>What an unattended setup still needs after its command has returned. Only root can read its file.</summary>
/// <param name="Peers">An address of each other node.</param>
/// <param name="Witness">The address of the witness; null if there is none.</param>
internal sealed record PendingSetup(SetupSecret Secret, ImmutableArray<string> Peers, string? Witness, int Port,
    bool KeepFiles, DateTimeOffset Until)
{
    public const string Unit = "ha-setup.service";

    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    public static PendingSetup? Read(AgentPaths paths) => File.Exists(PathIn(paths))
        ? SetupJson.Default.PendingSetup.ParseOrDefault(File.ReadAllText(PathIn(paths))) : null;

    /// <summary>The unit notices that, and exits.</summary>
    public static void Delete(AgentPaths paths)
    {
        if (!File.Exists(PathIn(paths))) return;

        File.Delete(PathIn(paths));
        HostServices.Control("disable", "--quiet", Unit);
    }

    /// <summary>Hands the rest over to a unit, which also survives a reboot.</summary>
    public void ContinueInBackground(AgentPaths paths)
    {
        ControlAccess.OfThisMachine().CreateDirectory(paths.StateDirectory);
        StateFile.Replace(
            PathIn(paths), JsonSerializer.SerializeToUtf8Bytes(this, SetupJson.Default.PendingSetup), PrivateFile.Mode);
        HostServices.Control("enable", "--now", "--quiet", "--no-block", Unit);
    }

    private static string PathIn(AgentPaths paths) => Path.Join(paths.StateDirectory, AgentPaths.PendingSetupFile);
}

/// <summary>The output of <c>setup --json</c>.</summary>
/// <param name="Role"><c>node</c> or <c>witness</c>.</param>
/// <param name="WaitingFor">What is missing; null if the setup is complete.</param>
internal sealed record SetupResult(bool Changed, string Cluster, string Host, string Role, string? WaitingFor)
{
    public bool Complete => WaitingFor is null;
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(PendingSetup))]
[JsonSerializable(typeof(SetupResult))]
internal sealed partial class SetupJson : JsonSerializerContext;
