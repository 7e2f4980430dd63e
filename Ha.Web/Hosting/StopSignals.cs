using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;

namespace Ha.Hosting;

/// <summary>
/// Handles termination signals. One that arrives during startup is deferred, because an aborted start would exit as a
/// failure.
/// </summary>
public sealed class StopSignals(IHostApplicationLifetime program) : IHostLifetime, IDisposable
{
    private static readonly PosixSignal[] Known = [PosixSignal.SIGTERM, PosixSignal.SIGINT, PosixSignal.SIGQUIT];
    private PosixSignalRegistration[] registrations = [];

    public bool WasReceived { get; private set; }

    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        registrations = [.. Known.Select(signal => PosixSignalRegistration.Create(signal, Stop))];
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => Array.ForEach(registrations, static registration => registration.Dispose());

    private void Stop(PosixSignalContext request)
    {
        request.Cancel = WasReceived = true;
        program.ApplicationStarted.Register(program.StopApplication);
    }
}
