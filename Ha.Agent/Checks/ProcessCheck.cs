using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Catalog;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Checks;

/// <summary>Whether processes run, from /proc.</summary>
internal sealed class ProcessCheck : ICheckKind
{
    private const int MaxPidFileLength = 64;

    /// <summary>The kernel truncates process names to this length.</summary>
    private const int MaxNameLength = 15;

    public CheckFinding Probe(CheckAttempt attempt) =>
        attempt.Check.Parameters.TryGetValue(CheckParameters.PidFile, out var file) ? ByFile(file) : ByName(attempt);

    private static CheckFinding ByFile(string path)
    {
        using var file = File.OpenRead(path);
        Span<byte> text = stackalloc byte[MaxPidFileLength];
        var length = file.ReadAtLeast(text, MaxPidFileLength, throwOnEndOfStream: false);
        if (!Unsigned.TryParse(Encoding.ASCII.GetString(text[..length]).Trim(), out int process) || process <= 0)
            return CheckFinding.Bad(CheckResultMessages.ProcessCheckPidFileInvalid(path));
        return StateOf(process) switch
        {
            null => CheckFinding.Bad(CheckResultMessages.ProcessCheckPidGone(process, path, isZombie: false)),
            { State: 'Z' or 'X' } =>
                CheckFinding.Bad(CheckResultMessages.ProcessCheckPidGone(process, path, isZombie: true)),
            _ => CheckFinding.Good(CheckResultMessages.ProcessCheckPidRunning(process)),
        };
    }

    private static CheckFinding ByName(CheckAttempt attempt)
    {
        var (name, command) = (attempt.Check.Target, CommandSyntax.Split(attempt.Parameter(CheckParameters.Command)));
        var min = int.Parse(attempt.Parameter(CheckParameters.MinProcesses, "1"), CultureInfo.InvariantCulture);
        var found = 0;
        var zombies = 0;
        foreach (var process in ProcessTable.Ids())
        {
            if (attempt.Left == TimeSpan.Zero) throw new TimeoutException();
            if (StateOf(process) is not { } state || !(command.IsEmpty ? IsNamed(process, state.Name, name)
                : Runs(process, command, attempt.Parameter(CheckParameters.Match)))) continue;
            if (state.State is 'Z' or 'X') zombies++;
            else found++;
        }

        return found >= min ? CheckFinding.Good(CheckResultMessages.ProcessCheckRunning(found))
            : CheckFinding.Bad(CheckResultMessages.ProcessCheckTooFew(name, found, min, zombies));
    }

    private static bool Runs(int process, ImmutableArray<string> command, string match)
    {
        try
        {
            // Each argument ends with a zero byte.
            var (line, wanted) = (File.ReadAllText($"/proc/{process}/cmdline"), string.Join('\0', command));
            return match == CheckParameters.Initial && command.Length > 1
                ? line.StartsWith(wanted, StringComparison.Ordinal)
                : match is CheckParameters.Partial or CheckParameters.Initial
                    ? line.StartsWith(wanted + '\0', StringComparison.Ordinal) : line == wanted + '\0';
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException && Shortage.Of(gone) is null)
        {
            return false;
        }
    }

    private static bool IsNamed(int process, string known, string wanted)
    {
        if (known == wanted) return true;
        // Longer names are cut off, and a program may have given itself another.
        if (!wanted.StartsWith(known, StringComparison.Ordinal) && known.Length < MaxNameLength
            && !known.Contains(wanted, StringComparison.Ordinal)) return false;
        try
        {
            return Path.GetFileName(new FileInfo($"/proc/{process}/exe").LinkTarget) == wanted;
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException && Shortage.Of(gone) is null)
        {
            return false;
        }
    }

    // "123 (name) S ...": the name may hold anything, also brackets.
    private static (string Name, char State)? StateOf(int process)
    {
        try
        {
            var text = File.ReadAllText($"/proc/{process}/stat");
            var begin = text.IndexOf('(', StringComparison.Ordinal);
            var end = text.LastIndexOf(')');
            return begin < 0 || end < begin || end + 2 >= text.Length ? null : (text[(begin + 1)..end], text[end + 2]);
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException && Shortage.Of(gone) is null)
        {
            return null;
        }
    }
}
