using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Programs;

/// <summary>Runs <c>nft</c> (nftables), which blocks for some milliseconds.</summary>
internal static class PacketFilter
{
    private const string Program = "/usr/sbin/nft";
    private const int MaxListed = 64 * 1024;
    private static readonly string[] Variables = ["PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LANG=C"];

    /// <summary>Why <c>nft</c> cannot be run; null if it can.</summary>
    public static string? Lack => File.Exists(Program) ? null : $"{Program} is missing: install nftables";

    /// <summary>Applies an nftables script atomically.</summary>
    /// <returns>The error, or null on success.</returns>
    public static string? Run(string script, TimeSpan timeout)
    {
        if (Lack is { } lack) return lack;
        try
        {
            using var input = ProgramInput.Of(script);
            var errno = ChildProcess.Start(Program, ["-f", "-"], Variables, out var child,
                excerpt: new OutputExcerpt(MaxListed), input: input);
            if (child is null) return $"{Program} could not be started: {Errno.Text(errno)}";
            using (child)
            {
                var exit = child.Wait(timeout);
                if (exit.End == ChildEnd.TimedOut) return $"{Program} timed out after {timeout.TotalSeconds} s";
                return exit is { End: ChildEnd.Exited, Code: 0 } ? null
                    : $"{Program} rejected the rules; output: {exit.Output.Split('\n')[0]}";
            }
        }
        catch (IOException lacking)
        {
            return lacking.Message;
        }
    }
}
