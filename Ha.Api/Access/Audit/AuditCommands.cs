using Ha.Api.Infrastructure.Agent;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Audit;

/// <summary>Describes commands and drills for the audit log.</summary>
internal static class AuditCommands
{
    public static async Task RecordAsync(HttpContext context, OperatorCommand command, string title, AgentClient agent)
    {
        var note = AuditNote.Of(context);
        var cluster = agent.State.Snapshot;
        (note.What, note.Reason, note.Target) = (title, command.Reason, TargetOf(command, cluster));
        note.Changes.AddRange(ChangesOf(command, cluster).Where(static change => change.New is not null)
            .Select(static change => change.Old == change.New ? change with { Old = null } : change));
        note.Set("until", (command.Until ?? command.Server?.Until)?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'"));
        if (command.Force) note.Set("force", AuditNote.Word(true));
        if (command.Document is { } document)
            note.Changes.AddRange(await DifferencesAsync(document, agent, context.RequestAborted));
    }

    public static void Record(HttpContext context, DrillRequest drill)
    {
        var note = AuditNote.Of(context);
        (note.What, note.Reason) = ($"drill {drill.Kind}", drill.Reason);
        if (drill.Group is { } group) note.Target = AuditTargets.Group(group);
        note.Set("drill", AuditNote.Word(drill.Kind));
        if (drill.Force == true) note.Set("force", AuditNote.Word(true));
    }

    private static AuditTarget TargetOf(OperatorCommand command, ClusterSnapshot? cluster) => command switch
    {
        { Server: { } change } => AuditTargets.Server(change.Backend, change.Server, change.Resource),
        { Group: { } group } => AuditTargets.Group(group),
        { Kind: CommandKind.Configure or CommandKind.RollBack } =>
            AuditTargets.Configuration(command.ExpectedVersion ?? cluster?.ConfigurationVersion),
        { Kind: CommandKind.Maintenance or CommandKind.Cleanup } => AuditTargets.Cluster(cluster),
        _ => AuditTargets.Node(command.Node ?? cluster?.Node),
    };

    private static AuditChange[] ChangesOf(OperatorCommand command, ClusterSnapshot? cluster)
    {
        var mode = AuditNote.Word(cluster?.Nodes.FirstOrDefault(node => node.Name == command.Node)?.Mode);
        var activeOn = cluster?.Groups.FirstOrDefault(group => group.Id == command.Group)?.ActiveOn ?? [];
        return command.Kind switch
        {
            CommandKind.Standby => [new("mode", mode, AuditNote.Word(NodeMode.Standby))],
            CommandKind.Online => [new("mode", mode, AuditNote.Word(NodeMode.Active))],
            CommandKind.Takeover => [new("takeover", New: AuditNote.Word(command.Set))],
            CommandKind.Move => [new("node", activeOn.IsEmpty ? null : string.Join(", ", activeOn), command.To)],
            CommandKind.Cleanup => [new("failures", New: "cleared")],
            CommandKind.Maintenance => [new("maintenance", New: AuditNote.Word(command.Enabled))],
            CommandKind.Configure =>
                command.Resolves is { } choice ? [new(choice.Name ?? "conflicts", null, choice.Node)] : [],
            CommandKind.RollBack => [new("contentOfVersion", cluster?.ConfigurationVersion, command.ToVersion)],
            CommandKind.SetServer =>
            [
                new("state", New: AuditNote.Word(command.Server!.State)),
                new("weight", New: command.Server.ConfiguredWeight ? "configured" : command.Server.Weight?.ToString()),
            ],
            CommandKind.ConfirmOff => [new("confirmedOffGeneration", New: command.Generation?.ToString())],
            CommandKind.Fence => [new("power", New: AuditNote.Word(command.Fence ?? FenceAction.Reboot))],
            CommandKind.StartAlone => [new("startAlone", New: AuditNote.Word(true))],
        };
    }

    // Pointers only: any value may be secret, and the configuration's history has the values.
    private static async Task<IEnumerable<AuditChange>> DifferencesAsync(
        ReadOnlyMemory<byte> document, AgentClient agent, CancellationToken cancel)
    {
        try
        {
            var cluster = await PresentCluster.FetchAsync(agent, cancel);
            if (ConfigurationReader.Read(document, cluster.Facts).Document is not { } next) return [];
            return ConfigurationDiff.Between(cluster.Document, next).Select(static change =>
                new AuditChange(change.Pointer,
                    New: change.Old is null ? "added" : change.New is null ? "removed" : AuditNote.Changed));
        }
        catch (Exception error) when (error is AgentUnavailableException or JsonException)
        {
            return []; // the command is sent anyway, and reports its own errors
        }
    }
}
