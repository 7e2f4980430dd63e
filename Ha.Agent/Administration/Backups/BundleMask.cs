using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ha.Core.Masking;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Backups;

/// <summary>
/// Masks the content of a support bundle by the rules that ha-api applies to a read-only token
/// (docs/internals/secret-masking.md), and also the keys and tokens that only root can read.
/// </summary>
internal sealed partial class BundleMask
{
    // The arguments of all other directives, such as stonith_host, respawn and env, can hold a password.
    private static readonly string[] SafeDirectives =
        ("node keepalive deadtime warntime initdead deadping udpport ucast ucast6 bcast mcast mcast6 serial baud ping "
        + "ping_group auto_failback nice_failback logfile debugfile logfacility use_logd debug watchdog realtime "
        + "rtprio cluster compression compression_threshold hopfudge uuidfrom hbgenmethod msgfmt crm pacemaker "
        + "autojoin arp_rate").Split(' ');

    private const int MinSecretLength = 3;

    private readonly Replacements values = new();
    private readonly bool isComplete;

    /// <param name="documents">The kept versions of the cluster configuration; empty if they cannot be read.</param>
    /// <param name="nodes">The names of the nodes, which stay visible.</param>
    public BundleMask(IReadOnlyList<JsonNode?> documents, IEnumerable<string> secrets, IEnumerable<string> nodes)
    {
        var configured = documents.SelectMany(ConfiguredValue.In).ToList();
        foreach (var secret in configured.SelectMany(static value => value.Parts()).Concat(secrets)
            .Where(static secret => secret.Length >= MinSecretLength)) values.Add(secret, SafeValues.Mask);
        foreach (var node in nodes) values.Add(node, node);
        isComplete = documents.Count > 0 && !values.IsIncomplete;
    }

    /// <summary>Masks a log or the output of a command.</summary>
    public string Text(string text) => Lines(text, Message);

    /// <summary>Masks a cluster configuration, a snapshot or an event.</summary>
    public string Json(JsonNode? tree, bool indented = true)
    {
        foreach (var value in ConfiguredValue.In(tree)) value.Set(value.Masked);
        foreach (var value in ConfiguredValue.Strings(tree).ToList())
        {
            var text = value.GetValue<string>();
            // What a program or a server printed can hold secrets that no configuration names.
            var isOutput = text.Length > 0 && value.Parent is JsonObject
                && value.GetPropertyName() is "output" or "description" or "hash";
            JsonNodes.Replace(value, isOutput ? SafeValues.Mask : Message(text));
        }

        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer, new JsonWriterOptions
        {
            Indented = indented, Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        }))
        {
            tree?.WriteTo(writer);
        }

        return System.Text.Encoding.UTF8.GetString(buffer.ToArray()) + "\n";
    }

    /// <summary>Masks a list of file sets or certificates, which also has commands and their output.</summary>
    public string Managed(JsonNode? tree)
    {
        foreach (var value in ConfiguredValue.Strings(tree).ToList())
        {
            var isFreeText = value.Parent is JsonArray words
                ? words.GetPropertyName() is "validate" or "reload" && value.GetElementIndex() > 0
                : value.GetPropertyName() is "message" or "problem" or "email" or "directoryCa";
            if (isFreeText) JsonNodes.Replace(value, SafeValues.Mask);
        }

        return Json(tree);
    }

    public static string HaCf(string text) => Lines(text, static line => Tokens(line) switch
    {
        [] => "",
        [var directive, ..] words when SafeDirectives.Contains(directive) => string.Join(' ', words),
        [("stonith" or "stonith_host" or "respawn" or "failfast" or "env" or "apiauth") and var directive, ..] =>
            $"{directive} {SafeValues.Mask}",
        _ => SafeValues.Mask,
    });

    public static string HaResources(string text) =>
        Lines(text, static line => ScriptIds.MaskUnknown(string.Join(' ', Tokens(line))));

    public static string Haproxy(string text) => Lines(text, HaproxyLines.Mask);

    /// <summary>The keys in authkeys, also inactive and commented ones.</summary>
    public static IEnumerable<string> KeysIn(string authKeys) => authKeys.Split('\n')
        .Select(static line => line.TrimStart('#', ' ').Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries))
        .Where(static words => words.Length > 2 && words[0].All(char.IsAsciiDigit))
        .SelectMany(static words => words[2..]);

    /// <summary>The arguments of the directives in ha.cf that <see cref="HaCf"/> masks.</summary>
    public static IEnumerable<string> ArgumentsIn(string haCf) => haCf.Split('\n').Select(Tokens)
        .Where(static words => words.Length > 0 && !SafeDirectives.Contains(words[0]))
        .SelectMany(static words => words.Skip(1).SelectMany(static word => word.Split('=', 2)))
        .Where(static word => !SafeValues.IsAddress(word) && !word.StartsWith('/'));

    private string Message(string text)
    {
        text = Quotations.MaskConfiguration(Quotations.MaskOutput(Token().Replace(text, SafeValues.Mask)));
        text = Quotations.MaskShortenedTokens(ScriptIds.MaskUnknown(values.Apply(text)));
        return isComplete ? text : Quotations.MaskAll(text);
    }

    private static string[] Tokens(string line) =>
        line.Split('#', 2)[0].Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries);

    private static string Lines(string text, Func<string, string> mask) =>
        string.Join('\n', text.Split('\n').Select(mask));

    // API tokens and webhook keys: the journal can still have the token that an earlier release logged.
    [GeneratedRegex(@"\b(ha|whsec)_[a-z0-9+/=_-]{20,}", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex Token();
}
