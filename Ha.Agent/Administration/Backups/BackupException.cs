using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Administration.Backups;

/// <summary>A backup, restore or support bundle failed. The message states the cause and the remedy.</summary>
internal sealed class BackupException(string message, int code = ExitCode.Failed) : Exception(message)
{
    public int Code => code;
}
