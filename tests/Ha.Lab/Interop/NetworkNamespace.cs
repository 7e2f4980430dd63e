using System.Runtime.ExceptionServices;

namespace Ha.Lab.Interop;

/// <summary>Work inside another network namespace: sockets made there keep belonging to it.</summary>
internal static class NetworkNamespace
{
    /// <summary>
    /// Runs <paramref name="body"/> on a thread of its own inside a namespace and waits for it.
    /// </summary>
    /// <param name="name">Its name, or a path such as <c>/proc/PID/ns/net</c>; null: the current namespace.</param>
    /// <param name="body">The work.</param>
    internal static T Run<T>(string? name, Func<T> body)
    {
        if (name is null) return body();
        var result = default(T)!;
        ExceptionDispatchInfo? failure = null;
        var thread = new Thread(() =>
        {
            try
            {
                Enter(name);
                result = body();
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                failure = ExceptionDispatchInfo.Capture(e); // thrown again by the caller's thread
            }
        }) { Name = "netns " + name };
        thread.Start();
        thread.Join();
        failure?.Throw();
        return result;
    }

    private static void Enter(string name)
    {
        var path = Path.Combine("/run/netns", name);
        var fd = Libc.Open(path, Libc.ORdOnly | Libc.OCloexec);
        if (fd < 0)
        {
            throw Libc.Fail("open " + path);
        }
        var entered = Libc.SetNs(fd, Libc.CloneNewNet);
        if (entered != 0)
        {
            throw Libc.Fail("setns " + name);
        }
        var closed = Libc.Close(fd);
        if (closed != 0)
        {
            throw Libc.Fail("close");
        }
    }
}
