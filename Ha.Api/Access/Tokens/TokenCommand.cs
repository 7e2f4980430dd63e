using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Tokens;

/// <summary><c>ha-api token --new</c>: the token goes to standard output, the outcome to standard error.</summary>
internal static class TokenCommand
{
    private const int Done = 0;
    private const int NothingChanged = 1;
    private const int Incomplete = 3;

    public static async Task<int> RunAsync(TokenScope scope, ApiOptions options, TextWriter output, TextWriter errors)
    {
        var (files, token) = (new TokenFiles(options), Secrets.NewToken());
        var issued = new StoredToken(scope.Actor, Secrets.HashOf(token), DateTimeOffset.UtcNow, ForCluster: true);
        try
        {
            files.Write(scope, token, issued);
        }
        catch (Exception error) when (TokenFiles.IsFault(error))
        {
            await errors.WriteLineAsync($"ha-api: the token was not replaced: {error.Message}"
                + (error is UnauthorizedAccessException ? " Run the command as root." : ""));
            return NothingChanged;
        }

        // Printed before the wait, so that an interrupted command does not lose it.
        await output.WriteLineAsync(token);
        var (code, report) = await RollOutAsync(
            new(scope.Name, issued.Sha256, issued.CreatedAt.ToMicroseconds()), options, files.PlainFile(scope));
        foreach (var line in report) await errors.WriteLineAsync(line);
        return code;
    }

    private static async Task<(int Code, List<string> Report)> RollOutAsync(
        TokenRecord renewal, ApiOptions options, string? file)
    {
        // Without the package, scripts create the token before any API runs, and perhaps before any agent.
        var isManual = options.StateDirectory != InstalledService.StateDirectory;
        if (isManual && !Directory.Exists(options.RuntimeDirectory))
            return (Done, file is null ? [] : [$"The token is in {file}: copy that file to the other nodes."]);
        try
        {
            var nodes = await RenewalRollout.RunAsync(options, renewal);
            List<string> report = [.. nodes.Select(result => $"{result.Node.Name}: " + (result.Confirmed
                ? "accepts the new token and rejects the old one" : $"NOT CONFIRMED. {Cause(result.Node)}"))];
            if (file is not null)
                report.Add($"The token is in {file} on this node only. The other nodes store its hash.");
            var confirmed = nodes.Count(static result => result.Confirmed);
            return (confirmed == nodes.Count || (isManual && confirmed == 0) ? Done : Incomplete, report);
        }
        catch (AgentUnavailableException error)
        {
            return (Incomplete,
            [
                $"The new token is stored on this node, but no node has confirmed it. {error.Message}",
                "The other nodes accept the old token until ha-agent and ha-api run on this node.",
            ]);
        }
    }

    private static string Cause(NodeSnapshot node) =>
        node.IsLocal ? "Its ha-api is stopped, or uses another --state-dir. Run 'systemctl restart ha-api'."
        : !RenewalRollout.IsReachable(node)
            ? "The node is down or unreachable. It accepts the old token until it has contact again."
            : "Its ha-api is stopped. Run 'systemctl restart ha-api' there.";
}
