namespace Ha.Agent.Linux.Interop;

/// <summary>
/// Kinds of temporary resource exhaustion, worded to complete "s1 waits for ...". Such a failure says nothing about the
/// operation's target.
/// </summary>
internal static class Shortage
{
    public const string OfProcesses = "a free process";
    public const string OfThreads = "a free thread";
    public const string OfDescriptors = "a free file descriptor";
    public const string OfMemory = "free memory";

    /// <summary>The exhausted resource that an errno indicates; null for other errors.</summary>
    /// <param name="again">What EAGAIN stands for in that call.</param>
    public static string? Of(int errno, string again = OfProcesses) => errno switch
    {
        Errno.TryAgain => again,
        Errno.TooManyOpenFiles or Errno.TooManyOpenFilesOnMachine => OfDescriptors,
        Errno.NoMemory or Errno.NoBufferSpace => OfMemory,
        _ => null,
    };

    public static string? Of(Exception thrown) => thrown switch
    {
        // The runtime also throws these when it cannot create a thread.
        OutOfMemoryException or ThreadStartException => OfThreads,
        SocketException { SocketErrorCode: SocketError.TooManyOpenSockets } => OfDescriptors,
        SocketException { SocketErrorCode: SocketError.NoBufferSpaceAvailable } => OfMemory,
        // .NET stores the errno in HResult.
        IOException file and not (FileNotFoundException or DirectoryNotFoundException) => Of(file.HResult, OfMemory),
        _ => null,
    };
}
