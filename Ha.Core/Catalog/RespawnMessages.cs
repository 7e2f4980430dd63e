namespace Ha.Core.Catalog;

/// <summary>Messages about the processes of the <c>respawn</c> and <c>failfast</c> lines in ha.cf.</summary>
public static class RespawnMessages
{
    public static Message RespawnScheduled(string path, Message outcome, TimeSpan delay, string output) =>
        Message.Of($"Process {path} {outcome}. Restarting it in {delay:s}.{Quoted(output)}");

    /// <summary>A process has ended with the exit code that prevents a restart.</summary>
    public static Message RespawnDeclined(string path, Message outcome, string output) =>
        Message.Of($"Process {path} {outcome}, which means that it must not be restarted.{Quoted(output)}");

    public static Message RespawnFailfast(string path, Message outcome, string output) =>
        Message.Of($"Process {path} {outcome}. Resetting this node, because ha.cf lists the process under "
            + $"`failfast`.{Quoted(output)}");

    public static Message RespawnResetFailed(string detail) =>
        Message.Of($"Cannot reset this node: {detail:text}. It releases its resources and leaves the cluster instead.");

    public static Message RespawnExited(int exitCode) => Message.Of($"exited with code {exitCode}");

    public static Message RespawnKilled(int signal) => Message.Of($"was terminated by signal {signal}");

    public static Message RespawnStartFailed(string detail) =>
        Message.Of($"could not be started: {detail.TrimEnd('.')}");

    private static string Quoted(string output) => output.Length == 0 ? "" : $" Output: {output}";
}
