using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Agent.Commands;

/// <summary>A user's file that began as the output of <c>config show</c>.</summary>
internal static class MaskedFile
{
    /// <summary>Replaces the masks by the values of the version that the file names, or else of the active one.
    /// </summary>
    public static byte[] Restore(AgentPaths paths, string file, byte[] text)
    {
        if (!HiddenSecrets.HasMasks(text)) return text;
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var named = ConfigurationCommands.VersionIn(text);
        var version = (agent.Request(new(ControlMethod.ConfigurationHistory)).History ?? [])
            .FirstOrDefault(stored => stored.Version == named)?.Version;
        var errors = ImmutableArray.CreateBuilder<ProblemError>();
        var restored =
            HiddenSecrets.Restore(text, ConfigurationCommands.ReadVersion(agent, version).Document!.Value.Span, errors);
        return errors.Count == 0 ? restored.ToArray() : throw new CommandException(
            $"{file} has masks without a stored value; 'ha-agent config show --secrets' prints the values"
                + string.Concat(errors.Select(static error => $"\nerror: {error.Pointer}: {error.Detail}")),
            ExitCode.Configuration);
    }
}
