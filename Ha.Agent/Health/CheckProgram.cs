namespace Ha.Agent.Health;

/// <summary>Finds, without running it, why the program of an <c>exec</c> check would fail on this node.</summary>
internal static class CheckProgram
{
    /// <summary>The problem and its remedy; null when the agent would run the program.</summary>
    public static (string Problem, string Advice)? FindProblem(string path)
    {
        if (!File.Exists(path))
        {
            return ($"{path} does not exist on this node", path.Contains(' ', StringComparison.Ordinal)
                ? "put only the executable in `path`, and each argument in `arguments`"
                : "install it, or correct the path");
        }

        if (ForeignWriter.On(path) is { } writer) return ($"{path} will not run, because {writer.Why}", writer.Command);
        return Libc.Access(path, Libc.Executable) == 0 ? null : ($"{path} is not executable", $"chmod 755 {path}");
    }
}
