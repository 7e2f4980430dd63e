namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>Collects sections and files, and quotes values for HAProxy's parser.</summary>
internal sealed class HaproxyWriter(string directory)
{
    private const int NetworksPerLine = 8;

    private readonly List<RenderedSection> sections = [];
    private readonly Dictionary<string, string> files = new(StringComparer.Ordinal);
    private readonly StringBuilder text = new();
    private string name = "";
    private string? markDirective;

    /// <summary>One word. Single quotes turn off variables, escapes and comments.</summary>
    public static string Quote(string value) => $"'{value.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <summary>One word that stays literal where HAProxy expects a log format.</summary>
    public static string Literal(string value) => Quote(value.Replace("%", "%%", StringComparison.Ordinal));

    /// <summary>The appended slash lets /api/ match /api and /api/users, but not /apiary.</summary>
    public static string PathBegins(string prefix) => $"{{ path,concat(/) -m beg {Quote(prefix)} }}";

    /// <summary>The end of a rule that needs all these conditions. Empty ones are omitted.</summary>
    public static string If(params IEnumerable<string> conditions) =>
        string.Join(' ', conditions.Where(static term => term.Length > 0)) is [_, ..] all ? $" if {all}" : "";

    /// <summary>A duration of the cluster configuration in HAProxy's units.</summary>
    public static string Duration(string duration) => duration.Replace("min", "m", StringComparison.Ordinal);

    /// <summary>The longest of some durations, in HAProxy's units.</summary>
    public static string Longest(params IEnumerable<string> durations) =>
        Duration(durations.MaxBy(DurationText.TryParse)!);

    /// <summary>The directive of the rules for a request, or in other modes than HTTP for a connection.</summary>
    public static string RequestRules(ServiceMode? mode) =>
        mode is null or ServiceMode.Http ? "http-request" : "tcp-request content";

    public void Begin(string keyword, string sectionName = "")
    {
        EndSection();
        (name, markDirective) = (sectionName, null);
        text.Append($"{keyword} {sectionName}".TrimEnd()).Append('\n');
    }

    public void Line(string line) => text.Append("    ").Append(line).Append('\n');

    /// <summary>Names the rule of the following lines, for the log entry of a request that they end.</summary>
    public void Mark(RequestRule rule, ServiceMode? mode = null)
    {
        markDirective = RequestRules(mode);
        Line($"{markDirective} set-var({RequestLogFormat.MarkVariable}) str({rule})");
    }

    /// <summary>A request that gets here has passed all marked rules of the section.</summary>
    public void ClearMark()
    {
        if (markDirective is not null) Line($"{markDirective} unset-var({RequestLogFormat.MarkVariable})");
    }

    /// <summary>Adds a file, and returns its absolute path.</summary>
    public string AddFile(string relativePath, string content)
    {
        var path = $"{directory}/{relativePath.Replace(':', '_')}";
        files.Add(path, content);
        return path;
    }

    /// <summary>Adds a file that is named after its content, which makes a change visible in the diff.</summary>
    public string AddSharedFile(string prefix, string extension, string content)
    {
        var path = $"{directory}/{prefix}-{ProxyNames.Digest(content)}.{extension}";
        files[path] = content;
        return path;
    }

    /// <summary>Loads one of the embedded Lua scripts.</summary>
    public void LoadScript(string script)
    {
        using var source = new System.IO.StreamReader(
            typeof(HaproxyWriter).Assembly.GetManifestResourceStream($"{script}.lua")!);
        Line($"lua-load {Quote(AddSharedFile($"scripts/{script}", "lua", source.ReadToEnd()))}");
    }

    public string AddAuthorities(string pem) => AddSharedFile("lists/authorities", "pem", pem.Trim() + "\n");

    /// <summary>Defines a named condition for an address, by default the client's.</summary>
    public void Networks(string acl, ImmutableArray<string> networks, string sample = "src")
    {
        foreach (var chunk in networks.Chunk(NetworksPerLine)) Line($"acl {acl} {sample} {string.Join(' ', chunk)}");
    }

    public RenderedServices Finish()
    {
        EndSection();
        return new([.. sections], files.ToImmutableSortedDictionary(StringComparer.Ordinal));
    }

    private void EndSection()
    {
        if (text.Length > 0) sections.Add(new(name, text.ToString()));
        text.Clear();
    }
}
