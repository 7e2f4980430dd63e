using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>An HAProxy as configured: <c>builtin:haproxy</c>.</summary>
internal sealed record HaproxySettings
{
    private readonly string configured = "";

    /// <summary>The systemd service that runs it; null if the agent starts the program itself.</summary>
    public string? Unit { get; init; }

    /// <summary>The command line of that unit, which determines the paths; null until it has been read.</summary>
    public UnitCommand? Command { get; init; }

    public HaproxySettings AsConfigured() => this with { Command = null };

    /// <summary>Configuration files and directories, separated by spaces.</summary>
    public required string Config { get => string.Join(' ', ConfigPaths); init => configured = value; }

    public string MainPath => GivenPaths.First();

    public GeneratedLayout Generated => GeneratedLayout.Beside(MainPath);

    public bool HasServices => File.Exists(Generated.ServicesFile);

    public IEnumerable<string> UserPaths => GivenPaths.Where(path => path != Generated.Directory);

    /// <summary>The directories in which its files can be managed.</summary>
    public IEnumerable<string> Directories => UserPaths.Append(Generated.Directory)
        .Select(static path => Path.GetDirectoryName(path) is { } parent && Confinement.IsServiceDirectory(parent)
            ? parent : path).Distinct();

    /// <summary>The paths in <see cref="Config"/>; the generated ones are last.</summary>
    public string[] ConfigPaths => HasServices ? [.. UserPaths, Generated.Directory] : [.. UserPaths];

    /// <summary>The arguments that make HAProxy read them, and by a reload also services that come later.</summary>
    public IEnumerable<string> ConfigArguments =>
        (Directory.Exists(Generated.Directory) ? UserPaths.Append(Generated.Directory) : UserPaths)
        .SelectMany(static path => new[] { "-f", path });

    /// <summary>The arguments that check the configuration. Options such as <c>-L</c> affect the result.</summary>
    public IReadOnlyList<string> CheckArguments => Command is null ? ["-c", .. ConfigArguments]
        : ["-c", .. Command.Arguments.Where(static word => word != "-q"), .. Command.MissingArguments()];

    public required string Binary { get => Command?.Program ?? field; init; }

    /// <summary>Socket of its master. By this path all its processes are known.</summary>
    public required string Socket { get => Command?.Socket ?? field; init; }

    /// <summary>The URL that the monitor requests through HAProxy, if any.</summary>
    public HaproxyCheckUrl? CheckUrl { get; init; }

    public TimeSpan CheckInterval { get; init; } =
        TimeSpan.FromMilliseconds(HaproxyParameters.CheckInterval.Preset);

    public TimeSpan CheckTimeout { get; init; } = TimeSpan.FromMilliseconds(HaproxyParameters.CheckTimeout.Preset);

    /// <summary>How long sessions may go on at a stop.</summary>
    public TimeSpan StopGrace { get; init; } = TimeSpan.FromSeconds(HaproxyParameters.StopGrace.Preset);

    private IEnumerable<string> GivenPaths => Command?.ConfigPaths ?? HaproxyParameters.ConfigPaths(configured);

    /// <summary>Its NAME=value entries: those of the unit override those that every program gets.</summary>
    public IReadOnlyList<string> EnvironmentWith(IReadOnlyList<string> common) => Command is null ? common
        : [.. Command.Environment.Concat(common)
            .DistinctBy(static entry => entry.Split('=')[0], StringComparer.Ordinal)];

    public static bool Knows(ResourceDefinition definition) => definition is { Class: "builtin", Type: "haproxy" };

    /// <summary>Null if the definition is invalid. The problem has no final period.</summary>
    public static HaproxySettings? Read(ResourceDefinition resource, string socketDirectory, out string problem)
    {
        var values = resource.Parameters;
        string? Text(string name) => values.GetValueOrDefault(name)?.Trim() is { Length: > 0 } text ? text : null;
        problem = "";
        if (values.Keys.FirstOrDefault(static name => !HaproxyParameters.Names.Contains(name)) is { } foreign)
        {
            problem = $"builtin:haproxy has no parameter '{foreign}'; "
                + $"valid parameters are {string.Join(", ", HaproxyParameters.Names)}";
            return null;
        }

        var socket = Text(HaproxyParameters.Socket) ?? Path.Combine(socketDirectory, FileName(resource.Id) + ".sock");
        var url = Text(HaproxyParameters.CheckUrl);
        var settings = new HaproxySettings
        {
            Unit = Text(HaproxyParameters.Unit),
            Config = Text(HaproxyParameters.Config) ?? HaproxyParameters.DefaultConfig,
            Binary = Text(HaproxyParameters.Binary) ?? HaproxyParameters.DefaultBinary,
            Socket = socket,
            CheckUrl = url is null ? null : HaproxyParameters.ReadUrl(url),
            CheckInterval = TimeSpan.FromMilliseconds(Number(HaproxyParameters.CheckInterval, ref problem)),
            CheckTimeout = TimeSpan.FromMilliseconds(Number(HaproxyParameters.CheckTimeout, ref problem)),
            StopGrace = TimeSpan.FromSeconds(Number(HaproxyParameters.StopGrace, ref problem)),
        };
        if (settings.GivenPaths.Append(settings.Binary).Append(socket).FirstOrDefault(static path =>
            !HaproxyParameters.IsPath(path)) is { } bad) problem = $"'{bad}' is not an absolute path";
        if (settings.Unit is { } unit && !HaproxyParameters.IsUnit(unit))
            problem = $"'{unit}' is not the name of a systemd service";
        if (socket.Length > HaproxyParameters.MaxSocketLength)
        {
            problem = $"the socket path {socket} is longer than {HaproxyParameters.MaxSocketLength} characters; "
                + "set the parameter socket to a shorter path";
        }

        if (url is not null && settings.CheckUrl is null)
            problem = $"check_url '{url}' must have the form http://ADDRESS:PORT/PATH, with an IP address";
        return problem.Length == 0 ? settings : null;

        int Number(WholeNumber number, ref string wrong)
        {
            if (Text(number.Name) is not { } text) return number.Preset;
            if (Unsigned.TryParse(text, out int value) && value >= number.Min && value <= number.Max) return value;
            wrong = $"{number.Name} '{text}' is not an integer from {number.Min} to {number.Max}";
            return number.Preset;
        }
    }

    // Ids of resources may hold what paths may not.
    private static string FileName(string id) =>
        string.Concat(id.Select(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.' ? c : '_'));
}
