namespace Ha.Agent.Linux.Hosting;

/// <summary>How a command ended, for scripts. Stable.</summary>
internal static class ExitCode
{
    public const int Done = 0;
    public const int Failed = 1;
    public const int Usage = 2;
    public const int NotRunning = 3;
    public const int Refused = 4;
    /// <summary>Only on request: <c>apply --exit-code</c> has found a difference.</summary>
    public const int Changed = 5;

    public const int Configuration = 6;
}
