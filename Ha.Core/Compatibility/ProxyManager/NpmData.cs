namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>The content of a copy of Nginx Proxy Manager's data.</summary>
/// <param name="Tables">The rows of each table, with every value as text.</param>
/// <param name="Files">
/// The configuration files, such as <c>nginx/proxy_host/3.conf</c>, <c>nginx/custom/http.conf</c> and
/// <c>renewal/npm-2.conf</c>, and under names such as <c>npm-2</c> each certificate with its key.
/// </param>
public sealed record NpmData(
    ILookup<string, Dictionary<string, string>> Tables, IReadOnlyDictionary<string, string> Files)
{
    public static ImmutableArray<string> HostTables { get; } = ["proxy_host", "redirection_host", "dead_host"];

    public static ImmutableArray<string> AllTables { get; } =
    [
        .. HostTables, "stream", "access_list", "access_list_auth", "access_list_client", "certificate", "setting",
        "user",
    ];

    /// <summary>The rows that are not deleted, in the order of their creation.</summary>
    internal IEnumerable<NpmRow> Rows(string table) => Tables[table].Select(fields => new NpmRow(table, fields))
        .Where(static row => !row.Flag("is_deleted")).OrderBy(static row => row.Id);
}

/// <summary>What an import needs besides the data.</summary>
/// <param name="Addresses">The virtual IPs on which the services listen.</param>
/// <param name="Hash">Hashes a password.</param>
/// <param name="NamesOf">The names that a certificate with its key covers; null if the cluster would reject it.</param>
public sealed record NpmSettings(
    ImmutableArray<string> Addresses, Func<string, string> Hash, Func<string, ImmutableArray<string>?> NamesOf)
{
    /// <summary>What replaces a server's host, or its host and port.</summary>
    public ImmutableDictionary<string, string> Servers { get; init; } = ImmutableDictionary<string, string>.Empty;
}

/// <summary>A row, or a JSON object in one. A column that its version lacks is empty.</summary>
internal sealed class NpmRow(string table, Dictionary<string, string> fields)
{
    public string Table => table;

    public int Id => Number("id");

    public string Subject => $"{table.Replace('_', ' ')} {Id}";

    public string Text(string name) => fields.GetValueOrDefault(name, "");

    public int Number(string name) => Unsigned.Parse<int>(Text(name)) ?? 0;

    public bool Flag(string name) => Text(name) is not ("" or "0" or "false" or "[]" or "{}" or "null");

    public bool IsOff(string name) => Text(name) is "0" or "false";

    /// <summary>The columns that have a value, other than these.</summary>
    public List<string> SetBesides(string known) => [.. fields.Keys.Except(known.Split(' ')).Where(Flag)];

    /// <summary>The items of a JSON array; null if it is damaged.</summary>
    public List<string>? Items(string name) => !Flag(name) ? []
        : Parse(Text(name), static array => array.EnumerateArray().Select(TextOf).ToList());

    public NpmRow Meta => Nested(Text("meta")) ?? new(table, []);

    /// <summary>Null unless the text is a JSON object.</summary>
    public NpmRow? Nested(string json) => Parse(json, members => new NpmRow(table, members.EnumerateObject()
        .GroupBy(static member => member.Name, static member => TextOf(member.Value))
        .ToDictionary(static values => values.Key, static values => values.Last())));

    private static string TextOf(JsonElement value) => value.ValueKind == JsonValueKind.String ? value.GetString()!
        : value.ValueKind == JsonValueKind.Null ? "" : value.GetRawText();

    private static T? Parse<T>(string json, Func<JsonElement, T> read) where T : class
    {
        try
        {
            return read(JsonElement.Parse(json));
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}
