using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.Linux.Systemd;

namespace Ha.Agent.Commands.Setup;

/// <summary>Finds the port for the health check of a service that is running.</summary>
internal static class ServicePort
{
    // Ports from here on are assigned by the kernel, and change with each start.
    private const int FirstEphemeralPort = 32_768;

    /// <summary>The port of a unit's main process; null if it does not run or has no suitable one.</summary>
    public static int? Find(string service) =>
        HostServices.MainProcess(UnitName.Complete(service)) is { } process && MayInspect(process)
            ? Choose(Listeners.Of(process)) : null;

    /// <summary>The lowest fixed port that is open on all addresses, so on the virtual IP and on loopback.</summary>
    public static int? Choose(IEnumerable<IPEndPoint> listeners) => listeners
        .Where(static listener => listener.Port < FirstEphemeralPort
            && (listener.Address.Equals(IPAddress.Any) || listener.Address.Equals(IPAddress.IPv6Any)))
        .Min(static listener => (int?)listener.Port);

    // Without access to its descriptors, the listeners of all processes would be returned.
    private static bool MayInspect(int process) => FileErrors.OrDefault(() => ProcessTable.OpenFiles(process).Any());
}
