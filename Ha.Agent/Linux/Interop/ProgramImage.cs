using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Linux.Interop;

/// <summary>This program's file in memory.</summary>
internal static partial class ProgramImage
{
    private const int DontNeed = 4;

    /// <summary>
    /// Unmaps the pages of its constants, which return when they are read. Most are read only by the start: the packed
    /// tables of the runtime, and the data of the command line. Code stays, so that a failover does not wait for it.
    /// </summary>
    /// <remarks>It has no effect on locked memory.</remarks>
    public static void ReleaseConstants()
    {
        var mappings = FileErrors.OrDefault(static () => File.ReadAllLines("/proc/self/smaps")) ?? [];
        if (FindConstants(mappings, Environment.ProcessPath ?? "") is var (start, length))
            _ = madvise(start, length, DontNeed);
    }

    /// <summary>The largest read-only mapping of a program that its file can restore; null if there is none.</summary>
    /// <param name="mappings">The lines of <c>/proc/self/smaps</c>.</param>
    public static (nuint Start, nuint Length)? FindConstants(IEnumerable<string> mappings, string program)
    {
        (nuint Start, nuint Length)? current = null, largest = null;
        foreach (var fields in mappings.Select(static line =>
            line.Split(' ', 6, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)))
        {
            if (fields is [var range, "r--p", _, _, _, var path] && path == program
                && range.Split('-') is [var start, var end]) current = (Address(start), Address(end) - Address(start));
            if (fields is not ["Anonymous:", var modified, _]) continue;
            // The loader and the runtime write to some pages before they protect them.
            if (modified == "0" && current?.Length > (largest?.Length ?? 0)) largest = current;
            current = null;
        }

        return largest;
    }

    private static nuint Address(string text) =>
        nuint.Parse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    [LibraryImport("libc.so.6")]
    private static partial int madvise(nuint start, nuint length, int advice);
}
