using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ha.Lab.Clusters;

/// <summary>Runs the commands of a recipe as an operator does: each on its node, with the input it prompts for.
/// </summary>
/// <param name="start">Starts a shell command line on the named node.</param>
/// <param name="reboot">Reboots the named node and waits until it is up.</param>
/// <param name="log">Receives each command and its output.</param>
public sealed partial class RecipeRunner(Func<string, string, Process> start, Action<string> reboot, Action<string> log)
{
    private const string EditedFile = "/run/edited.json";
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    /// <summary>Runs the commands in order. A non-zero exit code is an error.</summary>
    /// <returns>The standard output of all commands; of one that waits, only up to its join code.</returns>
    public string Run(IEnumerable<RecipeStep> steps)
    {
        var (code, output) = ("", "");
        var waiting = new List<(RecipeStep Step, Process Process)>();
        foreach (var step in steps)
        {
            // The manual shows an example in place of the code that an earlier command has printed.
            var command = JoinCode().Replace(step.Command, code);
            log($"{step.Node}# {command}");
            if (command == "systemctl reboot")
            {
                reboot(step.Node);
                continue;
            }

            if (step.Edit is { } edit) PrepareEdit(step.Node, edit);
            var process = Start(step.Node, $"export EDITOR='cp {EditedFile}'; cd /root; {command}",
                step.Edit is null ? code : "y");
            if (step.Waits)
            {
                var first = ReadUpToCode(step, process);
                (code, output) = (JoinCode().Match(first).Value, output + first);
                waiting.Add((step, process));
            }
            else
            {
                output += Finish(step.Command, process, log);
            }
        }

        foreach (var (step, process) in waiting) Finish(step.Command, process, log);
        return output;
    }

    private void PrepareEdit(string node, JsonObject edit)
    {
        var present = JsonNode.Parse(Execute("ha-agent config show", ""));
        Execute($"cat >{EditedFile}", Recipe.Merge(present, edit).ToJsonString());

        string Execute(string command, string input) => Finish(command, Start(node, command, input), static _ => { });
    }

    private Process Start(string node, string command, string input)
    {
        // Through the shell, because a command that reads nothing may end before a write to its input.
        var process = start(node, $"{{ {command}; }} <<'INPUT'\n{input}\nINPUT");
        process.StandardInput.Close();
        return process;
    }

    private static string ReadUpToCode(RecipeStep step, Process process)
    {
        var output = "";
        while (!JoinCode().IsMatch(output))
        {
            output += (process.StandardOutput.ReadLine() ?? throw new InvalidOperationException(
                $"{step.Command} printed no join code: {output}{process.StandardError.ReadToEnd()}")) + "\n";
        }

        return output;
    }

    private static string Finish(string command, Process started, Action<string> log)
    {
        using var process = started;
        var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        if (!process.WaitForExit(Timeout)) throw new TimeoutException($"{command} timed out");
        log(output.Result + error.Result);
        return process.ExitCode == 0 ? output.Result : throw new InvalidOperationException(
            $"{command}: exit code {process.ExitCode}: {output.Result}{error.Result}");
    }

    [GeneratedRegex("[0-9A-Z]{5}(-[0-9A-Z]{5}){4}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex JoinCode();
}
