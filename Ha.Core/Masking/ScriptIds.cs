using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ha.Core.Masking;

/// <summary>
/// An id from <c>haresources</c> contains the arguments of its script: <c>db::root::hunter2</c>. Such an id gets an
/// alias, <c>db::***</c> and then <c>db::***2</c>, which requests can use in its place.
/// </summary>
public sealed partial class ScriptIds
{
    public const string Marker = "::" + SafeValues.Mask;
    public static readonly ScriptIds None = new([]);

    private readonly Dictionary<string, string> ids;
    private readonly Replacements aliases = new();

    private ScriptIds(Dictionary<string, string> ids)
    {
        this.ids = ids;
        foreach (var (alias, id) in ids) aliases.Add(id, alias);
    }

    public IReadOnlyDictionary<string, string> ByAlias => ids;

    public static ScriptIds Of(JsonNode? document)
    {
        var resources = (document as JsonObject)?["resources"] as JsonArray ?? [];
        return new(resources.Select(static resource => (resource as JsonObject)?["id"]?.ToString() ?? "")
            .Where(HasPrivateArguments).GroupBy(static id => id[..id.IndexOf("::", StringComparison.Ordinal)])
            .SelectMany(static script => script.Select((id, index) =>
                KeyValuePair.Create($"{script.Key}{Marker}{(index == 0 ? "" : $"{index + 1}")}", id)))
            .ToDictionary());
    }

    public static bool HasPrivateArguments(string id) => ScriptCall().IsMatch(id) && !PublicCall().IsMatch(id);

    /// <summary>Masks the arguments of ids that have no alias, such as those in old events.</summary>
    public static string MaskUnknown(string text) => !text.Contains("::", StringComparison.Ordinal) ? text
        : CallInText().Replace(text, static call =>
            HasPrivateArguments(call.Value) ? call.Groups["script"].Value + Marker : call.Value);

    /// <summary>Replaces the ids in a text by their aliases.</summary>
    public string WithAliases(string text) =>
        text.Contains("::", StringComparison.Ordinal) ? aliases.Apply(text) : text;

    /// <summary>Masks the arguments of every id in a text.</summary>
    public string Mask(string text) => MaskUnknown(WithAliases(text));

    /// <summary>Replaces the aliases in a text by the real ids.</summary>
    public string Resolve(string text) => !text.Contains(Marker, StringComparison.Ordinal) ? text
        : Alias().Replace(text, alias => ids.GetValueOrDefault(alias.Value, alias.Value));

    // The first group of an IPv6 address is not a script.
    [GeneratedRegex(@"^(?![0-9a-f]{1,4}::[0-9a-f:.]*([/%,]|\z))[\w.+@-]+::.", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex ScriptCall();

    // Scripts of Heartbeat whose arguments are addresses, devices, paths and units; mount options are not among them.
    [GeneratedRegex(@"^(IPaddr2?|IPv6addr|IPsrcaddr|SendArp|systemd|Filesystem|drbddisk|LVM|Raid1|LinuxSCSI|ServeRAID"
        + @"|ldirectord|LVSSyncDaemonSwap|portblock|Delay|Xinetd|apache)::[\w./:@%-]+\z",
        RegexOptions.ExplicitCapture, SafeValues.TimeoutMs)]
    private static partial Regex PublicCall();

    [GeneratedRegex(@"(?<![\w.+@:\[-])(?<script>[\w.+@-]+)::(?!\*\*\*)\S*[^\s.,;:)'""`]",
        SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex CallInText();

    [GeneratedRegex(@"(?<![\w.+@-])[\w.+@-]+::\*\*\*\d*", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex Alias();
}
