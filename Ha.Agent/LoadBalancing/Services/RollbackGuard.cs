using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Rejects a rollback of the configuration that needs a deleted certificate, or revives a password.</summary>
internal static class RollbackGuard
{
    /// <param name="sets">The committed files; null while they may be outdated.</param>
    /// <param name="isCoordinator">Other nodes pass on a rollback to a version that they lack.</param>
    public static CommandRejection? Reject(
        OperatorCommand? command, ConfigurationHistory history, Func<IEnumerable<FileSetContent>?> sets,
        bool isCoordinator)
    {
        if (command is not { Kind: CommandKind.RollBack, ToVersion: { } text } || history.Current is not { } present
            || !ConfigurationVersion.TryParse(text, out var version)) return null;
        if (history.Find(version)?.Document is not { } target)
        {
            return command.Force || isCoordinator || version > present.Version
                || history.Records.All(static record => record.Document.Services.IsEmpty) ? null
                : new(RejectionCode.UnknownVersion, $"version {version} is not stored on this node, so its passwords "
                    + "cannot be checked; roll back on a node whose 'ha-agent config history' lists it, or force it");
        }

        if (sets() is { } committed
            && RetiredSecrets.MissingCertificates(target.Services, committed).ToList() is [_, ..] deleted)
        {
            return new(RejectionCode.InvalidConfiguration, $"version {version} uses certificates that were deleted "
                + $"with their private keys: {string.Join(", ", deleted)}; add them first with "
                + "'ha-agent certificate add'");
        }

        return command.Force || RevivedPassword.In(target, present.Document) is not [_, ..] revived ? null
            : new(RejectionCode.InvalidConfiguration, $"version {version} would make these removed or changed "
                + $"passwords valid again: {string.Join(", ", revived)}; edit the configuration instead, or force the "
                + "rollback");
    }
}
