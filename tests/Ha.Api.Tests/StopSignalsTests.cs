using System.Diagnostics;
using System.Runtime.InteropServices;
using Ha.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ha.Api.Tests;

/// <summary>
/// systemd may stop the program at any moment, also while it still starts. The signal ends every program in this
/// process, those of other tests as well.
/// </summary>
[Collection(AloneInTheProcess.Name)]
public sealed class StopSignalsTests
{
    [Fact]
    public async Task StopIsAskedForDuringTheStart_ProgramStartsAndThenEndsWell()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddSingleton<IHostLifetime, StopSignals>().AddHostedService<AsksForTheStop>();
        using var host = builder.Build();

        await host.RunAsync().WaitAsync(TimeSpan.FromSeconds(60));
    }

    private sealed class AsksForTheStop : IHostedService
    {
        public async Task StartAsync(CancellationToken cancellationToken)
        {
            var received = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => received.TrySetResult());
            using var kill = Process.Start("sh", ["-c", $"kill -TERM {Environment.ProcessId}"]);
            await received.Task;
            await kill.WaitForExitAsync(cancellationToken);
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
