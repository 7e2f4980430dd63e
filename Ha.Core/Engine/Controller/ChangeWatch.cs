using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Finds out whether the last change of the configuration has cost a service its virtual IP, or has a group that
/// does not start.
/// </summary>
internal sealed class ChangeWatch(RunningConfiguration running, Switchovers switchovers)
{
    private Watched? watched;
    private (string Id, Message Cause)? undone;
    private (string Id, ActiveConfiguration Previous)? basis;

    /// <summary>Called for each change while the previous configuration is still active.</summary>
    public void NoteBasis(string id) => basis = (id, running.Active);

    /// <summary>Called while the previous configuration is still active.</summary>
    public void Begin(string id, OperatorCommand command, ProposedConfiguration previous, ConfigurationVersion next)
    {
        var stopped = StoppedAddresses();
        watched = new(id, command, previous, next, [.. running.Active.Services
            .Where(service => !service.Listen.Any(port => stopped.ContainsKey(port.Resource)))
            .Select(static service => service.Id)]);
    }

    /// <summary>Judges the change once the cluster is idle; true if it must be undone.</summary>
    public bool FindHarm(List<CommandSnapshot> operations)
    {
        if (watched is not { } change) return false;
        if (change.Version == running.Active.Version && operations.Exists(operation => operation.Id == change.Id))
        {
            foreach (var (address, group) in StoppedAddresses())
            {
                // Without a failure, the address has stopped because the configuration says so.
                if (running.Active.Services.FirstOrDefault(service => change.Served.Contains(service.Id)
                        && service.Listen.Any(port => port.Resource == address)) is not { } lost
                    || switchovers.FindCause(group) is not { } cause) continue;
                undone = (change.Id, ChangeMessages.ChangeUndone(lost.Id, cause));
                return true;
            }
        }

        watched = null;
        return false;
    }

    /// <summary>The change to undo, once; null if there is none.</summary>
    public (string Id, OperatorCommand Command, ProposedConfiguration Previous)? TakeHarmful()
    {
        if (watched is not { } change || !IsUndoing(change.Id)) return null;
        watched = null;
        return (change.Id, change.Command, change.Previous);
    }

    /// <summary>Whether another coordinator has adopted a change, and may have been about to undo it.</summary>
    public bool IsUnverified(CommandSnapshot operation) => running.Active.HasServices
        && operation is { State: CommandState.Running, Changed: not null, Command: { Force: false, EditId: null } }
        && operation.Command.DerivesFrom is not { Length: > 1 } && operation.Id != watched?.Id
        && !IsUndoing(operation.Id);

    public bool IsUndoing(string id) => undone?.Id == id;

    public Message? FindFailure(string id) => IsUndoing(id) ? undone?.Cause
        : basis is { } change && change.Id == id ? FindUnstarted(change.Previous) : null;

    // A clone must start on each of its nodes, and any other group on one.
    private Message? FindUnstarted(ActiveConfiguration previous) => (
        from changed in running.Active.Groups
        where !changed.IsDisabled && Differs(previous.GroupNamed(changed.Id), changed)
            && (changed.IsClone || !switchovers.RunsOn(changed).Any())
        let cause = switchovers.FindCause(changed)
        where cause is not null
        select CommandResultMessages.CommandResultNotStarted($"{running.Active.Version}", changed.Id, cause))
        .FirstOrDefault();

    private static bool Differs(ResourceGroup? before, ResourceGroup after) => before is null or { IsDisabled: true }
        || !before.Resources.Select(static resource => (resource.Id, resource.Digest))
            .SequenceEqual(after.Resources.Select(static resource => (resource.Id, resource.Digest)));

    private Dictionary<string, ResourceGroup> StoppedAddresses() =>
        (from address in running.Active.Services.SelectMany(static service => service.Listen)
             .Select(static port => port.Resource).Distinct()
         let owner = running.Active.GroupOf(address)
         where owner is not null && !switchovers.RunsOn(owner).Any()
         select (address, owner)).ToDictionary();

    private sealed record Watched(string Id, OperatorCommand Command, ProposedConfiguration Previous,
        ConfigurationVersion Version, HashSet<string> Served);
}
