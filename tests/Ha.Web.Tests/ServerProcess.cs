using System.Collections.Concurrent;
using System.Diagnostics;

namespace Ha.Web.Tests;

/// <summary>A server that a test runs as a child process.</summary>
internal sealed class ServerProcess : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> output = new();
    private readonly Process process;

    public ServerProcess(string program, params string[] arguments)
    {
        process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true,
        })!;
        process.OutputDataReceived += (_, line) => output.Enqueue(line.Data ?? "");
        process.ErrorDataReceived += (_, line) => output.Enqueue(line.Data ?? "");
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    /// <summary>Waits for a line that contains the text, and returns what follows it.</summary>
    public async Task<string> ReadAfterAsync(string text)
    {
        await Waiting.ForAsync(() => Find() is not null || process.HasExited, text);
        Assert.True(Find() is not null, string.Join('\n', output));
        return Find()!.Split(text)[1];

        string? Find() => output.FirstOrDefault(line => line.Contains(text, StringComparison.Ordinal));
    }

    public async Task KillAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        process.Dispose();
    }
}
