using Ha.Api.Access.Tokens;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>A command of root that decides who gets in: <c>ha-api user</c> or <c>ha-api network</c>.</summary>
internal interface IAccessCommand
{
    string? UsageError { get; }

    /// <summary>Returns the exit code.</summary>
    Task<int> RunAsync(ApiOptions options, Stream? input, TextWriter output, TextWriter errors);
}

/// <summary>
/// Carries a change of root's command to the APIs. Only the service writes the records, so the command leaves the
/// change in a file for it, and sends it to the other nodes as a message.
/// </summary>
/// <param name="Request">Its name also begins the names of the files.</param>
internal sealed record CommandChannel(PeerTopic Request, PeerTopic Confirmation)
{
    private const int Done = 0, NothingChanged = 1, Incomplete = 3;

    /// <summary>The files of changes that the service has not applied yet, oldest first.</summary>
    public IEnumerable<string> Pending(ApiOptions options) => Directory.Exists(options.OwnDirectory)
        ? Directory.GetFiles(options.OwnDirectory, $"{Request.Name}-*.json").Order(StringComparer.Ordinal) : [];

    /// <summary>Their texts. Read them before the service's own file, into which it may move one meanwhile.</summary>
    public List<string> ReadPending(ApiOptions options)
    {
        // Unlike a test for existence, this fails without the permission to read.
        try
        {
            _ = Directory.GetFiles(options.OwnDirectory);
        }
        catch (DirectoryNotFoundException) when (Directory.Exists(options.StateDirectory))
        {
            // The service has not stored anything yet.
        }

        List<string> texts = [];
        foreach (var file in Pending(options))
        {
            try
            {
                texts.Add(File.ReadAllText(file));
            }
            catch (FileNotFoundException)
            {
                // It is in the service's file by now.
            }
        }

        return texts;
    }

    /// <summary>Stores a change, and waits for the nodes. Returns the command's exit code.</summary>
    /// <param name="prepare">Returns the change, or null if there is none to send.</param>
    /// <param name="stored">Shows the result, before the wait.</param>
    /// <param name="report">Receives the error, or each node's result.</param>
    public async Task<int> SubmitAsync(
        ApiOptions options, Func<(string Text, long Stamp)?> prepare, Func<Task> stored, TextWriter report)
    {
        (string Text, string File)? change = null;
        try
        {
            if (prepare() is var (text, stamp))
            {
                change = (text, options.OwnFile($"{Request.Name}-{stamp}.json"));
                OwnerOnly.WriteFileForOwnerOf(
                    Directory.Exists(options.OwnDirectory) ? options.OwnDirectory : options.StateDirectory,
                    change.Value.File, Encoding.UTF8.GetBytes(text));
            }
        }
        catch (Exception error) when (TokenFiles.IsFault(error) || error is JsonException)
        {
            await report.WriteLineAsync($"ha-api: nothing was changed. {error.Message}"
                + (error is UnauthorizedAccessException ? " Run the command as root." : ""));
            return NothingChanged;
        }

        await stored();
        return change is { } sent ? await RollOutAsync(sent.Text, sent.File, options, report) : Done;
    }

    private async Task<int> RollOutAsync(string text, string file, ApiOptions options, TextWriter report)
    {
        try
        {
            var nodes = await RenewalRollout.RunAsync(
                options, Request.Message(text), Confirmation, () => !File.Exists(file));
            foreach (var (node, confirmed) in nodes)
                await report.WriteLineAsync(
                    $"{node.Name}: {(confirmed ? "applied" : $"NOT CONFIRMED. {Cause(node)}")}");
            return nodes.TrueForAll(static node => node.Confirmed) ? Done : Incomplete;
        }
        catch (AgentUnavailableException error)
        {
            await report.WriteLineAsync("The change is stored on this node, but no node has confirmed it. "
                + $"{error.Message} The other nodes apply it once ha-agent and ha-api run on this node.");
            return Incomplete;
        }
    }

    private static string Cause(NodeSnapshot node) =>
        node.IsLocal ? "Its ha-api is stopped, uses another --state-dir or has a full disk."
        : !RenewalRollout.IsReachable(node) ? "The node is down or unreachable. It applies the change when it returns."
        : "Its ha-api is stopped, has a full disk or is not upgraded yet. Correct that.";
}
