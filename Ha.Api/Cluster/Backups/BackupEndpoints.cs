using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Backups;

/// <summary>Backups and support bundles as downloads. The agent writes them; ha-api only passes them on.</summary>
internal static class BackupEndpoints
{
    private const string MediaType = "application/octet-stream";
    private const string BundleMediaType = "application/gzip";

    public static void MapBackups(this RouteGroupBuilder api)
    {
        api.MapPost("/backups", CreateAsync).WithTags("Backups").Need(Right.Administer).WithName("createBackup")
            .WithSummary("Download an encrypted backup")
            .WithDescription(
                "Returns the archive of 'ha-agent backup', encrypted with the passphrase. It contains the cluster " +
                "key and private keys, so the token needs the permissions 'administer' and 'configure'. Restore it " +
                "with 'ha-agent restore'.")
            .Produces<Stream>(contentType: MediaType)
            .WithProblems(ProblemType.MalformedRequest, ProblemType.UnsupportedMediaType, ProblemType.TooLarge,
                ProblemType.BackupFailed, ProblemType.AgentRefused, ProblemType.AgentNotRunning,
                ProblemType.AgentNoAnswer);
        // Logs can quote a secret in a form that the mask does not recognize.
        api.MapPost("/support-bundles", CreateBundleAsync).WithTags("Backups").Need(Right.Configure)
            .WithName("createSupportBundle")
            .WithSummary("Download a support bundle")
            .WithDescription(
                "Returns the archive of 'ha-agent support-bundle': the status, configuration and logs of all " +
                "reachable nodes, with secrets masked. Its manifest.json names the nodes that are missing.")
            .Produces<Stream>(contentType: BundleMediaType)
            .WithProblems(ProblemType.BackupFailed, ProblemType.AgentRefused, ProblemType.AgentNotRunning,
                ProblemType.AgentNoAnswer);
    }

    private static async Task<IResult> CreateBundleAsync(AgentClient agent, TimeProvider clock, HttpContext context)
    {
        var (archive, failure) = await agent.OpenSupportBundleAsync(context.RequestAborted);
        return archive is null ? new ProblemResult(ProblemType.BackupFailed, failure)
            : Results.File(archive, BundleMediaType, $"ha-support-{Timestamp(clock)}.tar.gz");
    }

    private static async Task<IResult> CreateAsync(
        BackupRequest request, AgentClient agent, TimeProvider clock, HttpContext context)
    {
        // With the cluster key, 'administer' alone would become root on every node.
        if (!Rights.Has(context.User, Right.Configure))
        {
            return new ProblemResult(ProblemType.Forbidden,
                "A backup contains the cluster key, so it also needs the permission 'configure'.");
        }

        if (BackupRequest.CheckPassphrase(request.Passphrase) is { } problem)
            return ProblemResult.Malformed(new ProblemError("/passphrase", $"Not accepted: {problem}."));
        var (archive, failure) = await agent.OpenBackupAsync(request, context.RequestAborted);
        return archive is null ? new ProblemResult(ProblemType.BackupFailed, failure)
            : Results.File(archive, MediaType, $"ha-backup-{Timestamp(clock)}.enc");
    }

    private static string Timestamp(TimeProvider clock) => $"{clock.GetUtcNow():yyyyMMdd'T'HHmmss'Z'}";
}
