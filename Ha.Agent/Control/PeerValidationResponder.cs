using Ha.Agent.Resources;

namespace Ha.Agent.Control;

/// <summary>
/// Responds to peers with what this node lacks to run a proposed configuration. Validates a few at a time, off the
/// heartbeat thread.
/// </summary>
internal sealed class PeerValidationResponder(
    DocumentReader reader, DocumentCheck check, Func<PeerMessage, string?> tell)
{
    /// <summary>The request, whose text is the configuration.</summary>
    public const string Topic = "documentCheck";

    /// <summary>The response, whose text is a <see cref="DocumentAnswer"/>.</summary>
    public const string AnswerTopic = "documentFindings";

    private const int MaxWaiting = 8;
    private const int MaxFindings = 100;
    private int waiting;

    /// <summary>Called by the loop. Drops the request if too many are queued.</summary>
    public void Receive(SideMessageReceived told)
    {
        if (Interlocked.Increment(ref waiting) > MaxWaiting) Interlocked.Decrement(ref waiting);
        else _ = Task.Run(() => AnswerAsync(told));
    }

    private async Task AnswerAsync(SideMessageReceived told)
    {
        try
        {
            var text = Encoding.UTF8.GetBytes(told.Text);
            var reading = (await reader.ReadAsync(text, CancellationToken.None)).Reading;
            var findings = reading.Document is { } document ? await check.FindAllAsync(document)
                : reading.Findings.Where(static one => one.Severity == FindingSeverity.Error);
            var answer = new DocumentAnswer(ConfigurationText.Hash(text), [.. findings.Take(MaxFindings)]);
            tell(new PeerMessage(
                AnswerTopic, JsonSerializer.Serialize(answer, DocumentAnswerJson.Default.DocumentAnswer))
            {
                Node = told.Peer,
            });
        }
        finally
        {
            Interlocked.Decrement(ref waiting);
        }
    }
}

/// <param name="Hash">SHA-256 of the request's text.</param>
/// <param name="Findings">What the node lacks, or why it would reject the configuration.</param>
internal sealed record DocumentAnswer(string Hash, ImmutableArray<DocumentFinding> Findings);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(CamelCaseEnumConverter<FindingSeverity>)])]
[JsonSerializable(typeof(DocumentAnswer))]
internal sealed partial class DocumentAnswerJson : JsonSerializerContext;
