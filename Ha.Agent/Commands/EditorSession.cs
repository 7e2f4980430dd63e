using System.ComponentModel;
using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Commands;

/// <summary>
/// Opens a draft in the user's editor until it is valid, and applies it on confirmation. A changed draft is deleted
/// only after it has been applied.
/// </summary>
internal sealed class EditorSession(TextReader responses, TextWriter output, TextWriter errors)
{
    /// <summary>The editor with its arguments. Debian's <c>editor</c> is the administrator's choice.</summary>
    public string Editor { get; init; } = Variable("VISUAL") ?? Variable("EDITOR") ?? "editor";

    /// <summary>Runs the session; the result is the exit code.</summary>
    /// <param name="name">The draft's file name, by which editors select their highlighting.</param>
    /// <param name="preview">Prints the errors or the effect of the draft at a path; returns an exit code.</param>
    /// <param name="apply">Applies the draft at a path; returns an exit code.</param>
    public int Run(string name, byte[] original, Func<string, int> preview, Func<string, int> apply)
    {
        var draft = CreateDraft(name, original);
        var directory = Path.GetDirectoryName(draft)!;
        using var interruption = PosixSignalRegistration.Create(PosixSignal.SIGINT, _ => NameDraft(draft));
        var isNeeded = true;
        try
        {
            while (true)
            {
                var succeeded = OpenEditor(draft);
                if (!File.Exists(draft) || File.ReadAllBytes(draft).AsSpan().SequenceEqual(original))
                {
                    // An editor that has crashed leaves its recovery file beside the draft.
                    isNeeded = !succeeded && Directory.GetFiles(directory).Any(file => file != draft);
                    output.WriteLine("nothing was changed");
                    return succeeded ? ExitCode.Done : ExitCode.Failed;
                }

                if (!succeeded) return ExitCode.Failed;
                if (Attempt(preview, draft) == ExitCode.Done) break;
                if (!Confirm("Edit it again?", byDefault: true)) return ExitCode.Failed;
            }

            var code = Confirm("Apply it?", byDefault: false) ? Attempt(apply, draft) : ExitCode.Failed;
            isNeeded = code != ExitCode.Done;
            return code;
        }
        finally
        {
            if (isNeeded) NameDraft(draft);
            else Directory.Delete(directory, recursive: true);
        }
    }

    private static string CreateDraft(string name, byte[] content)
    {
        try
        {
            // Only its owner can read this directory; the text may contain passwords.
            var draft = Path.Combine(Directory.CreateTempSubdirectory("ha-agent-").FullName, name);
            File.WriteAllBytes(draft, content);
            return draft;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CommandException(
                $"the draft cannot be written ({e.Message}); set TMPDIR to another directory", ExitCode.Failed);
        }
    }

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is var value && string.IsNullOrWhiteSpace(value) ? null : value;

    private void NameDraft(string draft) => errors.WriteLine($"ha-agent: your edits are in {draft}");

    private int Attempt(Func<string, int> step, string draft)
    {
        try
        {
            return step(draft);
        }
        catch (CommandException e)
        {
            errors.WriteLine($"ha-agent: {e.Message}");
            return e.Code;
        }
    }

    private bool OpenEditor(string draft)
    {
        var words = Editor.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        try
        {
            using var editor = Process.Start(new ProcessStartInfo(words[0], [.. words[1..], draft]))!;
            editor.WaitForExit();
            if (editor.ExitCode == 0) return true;
            errors.WriteLine($"ha-agent: {words[0]} exited with code {editor.ExitCode}");
        }
        catch (Win32Exception e)
        {
            errors.WriteLine($"ha-agent: {words[0]} cannot be started ({e.Message}); set EDITOR to your editor");
        }

        return false;
    }

    private bool Confirm(string question, bool byDefault)
    {
        output.Write($"{question} {(byDefault ? "[Y/n]" : "[y/N]")} ");
        output.Flush();
        return responses.ReadLine()?.Trim() switch
        {
            null => false,
            "" => byDefault,
            var answer => answer.StartsWith('y') || answer.StartsWith('Y'),
        };
    }
}
