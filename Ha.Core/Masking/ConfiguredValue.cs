using System.Text.Json.Nodes;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Masking;

/// <summary>
/// A free-form value of a cluster configuration: a parameter, an argument, an arbiter endpoint, or a secret field
/// such as the key of the witness.
/// </summary>
/// <param name="Node">The value in its JSON tree.</param>
/// <param name="Container">The member that holds it: one of <see cref="Containers"/>, or ? for a query.</param>
/// <param name="Name">The name of a parameter; empty otherwise.</param>
/// <param name="Place">Identifies it across versions: list items count by their ids.</param>
public sealed record ConfiguredValue(JsonValue Node, string Container, string Name, string Pointer, string Place)
{
    /// <summary>The shortest part of a value that is recognized alone.</summary>
    public const int MinPart = 4;

    public static readonly IReadOnlyList<string> Containers =
    [
        Parameters, Arguments, Endpoints, .. ServiceFields.WithSecrets, Command, "password", "passphrase", "sharedKey",
    ];

    private const int MinValue = 3;
    private const int MinServicePart = 6;
    private const int MinPathWord = 12;
    private const string Parameters = "parameters";
    private const string Arguments = "arguments";
    private const string Command = "command";
    private const string Query = "?";
    private const string Endpoints = "endpoints";
    private static readonly char[] Separators = [.. " \t\r\n=:@&?#,;/'\""];

    public string Value { get; } = Node.GetValue<string>();

    // The header's name is read now, because setting a value detaches its node.
    private bool IsBrowserPolicy { get; } = Container == "responseHeaders"
        && SafeValues.IsBrowserPolicy($"{(Node.Parent as JsonObject)?["name"]}");

    /// <summary>Whether its name marks it as a secret, which no token may read.</summary>
    public bool IsSecret => SecretParameters.IsSecret(Name);

    /// <summary>The value, as far as it is known to be safe.</summary>
    public string Masked => Container switch
    {
        Parameters => SafeValues.Parameter(Name, Value),
        Arguments => SafeValues.Argument(Value),
        Endpoints => SafeValues.Url(Value),
        Query => ServiceFields.Shown(Name, Value),
        "frontendLines" or "backendLines" when HaproxyLines.IsSafe(Value) => Value,
        _ => IsBrowserPolicy ? Value : SafeValues.Mask,
    };

    public bool IsMask => SecretParameters.IsMask(Value);

    public void Set(string value) => JsonNodes.Replace(Node, value);

    /// <summary>The value, and the parts of it that a program may print alone.</summary>
    public IEnumerable<string> Parts()
    {
        var shown = Masked;
        if (shown == Value) return [];
        if (Container == Query) return Value.Split('?', 2)[1].Split(Separators).Where(IsUnusual);
        if (Name == Command)
        {
            // The executable is public, like the path of a check. Its arguments are mostly words, such as "nginx".
            return CommandSyntax.Split(Value).Skip(1).SelectMany(static argument => argument.Split(Separators))
                .Where(IsUnusual);
        }

        if (Container is not (Parameters or Arguments or Endpoints) && !IsSecret)
        {
            // Headers and raw lines consist mostly of words, such as "server" or "https", that alerts need too.
            return Value.Split(Separators).Append(Value).Where(IsUnusual);
        }

        var path = Uri.TryCreate(Value, UriKind.Absolute, out var url) && !IsSecret ? url.AbsolutePath : "";
        // The plain words of a path, such as "health", also occur in ordinary messages.
        var ordinary = path.Split('/')
            .Where(static word => word.Length < MinPathWord && word.All(char.IsAsciiLetterLower));
        var parts = Value.Split(Separators).Except(ordinary).Except(shown.Split(Separators))
            .Where(static part => part.Length >= MinPart && !SafeValues.IsAddress(part));
        return parts.Append(Value).SelectMany(static part => new[] { part, Uri.UnescapeDataString(part) })
            .Where(static part => part.Length >= (part.All(char.IsAsciiDigit) ? MinPart : MinValue));
    }

    public static List<ConfiguredValue> In(JsonNode? tree)
    {
        List<ConfiguredValue> found = [];
        Walk(tree, null, "", "", "", found);
        return found;
    }

    public static IEnumerable<JsonValue> Strings(JsonNode? node) => node switch
    {
        JsonObject members => members.SelectMany(static member => Strings(member.Value)),
        JsonArray items => items.SelectMany(Strings),
        JsonValue value when value.GetValueKind() == JsonValueKind.String => [value],
        _ => [],
    };

    /// <summary>Whether a word is unlikely to occur in an ordinary message.</summary>
    internal static bool IsUnusual(string part) =>
        part.Length >= (part.All(char.IsAsciiLetterLower) ? MinPathWord : MinServicePart)
            && !SafeValues.IsAddress(part);

    private static void Walk(
        JsonNode? node, string? container, string name, string pointer, string place, List<ConfiguredValue> found)
    {
        var inService = container is not null && ServiceFields.WithSecrets.Contains(container);
        if ((inService || container is null) && node is JsonValue url && ServiceFields.HasQuery(name, $"{url}"))
            found.Add(new(url, Query, name, pointer, place));
        if (inService && ServiceFields.IsPublic(name)) return;
        if (node is JsonValue value && container is not null && value.GetValueKind() == JsonValueKind.String)
            found.Add(new(value, container, name, pointer, place));
        if (node is JsonArray items)
        {
            // Headers count by their names, unless a name is repeated.
            var isNamed = inService && items.DistinctBy(ServiceMasks.NameOf).Count() == items.Count;
            for (var i = 0; i < items.Count; i++)
            {
                // In a list of another length, a position no longer identifies an argument.
                var id = (isNamed ? ServiceMasks.NameOf(items[i]) : (items[i] as JsonObject)?["id"]?.ToString())
                    ?? $"{i} of {items.Count}";
                Walk(items[i], container, "", $"{pointer}/{i}", $"{place}/{id}", found);
            }
        }

        if (node is not JsonObject members) return;
        foreach (var (key, member) in members)
        {
            var escaped = key.Replace("~", "~0", StringComparison.Ordinal).Replace("/", "~1", StringComparison.Ordinal);
            // In a snapshot, "command" is an operator's request.
            var opens = Containers.Contains(key) && (key != Command || member is JsonValue);
            Walk(member, container ?? (opens ? key : null), key, $"{pointer}/{escaped}",
                $"{place}/{key}", found);
        }
    }
}
