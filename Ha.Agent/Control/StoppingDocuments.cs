using Ha.Agent.Loop;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Agent.Control;

/// <summary>
/// Holds a document that is to take the place of the configuration against what runs now. Not in the engine: it costs
/// time that heartbeats do not have.
/// </summary>
/// <param name="publication">What runs now.</param>
/// <param name="history">The documents that this node keeps.</param>
internal sealed class StoppingDocuments(Publication publication, Func<ConfigurationHistory> history)
{
    /// <summary>Why a command is not carried out unless it is forced; null when nothing that runs would be gone, or
    /// when the engine refuses it anyway.</summary>
    /// <param name="command">The command.</param>
    /// <param name="asked">The document that it brings, when that is one.</param>
    /// <param name="cancellation">Ends the wait for what runs now.</param>
    public async Task<CommandRejection?> RefuseAsync(
        OperatorCommand command, ConfigurationDocument? asked, CancellationToken cancellation)
    {
        if (command.Force || command.Kind is not (CommandKind.Configure or CommandKind.RollBack)) return null;
        var known = history();
        if (known.Current is not { } present
            || await publication.StateAsync(cancellation) is not { State: var state }) return null;
        ImmutableArray<string> nodes = [.. state.Nodes.Select(static node => node.Name)];
        return Next(command, asked, known, present.Version) is not { } next ? null
            : StoppedGroups.Refuse(DocumentCompiler.Compile(present.Document, nodes), next, state, known);
    }

    private static ConfigurationDocument? Next(OperatorCommand command, ConfigurationDocument? asked,
        ConfigurationHistory known, ConfigurationVersion present)
    {
        if (command.Kind == CommandKind.RollBack)
        {
            return ConfigurationVersion.TryParse(command.ToVersion ?? "", out var wanted)
                ? known.Find(wanted)?.Document : null;
        }

        return command.ExpectedVersion == present.ToString() ? asked : null;
    }
}
