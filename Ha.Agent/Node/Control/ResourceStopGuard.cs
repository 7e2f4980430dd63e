using Ha.Agent.Node.Loop;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Agent.Node.Control;

/// <summary>Checks whether a new configuration would stop running resources. Too slow for the heartbeat loop.</summary>
internal sealed class ResourceStopGuard(Publication publication, Func<ConfigurationHistory> history)
{
    /// <summary>
    /// The rejection of an unforced command; null if nothing would stop, or the engine rejects it anyway.
    /// </summary>
    public async Task<CommandRejection?> RefuseAsync(
        OperatorCommand command, ConfigurationDocument? request, CancellationToken cancellation)
    {
        if (command.Force || command.Kind is not (CommandKind.Configure or CommandKind.RollBack)) return null;
        var known = history();
        if (known.Current is not { } present
            || await publication.StateAsync(cancellation) is not { State: var state }) return null;
        ImmutableArray<string> nodes = [.. state.Nodes.Select(static node => node.Name)];
        return request is null
            || (command.Kind == CommandKind.Configure && command.ExpectedVersion != $"{present.Version}") ? null
            : StoppedGroups.Refuse(DocumentCompiler.Compile(present.Document, nodes), request, state, known);
    }

    /// <summary>What a rollback restores; null for another command, or if this node lacks the version.</summary>
    public ConfigurationDocument? TargetOf(OperatorCommand command) =>
        command.Kind == CommandKind.RollBack && ConfigurationVersion.TryParse(command.ToVersion ?? "", out var wanted)
            ? history().Find(wanted)?.Document : null;
}
