using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The result of <c>haproxy -c</c>.</summary>
/// <param name="Hash">Over all of them; null when the main file could not be read.</param>
/// <param name="Problem">What is wrong, with file and line, one sentence without a full stop;
/// null when nothing.</param>
/// <param name="At">When the check began, UTC.</param>
internal sealed record HaproxyFilesCheck(HaproxyFiles Files, string? Hash, OperationResult? Problem, DateTimeOffset At)
{
    private const string Alert = "[ALERT]";
    private const int KeptOutput = 16 * 1024;
    private const int MaxProblemLength = 500;
    private const int MaxConditionOutput = 120;

    /// <summary>Whether it was carried out; false when this machine had no process or memory for it.</summary>
    public bool WasRun { get; private init; } = true;

    /// <summary>All errors that HAProxy printed.</summary>
    public ImmutableArray<string> Alerts { get; private init; } = [];

    /// <summary>HAProxy's version, which it prints only beside errors.</summary>
    public Version? Version { get; private init; }

    /// <summary>Whether the configuration on the disk is still the one that was found good.</summary>
    public bool StillGood => Problem is null && !Files.HaveChanged;

    /// <param name="prepare">Runs between the hash and the validation.</param>
    public static HaproxyFilesCheck Run(HaproxySettings settings, ProgramRun programs,
        IReadOnlyList<string> environment, ProgramCall call, Action<HaproxyFiles>? prepare = null)
    {
        // The status is read first, so that a concurrent write does not count as validated.
        var at = DateTimeOffset.UtcNow;
        var files = HaproxyFiles.Find(settings.Config, environment);
        var hash = files.Hash();
        prepare?.Invoke(files);
        var problem = Check(settings, programs, environment, call, out var wasRun);
        var output = problem is null ? "" : call.Program?.Output ?? "";
        var version = output.Split("haproxy version is ", 2) is [_, var rest] ? rest.Split('-', '\n')[0] : null;
        output = Mask(output, settings);
        return new HaproxyFilesCheck(files, hash, problem, at)
        {
            WasRun = wasRun, Alerts = [.. output.Split(Alert).Skip(1).Select(static text => FirstError(Alert + text)),
                .. FatalWarnings(output)],
            Version = Version.TryParse(version, out var parsed) ? parsed : null,
        };
    }

    /// <summary>HAProxy's output without the values that it quotes from its files.</summary>
    public static string Mask(string output, HaproxySettings settings) => output.Length == 0 ? output
        : ProgramOutput.Mask(output, HaproxyFiles.Lines(HaproxyFiles.Parsed(settings.Config)));

    /// <summary>The first ALERT line, without its prefix.</summary>
    public static string FirstError(string output)
    {
        var lines = output.Split('\n');
        var at = Math.Max(
            0, Array.FindIndex(lines, static line => line.StartsWith(Alert, StringComparison.Ordinal)));
        var line = lines[at].TrimEnd();
        // From 3.0 on, the error of a certificate is on the next line.
        if (line.EndsWith(" :", StringComparison.Ordinal) && at + 1 < lines.Length) line += " " + lines[at + 1].Trim();
        var end = line.IndexOf(" : ", StringComparison.Ordinal);
        if (line.StartsWith('[') && end > 0) line = line[(end + 3)..];
        if (line.StartsWith("config : ", StringComparison.Ordinal)) line = line["config : ".Length..];
        return Shortened(line.Trim().TrimEnd('.'));
    }

    private static IEnumerable<string> FatalWarnings(string output) =>
        !output.Contains("'zero-warning'", StringComparison.Ordinal) ? [] : output.Split('\n')
            .Where(static line => line.StartsWith("[WARNING]", StringComparison.Ordinal)).Select(FirstError);

    private static string Shortened(string text, int longest = MaxProblemLength) =>
        text.Length <= longest ? text : text[..longest] + "…";

    // Shortens "parsing [/etc/haproxy/haproxy.cfg:24] : ..." to "line 24: ...".
    private static WaitCondition Condition(string config, string error)
    {
        var begin = error.IndexOf($"[{config}:", StringComparison.Ordinal);
        var end = begin < 0 ? -1 : error.IndexOf(']', begin);
        if (end > 0)
            error = $"line {error[(begin + config.Length + 2)..end]}: {error[(end + 1)..].TrimStart(' ', ':')}";
        return HaproxyFileMessages.HaproxyValidationCondition(
            config, Shortened(error.Replace(" : ", ": ", StringComparison.Ordinal), MaxConditionOutput));
    }

    // Each of these problems can end without the cluster: a name resolves, or a file is written.
    private static OperationResult? Check(HaproxySettings settings, ProgramRun programs,
        IReadOnlyList<string> environment, ProgramCall call, out bool wasRun)
    {
        string Remedy(string parameter) =>
            settings.Unit is { } unit ? $"correct the unit {unit}" : $"set the parameter {parameter}";
        wasRun = true;
        if (!File.Exists(settings.Binary))
        {
            return new(OperationOutcome.NotInstalled,
                $"{settings.Binary} is missing on this node: install HAProxy, or {Remedy("binary")}.",
                HaproxyFileMessages.HaproxyFileCondition(settings.Binary));
        }

        if (Array.Find(settings.ConfigPaths, static path => !File.Exists(path) && !Directory.Exists(path))
            is { } missing)
        {
            return new(OperationOutcome.NotInstalled,
                $"{missing} is missing on this node: copy it to this node, or {Remedy("config")}.",
                HaproxyFileMessages.HaproxyFileCondition(missing));
        }

        var end = programs.Run(call, settings.Binary, settings.CheckArguments, environment, "-c",
            new OutputExcerpt(KeptOutput));
        if (end.Failure is { } failure)
        {
            WaitCondition missingResource = failure.WaitsFor;
            wasRun = missingResource.IsNone;
            var output = Shortened(failure.Output);
            return failure with
            {
                Output = output, WaitsFor = wasRun ? Condition(settings.ConfigPaths[0], output) : missingResource,
            };
        }

        if (end.Code == 0) return null;
        var error = FirstError(Mask(end.Output, settings));
        return OperationResult.Waiting(
            Condition(settings.ConfigPaths[0], error),
            HaproxyFileMessages.HaproxyValidationFailed(settings.Config, error).Text);
    }
}
