using System.Globalization;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace Ha.Web.Activation;

/// <summary>
/// The listening sockets, which outlive the web server. While the dashboard is idle, systemd-socket-activate takes the
/// place of this process and holds them; the next connection makes it start ha-web with them (sd_listen_fds(3)).
/// </summary>
/// <remarks>
/// A socket unit would not follow <c>HA_WEB_URLS</c>, and would keep the dashboard available after
/// <c>systemctl stop ha-web</c>.
/// </remarks>
internal sealed partial class ListeningSockets
{
    public const string Activator = "/usr/bin/systemd-socket-activate";

    private const int FirstDescriptor = 3;
    private const int DuplicateAbove = 1030; // F_DUPFD_CLOEXEC
    private const int SetFlags = 2; // F_SETFD
    private const int CloseOnExec = 1;

    private readonly List<Socket> inherited = [];
    private readonly List<Socket> used = [];

    public ListeningSockets()
    {
        if (Environment.GetEnvironmentVariable("LISTEN_PID") != Text(Environment.ProcessId)
            || !int.TryParse(Environment.GetEnvironmentVariable("LISTEN_FDS"), CultureInfo.InvariantCulture, out var n))
            return;
        foreach (var descriptor in Enumerable.Range(FirstDescriptor, n))
        {
            _ = Control(descriptor, SetFlags, CloseOnExec);
            inherited.Add(new Socket(new SafeSocketHandle(descriptor, ownsHandle: true)));
        }
    }

    /// <summary>Whether a connection has started this run.</summary>
    public bool IsActivated => inherited.Count > 0;

    /// <summary>Kestrel's socket for an address. Closing it leaves the port open.</summary>
    public Socket Bind(EndPoint address)
    {
        var socket = inherited.Find(one => address.Equals(one.LocalEndPoint))
            ?? SocketTransportOptions.CreateDefaultBoundListenSocket(address);
        used.Add(socket);
        return new Socket(new SafeSocketHandle(socket.Handle, ownsHandle: false));
    }

    /// <summary>Replaces this process. It returns only if that fails, with the cause.</summary>
    public string AwaitConnection()
    {
        // Copies first, because a socket may have the number that another one is to get.
        var copies = used.ConvertAll(one => Control((int)one.Handle, DuplicateAbove, FirstDescriptor + used.Count));
        var variables = Environment.GetEnvironmentVariables().Keys.Cast<string>()
            .Where(static name => !name.StartsWith("LISTEN_", StringComparison.Ordinal)).ToList();
        string?[] arguments =
        [
            Activator, .. variables.Select(static name => $"--setenv={name}"), "--", .. OwnCommand(), null,
        ];
        string?[] environment =
        [
            .. variables.Select(static name => $"{name}={Environment.GetEnvironmentVariable(name)}"),
            $"LISTEN_PID={Text(Environment.ProcessId)}", $"LISTEN_FDS={Text(used.Count)}", "SYSTEMD_LOG_LEVEL=warning",
            null,
        ];
        for (var i = 0; i < copies.Count; i++) _ = Duplicate(copies[i], FirstDescriptor + i);
        _ = Execute(Activator, arguments, environment);
        return Marshal.GetLastPInvokeErrorMessage();
    }

    // The kernel's list includes the assembly that a dotnet host runs, and empty arguments.
    private static string[] OwnCommand() => File.ReadAllText("/proc/self/cmdline").Split('\0')[..^1];

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int Control(int descriptor, int command, int argument);

    [LibraryImport("libc", EntryPoint = "dup2")]
    private static partial int Duplicate(int descriptor, int target);

    [LibraryImport("libc", EntryPoint = "execve", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Execute(string path, string?[] arguments, string?[] environment);
}
