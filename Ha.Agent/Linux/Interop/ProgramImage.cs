using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Linux.Interop;

/// <summary>This program's file in memory.</summary>
internal static partial class ProgramImage
{
    public const string Constants = "r--p", Code = "r-xp";

    private const int DontNeed = 4;

    /// <summary>
    /// Unmaps the pages of its constants, which return when they are read. Most are read only by the start: the packed
    /// tables of the runtime, and the data of the command line. Code stays, so that a failover does not wait for it.
    /// </summary>
    /// <remarks>It has no effect on locked memory.</remarks>
    public static void ReleaseConstants() => Release(Constants);

    /// <summary>Unmaps its code too, for a service that runs little of it after the start.</summary>
    public static void ReleaseAll() => Release(Constants, Code);

    /// <summary>The largest such mapping of a program that its file can restore; null if there is none.</summary>
    /// <param name="mappings">The lines of <c>/proc/self/smaps</c>.</param>
    public static (nuint Start, nuint Length)? Find(IEnumerable<string> mappings, string program, string permissions)
    {
        (nuint Start, nuint Length)? current = null, largest = null;
        foreach (var fields in mappings.Select(static line =>
            line.Split(' ', 6, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)))
        {
            if (fields is [var range, var access, _, _, _, var path] && (path, access) == (program, permissions)
                && range.Split('-') is [var start, var end]) current = (Address(start), Address(end) - Address(start));
            if (fields is not ["Anonymous:", var modified, _]) continue;
            // The loader and the runtime write to some pages before they protect them.
            if (modified == "0" && current?.Length > (largest?.Length ?? 0)) largest = current;
            current = null;
        }

        return largest;
    }

    private static void Release(params string[] kinds)
    {
        var mappings = FileErrors.OrDefault(static () => File.ReadAllLines("/proc/self/smaps")) ?? [];
        foreach (var found in Array.ConvertAll(kinds, kind => Find(mappings, Environment.ProcessPath ?? "", kind)))
        {
            if (found is var (start, length)) _ = madvise(start, length, DontNeed);
        }
    }

    private static nuint Address(string text) =>
        nuint.Parse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    [LibraryImport("libc.so.6")]
    private static partial int madvise(nuint start, nuint length, int advice);
}
