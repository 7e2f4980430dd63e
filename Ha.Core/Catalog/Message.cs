using System.Runtime.CompilerServices;

namespace Ha.Core.Catalog;

/// <summary>
/// A message for operators. Logic and tests use its <see cref="Code"/> and its facts; only output uses its
/// <see cref="Text"/>. Each public method of a <c>…Messages</c> class in this folder is one entry of the catalog.
/// </summary>
public sealed class Message : IEquatable<Message>
{
    /// <summary>The key of the code in the data of an event.</summary>
    public const string CodeKey = "message";

    private const int MaxEventFacts = 32;
    private const int MaxFactLength = 200;

    private readonly string entry;

    private Message(string entry, string text, ImmutableArray<KeyValuePair<string, string>> facts) =>
        (this.entry, Text, Facts) = (entry, text, facts);

    public static Message None { get; } = new("", "", []);

    /// <summary>The stable identifier: the name of the catalog entry in camel case.</summary>
    public string Code => CodeOf(entry);

    public string Text { get; }

    /// <summary>The named values in the text, in the order of their appearance.</summary>
    public ImmutableArray<KeyValuePair<string, string>> Facts { get; }

    public bool IsNone => entry.Length == 0;

    public static bool operator ==(Message? left, Message? right) => Equals(left, right);

    public static bool operator !=(Message? left, Message? right) => !Equals(left, right);

    /// <summary>The code of the catalog entry with this method name.</summary>
    public static string CodeOf(string entry) =>
        entry.Length == 0 ? "" : char.ToLowerInvariant(entry[0]) + entry[1..];

    /// <summary>Whether the message comes from the catalog entry with this method name.</summary>
    public bool Is(string entry) => this.entry == entry;

    public string? Fact(string name) => Facts.FirstOrDefault(fact => fact.Key == name).Value;

    /// <summary>The data of an event: the given entries, then the code, then as many facts as fit.</summary>
    public ImmutableSortedDictionary<string, string> ToEventData(ImmutableSortedDictionary<string, string>? given)
    {
        var data = (given ?? ImmutableSortedDictionary<string, string>.Empty).ToBuilder();
        if (data.Count < MaxEventFacts) data.TryAdd(CodeKey, Code);
        foreach (var (name, value) in Facts)
        {
            // A shortened value would be wrong, and might end in the middle of a secret that the API has to mask.
            if (data.Count < MaxEventFacts && value.Length <= MaxFactLength)
                data.TryAdd(name, Ha.Core.Primitives.OneLine.Of(value));
        }

        return data.ToImmutable();
    }

    /// <summary>Whether both come from the same entry with the same arguments.</summary>
    public bool Equals(Message? other) => other is not null && entry == other.entry && Text == other.Text;

    public override bool Equals(object? obj) => Equals(obj as Message);

    public override int GetHashCode() => entry.Length ^ Text.Length;

    public override string ToString() => Text;

    internal static Message Of(MessageTemplate template, [CallerMemberName] string entry = "") =>
        new(entry, template.Text, template.Facts);
}
