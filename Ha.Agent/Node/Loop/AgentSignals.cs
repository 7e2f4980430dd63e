using System.Runtime.CompilerServices;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Handles SIGTERM, SIGINT and SIGHUP on the runtime's existing signal thread. .NET would create a thread for each
/// SIGTERM or SIGINT and abort if it cannot, so the node would exit without a handover.
/// </summary>
internal sealed unsafe partial class AgentSignals : IDisposable
{
    private static Action<PosixSignal>? taken;

    private readonly PosixSignalRegistration[] registrations;

    /// <param name="take">Called on a thread of the framework; must neither wait nor throw.</param>
    public AgentSignals(Action<PosixSignal> take)
    {
        taken = take;
        PosixSignal[] signals = [PosixSignal.SIGTERM, PosixSignal.SIGINT, PosixSignal.SIGHUP];
        registrations = [.. signals.Select(signal => PosixSignalRegistration.Create(signal, context =>
        {
            context.Cancel = true;
            take(context.Signal);
        }))];
        try
        {
            SetHandler(&Take);
        }
        catch (Exception unknown) when (unknown is EntryPointNotFoundException or DllNotFoundException)
        {
            // This runtime lacks the function. Its default handling works unless threads are exhausted.
        }
    }

    public void Dispose()
    {
        foreach (var registration in registrations) registration.Dispose();
    }

    [UnmanagedCallersOnly(CallConvs = [typeof(CallConvCdecl)])]
    private static int Take(int number, PosixSignal signal)
    {
        taken?.Invoke(signal);
        return 1;
    }

    // What PosixSignalRegistration itself calls.
    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_SetPosixSignalHandler")]
    private static partial void SetHandler(delegate* unmanaged[Cdecl]<int, PosixSignal, int> handler);
}
