using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Core.Catalog.UrlRequestMessages;

namespace Ha.Agent.LoadBalancing.Requests;

/// <summary>Sends requests from this node, all at once, in a child process, which keeps TLS out of the agent.</summary>
/// <param name="agent">This executable.</param>
internal sealed class RequestProcess(ProgramRun programs, string agent, IReadOnlyList<string> environment)
{
    /// <summary>Each has a thread in the child, and their results fit into one message between nodes.</summary>
    public const int MaxRequests = 100;

    private const string Argument = "--send-requests";

    // In a home directory other programs leave certificates that the server does not send.
    private readonly string[] variables =
        [.. environment.Where(static one => !one.StartsWith("HOME=", StringComparison.Ordinal)), "HOME=/nonexistent"];

    private string[] Trustless =>
    [
        .. variables.Where(static one => !one.StartsWith("SSL_CERT_", StringComparison.Ordinal)),
        "SSL_CERT_FILE=/nonexistent", "SSL_CERT_DIR=/nonexistent",
    ];

    /// <summary>The child process; null for other arguments.</summary>
    public static int? Run(string[] arguments)
    {
        if (arguments is not [Argument]) return null;
        if (UrlRequestJson.Default.PlannedRequestArray.ParseOrDefault(Console.In.ReadToEnd())
            is not { Length: <= MaxRequests } plans) return 1;
        var attempts = Array.ConvertAll(plans, static plan => Task.Factory.StartNew(
            () => new RequestAttempt(plan).Run(), default, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        Console.Out.Write(JsonSerializer.Serialize(
            Task.WhenAll(attempts).GetAwaiter().GetResult(), UrlRequestJson.Default.UrlObservationArray));
        return 0;
    }

    /// <summary>One result for each request. Blocks.</summary>
    public UrlObservation[] Send(PlannedRequest[] plans)
    {
        string problem;
        try
        {
            // A URL can contain a token, and other users can read arguments.
            using var input =
                ProgramInput.Of(JsonSerializer.Serialize(plans, UrlRequestJson.Default.PlannedRequestArray));
            var end = programs.Run(new(OperationKind.Probe, RequestAttempt.Limit * 1.5, static _ => { }), agent,
                [Argument], Array.TrueForAll(plans, static plan => plan.Request.IgnoresTrust) ? Trustless : variables,
                Argument, new OutputExcerpt(PeerTopic.DefaultMaxLength), input: input);
            if (UrlRequestJson.Default.UrlObservationArray.ParseOrDefault(end.Output) is { } results) return results;
            problem = (end.Failure?.Output ?? end.Description).Split('\n')[0];
        }
        catch (IOException e)
        {
            problem = e.Message;
        }

        return Array.ConvertAll(plans, _ => RequestAttempt.Blind(SentNotRun(problem)));
    }
}
