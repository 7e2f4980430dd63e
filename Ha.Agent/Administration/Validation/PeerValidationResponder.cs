using Ha.Agent.Node.Control;
using Ha.Agent.Resources.Agents;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Validation;

/// <summary>
/// Responds to peers with what this node lacks to run a proposed configuration. Validates a few at a time, off the
/// heartbeat thread.
/// </summary>
internal sealed class PeerValidationResponder(
    DocumentReader reader, DocumentCheck check, Func<PeerMessage, string?> send)
{
    private const int MaxWaiting = 8;
    private const int MaxFindings = 100;
    private int waiting;

    /// <summary>Called by the loop. Drops the request if too many are queued.</summary>
    public void Receive(SideMessageReceived received)
    {
        if (Interlocked.Increment(ref waiting) > MaxWaiting) Interlocked.Decrement(ref waiting);
        else _ = Task.Run(() => RespondAsync(received));
    }

    private async Task RespondAsync(SideMessageReceived received)
    {
        try
        {
            var text = Encoding.UTF8.GetBytes(received.Text);
            var reading = (await reader.ReadAsync(text, CancellationToken.None)).Reading;
            var findings = reading.Document is { } document ? await check.FindAllAsync(document)
                : reading.Findings.Where(static finding => finding.Severity == FindingSeverity.Error);
            var response = new ValidationResponse(ConfigurationText.Hash(text), [.. findings.Take(MaxFindings)]);
            send(PeerTopics.ValidationResponse.Message(
                JsonSerializer.Serialize(response, ValidationJson.Default.ValidationResponse), received.Peer));
        }
        finally
        {
            Interlocked.Decrement(ref waiting);
        }
    }
}

/// <param name="Hash">SHA-256 of the request's text.</param>
/// <param name="Findings">What the node lacks, or why it would reject the configuration.</param>
internal sealed record ValidationResponse(string Hash, ImmutableArray<DocumentFinding> Findings);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(CamelCaseEnumConverter<FindingSeverity>)])]
[JsonSerializable(typeof(ValidationResponse))]
internal sealed partial class ValidationJson : JsonSerializerContext;
