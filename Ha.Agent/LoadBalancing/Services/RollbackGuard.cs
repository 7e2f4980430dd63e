using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Rejects a rollback of the configuration that needs a deleted certificate.</summary>
internal static class RollbackGuard
{
    /// <param name="sets">The committed files; null while they may be outdated.</param>
    public static CommandRejection? Reject(
        OperatorCommand? command, ConfigurationHistory history, Func<IEnumerable<FileSetContent>?> sets) =>
        command is { Kind: CommandKind.RollBack, ToVersion: { } text }
        && ConfigurationVersion.TryParse(text, out var version) && history.Find(version)?.Document is { } target
        && sets() is { } committed
        && RetiredSecrets.MissingCertificates(target.Services, committed).ToList() is [_, ..] deleted
            ? new(RejectionCode.InvalidConfiguration, $"version {version} uses certificates that were deleted with "
                + $"their private keys: {string.Join(", ", deleted)}; add them first with 'ha-agent certificate add'")
            : null;
}
