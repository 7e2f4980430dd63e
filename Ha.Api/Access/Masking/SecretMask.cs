using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.Access.Masking;

/// <summary>Masks secrets for callers without the permission <c>configure</c>, and in alerts. Immutable.</summary>
internal sealed class SecretMask
{
    /// <summary>The mask before any configuration has been read.</summary>
    public static readonly SecretMask WithoutConfiguration = new([], [], ScriptIds.None, isComplete: false);

    private readonly Replacements values = new();
    private readonly Lazy<JsonSerializerOptions> json;
    private readonly Lazy<SecretMask> forEchoes;
    private readonly bool isComplete;
    private volatile Tuple<ClusterSnapshot, ClusterSnapshot>? lastSnapshot;

    /// <param name="names">Names of nodes and resources: they stay, also where a masked value is the same.</param>
    /// <param name="ids">The ids that are shown by an alias.</param>
    /// <param name="isComplete">False when secrets may be missing: every quotation is masked then.</param>
    public SecretMask(IEnumerable<string> secrets, IEnumerable<string> names, ScriptIds ids, bool isComplete)
    {
        foreach (var secret in secrets) values.Add(secret, SafeValues.Mask);
        foreach (var name in names) values.Add(name, name);
        foreach (var alias in ids.ByAlias.Keys) values.Add(alias, alias);
        (Ids, this.isComplete) = (ids, isComplete && !values.IsIncomplete);
        forEchoes = new(() => new([], [], ids, isComplete: true));
        json = new(() => ApiJson.With(type => MaskedFields.Modify(type, this)));
    }

    public ScriptIds Ids { get; }

    /// <summary>Serializes any response with its strings masked.</summary>
    public JsonSerializerOptions Json => json.Value;

    /// <summary>For text that repeats the caller's input, where masking a value would confirm a guess.</summary>
    public SecretMask ForEchoes => forEchoes.Value;

    /// <summary>Masks an identifier.</summary>
    public string Name(string name) => Ids.Mask(name);

    /// <summary>Masks a message.</summary>
    public string Text(string text) => AlertText(Quotations.MaskOutput(text));

    public T Apply<T>(T value) =>
        JsonSerializer.Deserialize<T>(JsonSerializer.SerializeToUtf8Bytes(value, Json), Json)!;

    /// <summary>As <see cref="Apply"/>; all clients of the hub share the result.</summary>
    public ClusterSnapshot Snapshot(ClusterSnapshot snapshot)
    {
        var last = lastSnapshot;
        if (last is null || !ReferenceEquals(last.Item1, snapshot))
            lastSnapshot = last = new(snapshot, Apply(snapshot));
        return last.Item2;
    }

    /// <summary>
    /// Masks an event for a receiver of alerts. Program output stays, without the configured values in it: it is
    /// usually the cause that the alert has to state.
    /// </summary>
    public ClusterEvent ForAlert(ClusterEvent happened) => happened with
    {
        Subject = Name(happened.Subject), Sentence = AlertText(happened.Sentence),
        Data = MaskedFields.Facts(happened.Data, happened.Sentence, this, AlertText, keepsOutput: isComplete),
    };

    /// <summary>Masks an incident for a receiver of alerts, as an event is. For readers, use <see cref="Apply"/>.
    /// </summary>
    public Incident ForAlert(Incident incident) => incident with
    {
        Title = AlertText(incident.Title),
        Effect = AlertText(incident.Effect),
        Remedy = incident.Remedy is { } remedy ? AlertText(remedy) : null,
        Problems = [.. incident.Problems.Select(part => part with { Problem = ForAlert(part.Problem) })],
        Outages =
        [
            .. incident.Outages.Select(outage => outage with
            {
                Group = Name(outage.Group), Cause = AlertText(outage.Cause),
                Detail = outage.Detail is { } detail ? AlertText(detail) : null,
            }),
        ],
    };

    /// <summary>Masks a problem of cluster health for a receiver of alerts.</summary>
    public VerdictProblem ForAlert(VerdictProblem problem) => problem with
    {
        Id = problem.Id is { } id ? Name(id) : null,
        Subject = Name(problem.Subject),
        Sentence = AlertText(problem.Sentence),
        Title = problem.Title is { } title ? AlertText(title) : null,
        Remedy = problem.Remedy is { } remedy ? AlertText(remedy) : null,
        Group = problem.Group is { } group ? Name(group) : null,
        Target = problem.Target is { } target ? Name(target) : null,
        Topic = problem.Topic is { } topic ? Name(topic) : null,
    };

    private string AlertText(string text)
    {
        // Quotations first: a masked value may be one of the words that introduce them.
        text = ScriptIds.MaskUnknown(values.Apply(Quotations.MaskConfiguration(Ids.WithAliases(text))));
        text = Quotations.MaskShortenedTokens(text);
        return isComplete ? text : Quotations.MaskAll(text);
    }
}
