using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;

namespace Ha.Agent.Safety.Fencing;

/// <param name="Failure">Why there is no exit code; null when there is one.</param>
/// <param name="Output">The beginning and end of its output.</param>
internal readonly record struct DeviceProcessEnd(DeviceResponse? Failure, int Code, string Output);

/// <summary>
/// Runs fence programs with secrets on standard input only and bounded output. A timeout kills the whole process tree.
/// </summary>
internal sealed class DeviceProcess(ControlGroup? groups)
{
    private static readonly string[] Variables =
    [
        "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LANG=C", "LC_ALL=C", "HOME=/root",
        // Python's warnings are not device output.
        "PYTHONWARNINGS=ignore",
    ];

    /// <param name="arguments">Arguments after its name; no secrets.</param>
    /// <param name="excerpt">Receives the output; null limits it to what fits in an event.</param>
    public DeviceProcessEnd Run(
        string path, IReadOnlyList<string> arguments, string input, TimeSpan limit, OutputExcerpt? excerpt = null)
    {
        try
        {
            using var scope = new OperationScope(groups);
            using var text = ProgramInput.Of(input);
            var errno = ChildProcess.Start(
                path, arguments, [.. Variables, scope.Entry], out var child, scope, excerpt, text);
            if (child is null) return new(NotStarted(path, errno), 0, "");
            using (child)
            {
                var exit = child.Wait(limit);
                return new(Failure(path, exit, limit), exit.Code, exit.Output);
            }
        }
        catch (IOException refused)
        {
            return new(new(FenceOutcome.Failed, $"{path} could not be started: {refused.Message}"), 0, "");
        }
    }

    private static DeviceResponse NotStarted(string path, int errno) => new(
        errno is Errno.NoEntry or Errno.NotExecutable or Errno.AccessDenied
            ? FenceOutcome.NotInstalled : FenceOutcome.Failed,
        $"{path} could not be started: {Errno.Text(errno)}");

    private static DeviceResponse? Failure(string path, ChildExit exit, TimeSpan limit) => exit.End switch
    {
        ChildEnd.Exited => null,
        ChildEnd.TimedOut => new(FenceOutcome.TimedOut, With(
            $"{path} timed out after {limit.TotalSeconds:0.#} s and was killed", exit.Output)),
        ChildEnd.Killed => new(FenceOutcome.Failed, With($"{path} was terminated by signal {exit.Code}", exit.Output)),
        ChildEnd.Lost => new(FenceOutcome.Failed, With($"{path} exited with an unknown code", exit.Output)),
    };

    private static string With(string error, string output) =>
        output.Length == 0 ? error : $"{error}; output: {output}";
}
