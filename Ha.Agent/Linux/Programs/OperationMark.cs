using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Programs;

/// <summary>
/// A number that identifies the descendants of one operation, on hosts without control groups too. They inherit it in
/// the environment, and as the limit of file locks, which Linux has not enforced since 2.4: daemons such as nginx
/// overwrite their environment with their process title.
/// </summary>
internal readonly record struct OperationMark(long Value)
{
    private const int FileLocks = 10;

    /// <summary>The NAME=value entry for the program's environment.</summary>
    public string Entry => string.Create(CultureInfo.InvariantCulture, $"HA_OPERATION={Value}");

    /// <summary>A new mark, far above any real limit.</summary>
    public static OperationMark Create() => new(Random.Shared.NextInt64(1L << 60, 1L << 62));

    /// <summary>Marks a program that was just started.</summary>
    public unsafe void Apply(int process)
    {
        var limit = stackalloc ulong[] { (ulong)Value, ulong.MaxValue };
        _ = Libc.SetLimit(process, FileLocks, limit, null);
    }

    /// <param name="lowest">Processes with a lower id are not examined.</param>
    public List<ProcessStatus> Find(int lowest = 0)
    {
        var found = new List<ProcessStatus>();
        var entry = Encoding.ASCII.GetBytes(Entry + '\0');
        var limit = Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $" {Value} "));
        foreach (var id in ProcessTable.Ids().Where(id => id > 1 && id >= lowest && id != Environment.ProcessId))
        {
            if ((Contains($"/proc/{id}/limits", limit) || Contains($"/proc/{id}/environ", entry))
                && ProcessStatus.Read(id) is { } process) found.Add(process);
        }

        return found;
    }

    private static bool Contains(string file, byte[] text) =>
        FileErrors.OrDefault(() => File.ReadAllBytes(file).AsSpan().IndexOf(text) >= 0);
}
