using System.Text.Json;
using System.Text.Json.Serialization;
using Ha.Agent.Resources;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;

namespace Ha.Agent.Control;

/// <summary>
/// Tells other nodes what this one lacks for a configuration that somebody there has written. It is read and held
/// against the agents away from the heartbeats, and a few at a time.
/// </summary>
/// <param name="reader">Reads it.</param>
/// <param name="check">Looks at this node.</param>
/// <param name="tell">Hands a message to other nodes.</param>
internal sealed class DocumentQuestions(DocumentReader reader, DocumentCheck check, Func<PeerMessage, string?> tell)
{
    /// <summary>A question: its text is the document.</summary>
    public const string Topic = "documentCheck";

    /// <summary>An answer: its text is a <see cref="DocumentAnswer"/>.</summary>
    public const string AnswerTopic = "documentFindings";

    private const int MaxWaiting = 8;
    private const int MaxFindings = 100;
    private int waiting;

    /// <summary>Loop: another node asks. It gets no answer when too many wait already.</summary>
    public void Hear(SideMessageReceived told)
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

/// <summary>What a node says about a document.</summary>
/// <param name="Hash">SHA-256 of the text that it was asked about.</param>
/// <param name="Findings">What it lacks, or why it would not take the document.</param>
internal sealed record DocumentAnswer(string Hash, ImmutableArray<DocumentFinding> Findings);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(CamelCaseEnumConverter<FindingSeverity>)])]
[JsonSerializable(typeof(DocumentAnswer))]
internal sealed partial class DocumentAnswerJson : JsonSerializerContext;
