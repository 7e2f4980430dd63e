using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// The log of one OCF operation. Many agents report why they failed only through <c>ocf_log</c>, which prints nothing
/// when a log file or syslog is configured. Without a log file the operation gets a temporary debug log.
/// </summary>
internal sealed class OcfLog : IDisposable
{
    private const string NoDebugLog = "HA_DEBUGLOG=/dev/null";
    private const int TailBytes = 64 * 1024, MaxErrorLength = 500;
    private static readonly string[] Levels = ["ERROR: ", "CRIT: "];

    private readonly string? path;
    private readonly bool isTemporary;

    public OcfLog(ScriptEnvironment environment, string resource)
    {
        path = Configured(environment, "HA_LOGFILE=") ?? Configured(environment, "HA_DEBUGLOG=");
        if (path is not null || environment.RecordFile(resource, ".log") is not { } file) return;
        try
        {
            Directory.CreateDirectory(environment.RecordDirectory!);
            // One byte, so that a full disk fails here and not in the agent.
            File.WriteAllBytes(file, "\n"u8);
            (path, isTemporary) = (file, true);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            // The operation runs without it.
        }
    }

    /// <summary>The environment that makes an agent write to this log.</summary>
    public IReadOnlyList<string> Apply(IReadOnlyList<string> variables) => !isTemporary ? variables
        : [.. variables.Select(variable => variable == NoDebugLog ? $"HA_DEBUGLOG={path}" : variable)];

    /// <summary>The last error that the agent with this process id has logged; null if there is none.</summary>
    public string? LastError(string resource, int process)
    {
        var line = Tail().Split('\n').LastOrDefault(line =>
            line.Contains($"({resource})[{process}]:", StringComparison.Ordinal) && AfterLevel(line) is not null);
        return line is null || AfterLevel(line) is not { Length: > 0 } error ? null
            : error.Length <= MaxErrorLength ? error : error[..MaxErrorLength] + "…";
    }

    public void Dispose()
    {
        // The next operation truncates it.
        if (isTemporary) FileErrors.Ignore(() => File.Delete(path!));
    }

    private static string? Configured(ScriptEnvironment environment, string prefix) => environment.Variables
        .Where(variable => variable.StartsWith(prefix, StringComparison.Ordinal))
        .Select(variable => variable[prefix.Length..])
        .FirstOrDefault(static file => file.Length > 0 && file != "/dev/null");

    private static string? AfterLevel(string line) =>
        line.Split(Levels, 2, StringSplitOptions.None) is [_, var text] ? text.Trim() : null;

    private string Tail()
    {
        // Opening a pipe or a terminal could block.
        if (path is null || FileStatus.Of(path) is not { IsFile: true }) return "";
        try
        {
            using var file = File.OpenHandle(path, share: FileShare.ReadWrite | FileShare.Delete);
            var buffer = new byte[TailBytes];
            var length = RandomAccess.Read(file, buffer, Math.Max(0, RandomAccess.GetLength(file) - TailBytes));
            return Encoding.UTF8.GetString(buffer, 0, length);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
