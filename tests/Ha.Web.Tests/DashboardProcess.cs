using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Ha.Web.Tests;

/// <summary>The real ha-web, as a process of its own: it can be killed and started again on the same port.</summary>
internal sealed class DashboardProcess : IAsyncDisposable
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(120);
    private readonly IEnumerable<Uri> apis;
    private Process? process;
    private string[] options = [];

    private DashboardProcess(IEnumerable<Uri> apis) => this.apis = apis;

    public string StateDirectory { get; } = Directory.CreateTempSubdirectory("ha-web-test-").FullName;

    public Uri Address { get; private set; } = new($"http://127.0.0.1:{FreePort()}");

    public int Id => process!.Id;

    /// <summary>Whether a test has killed or frozen it.</summary>
    public bool WasDisturbed { get; private set; }

    /// <summary>Whether another program holds its ports until the next connection.</summary>
    public bool IsIdle => File.ReadAllText($"/proc/{Id}/comm").StartsWith("systemd-socket", StringComparison.Ordinal);

    /// <summary>What it has used of the processor so far.</summary>
    public TimeSpan ProcessorTime
    {
        get
        {
            process!.Refresh();
            return process.TotalProcessorTime;
        }
    }

    public static async Task<DashboardProcess> StartAsync(params IEnumerable<Uri> apis)
    {
        var dashboard = new DashboardProcess(apis);
        await dashboard.StartAgainAsync();
        return dashboard;
    }

    /// <summary>One that has a second port, and is idle after two seconds.</summary>
    public static async Task<DashboardProcess> StartOnDemandAsync(Uri api, Uri second)
    {
        var dashboard = new DashboardProcess([api]);
        dashboard.options = ["--idle-timeout", "2", "--urls", $"{dashboard.Address};{second}"];
        await dashboard.StartAgainAsync();
        return dashboard;
    }

    /// <summary>One whose server takes each connection's address from <c>X-Forwarded-For</c>.</summary>
    public static async Task<DashboardProcess> StartForVisitorsAsync(params IEnumerable<Uri> apis)
    {
        var dashboard = new DashboardProcess(apis) { options = ["ForwardedHeaders_Enabled=true"] };
        await dashboard.StartAgainAsync();
        return dashboard;
    }

    /// <summary>The dashboard of another node: the same port on another address of this machine.</summary>
    public async Task<DashboardProcess> StartTwinAsync(string host, bool withSameKeys = false)
    {
        var twin = new DashboardProcess(apis) { Address = new UriBuilder(Address) { Host = host }.Uri };
        if (withSameKeys)
        {
            var keys = Directory.CreateDirectory(Path.Combine(twin.StateDirectory, "keys"));
            foreach (var key in Directory.GetFiles(Path.Combine(StateDirectory, "keys"), "*.xml"))
                File.Copy(key, Path.Combine(keys.FullName, Path.GetFileName(key)));
        }

        await twin.StartAgainAsync();
        return twin;
    }

    /// <summary>
    /// Below the ports that the kernel gives away by itself: nobody gets it while the dashboard is dead.
    /// </summary>
    public static int FreePort()
    {
        for (var attempt = 1; ; attempt++)
        {
            var port = Random.Shared.Next(10_000, 30_000);
            try
            {
                using var probe = new TcpListener(IPAddress.Loopback, port);
                probe.Start();
                return port;
            }
            catch (SocketException taken)
                when (taken.SocketErrorCode == SocketError.AddressAlreadyInUse && attempt < 100)
            {
                // The port is in use: try another one.
            }
        }
    }

    /// <summary>Starts it, on the same address each time.</summary>
    public async Task StartAgainAsync()
    {
        var start = new ProcessStartInfo("dotnet")
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        string[] arguments =
        [
            Path.Combine(AppContext.BaseDirectory, "ha-web.dll"),
            "--urls", Address.AbsoluteUri, "--api", string.Join(',', apis), "--state-dir", StateDirectory,
            .. options,
        ];
        Array.ForEach(arguments, start.ArgumentList.Add);
        var listening = new TaskCompletionSource<Uri>(TaskCreationOptions.RunContinuationsAsynchronously);
        var output = new System.Collections.Concurrent.ConcurrentQueue<string>();
        process = new Process { StartInfo = start };
        DataReceivedEventHandler read = (_, line) =>
        {
            output.Enqueue(line.Data ?? "");
            const string Announcement = "Now listening on: ";
            if (line.Data is { } text && text.IndexOf(Announcement, StringComparison.Ordinal) is var at and >= 0)
            {
                listening.TrySetResult(new Uri(text[(at + Announcement.Length)..].Trim()));
            }
        };
        process.OutputDataReceived += read;
        process.ErrorDataReceived += read;
        process.Start();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        try
        {
            Address = await listening.Task.WaitAsync(StartLimit);
        }
        catch (TimeoutException)
        {
            Assert.Fail($"ha-web does not listen: {string.Join('\n', output)}");
        }
    }

    /// <summary>
    /// From now on it is as silent as a machine without power: connections stand, and nobody answers.
    /// </summary>
    public void Freeze()
    {
        WasDisturbed = true;
        using var stop = Process.Start("kill", ["-STOP", $"{process!.Id}"]);
        stop.WaitForExit();
    }

    /// <summary>Ends it as a crash would.</summary>
    public async Task KillAsync()
    {
        WasDisturbed = true;
        if (this.process is { } process)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
            this.process = null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        Directory.Delete(StateDirectory, recursive: true);
    }
}
