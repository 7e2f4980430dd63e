using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Configuration;

/// <summary>Supplies host facts for validating the configuration. Used only at startup, before any heartbeat.</summary>
internal static partial class HostFactsReader
{
    private const string InitScripts = "/etc/init.d";
    private const string PasswordFile = "/etc/passwd";
    private const string ServicesFile = "/etc/services";

    /// <summary>How long all host names of the configuration together may take to resolve.</summary>
    public static readonly TimeSpan ResolveBudget = TimeSpan.FromSeconds(5);

    public static HostFacts Read(string configDirectory)
    {
        var started = TimeProvider.System.GetTimestamp();
        TimeSpan Left() => ResolveBudget - TimeProvider.System.GetElapsedTime(started);
        return new HostFacts
        {
            // Queries the kernel, because /sys/class/net shows the namespace that /sys was mounted in.
            InterfaceExists = HasInterface,
            IsCharacterDevice = path => FileKind.Of(path) == FileKind.CharacterDevice,
            IsExecutableFile = FileKind.IsExecutable,
            UserExists = LocalUserExists,
            ResourceScriptExists = name =>
                FileKind.IsExecutable(Path.Combine(configDirectory, "resource.d", name))
                || FileKind.IsExecutable(Path.Combine(InitScripts, name)),
            ScriptOfOtherCase = name => OfOtherCase(Path.Combine(configDirectory, "resource.d"), name)
                ?? OfOtherCase(InitScripts, name),
            ResolveIPv4 = name => Resolve(name, AddressFamily.InterNetwork, Left()),
            ResolveIPv6 = name => Resolve(name, AddressFamily.InterNetworkV6, Left()),
            IsOwnAddress = IsOwnAddress,
            ClusterServicePort = ServicePort(Lines(ServicesFile), "ha-cluster"),
        };
    }

    public static bool HasInterface(string name) => InterfaceIndex(name) != 0;

    /// <summary>UDP port of a service in the lines of a services file; null when it is not there.</summary>
    internal static int? ServicePort(IEnumerable<string> lines, string service)
    {
        foreach (var line in lines)
        {
            var words = line.Split('#', 2)[0].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            if (words.Length < 2 || !words.Where((_, i) => i != 1).Contains(service)) continue;
            if (words[1].Split('/') is [var port, "udp"]
                && Unsigned.TryParse(port, out int number)
                && number is > 0 and <= ushort.MaxValue) return number;
        }

        return null;
    }

    private static string? OfOtherCase(string directory, string name)
    {
        try
        {
            return Directory.EnumerateFiles(directory).Where(FileKind.IsExecutable).Select(Path.GetFileName)
                .Order(StringComparer.Ordinal)
                .FirstOrDefault(one => string.Equals(one, name, StringComparison.OrdinalIgnoreCase));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null; // only a hint is lost
        }
    }

    private static bool IsOwnAddress(string text)
    {
        try
        {
            using var routes = new RouteSocket();
            return IPAddress.TryParse(text, out var address)
                && routes.ListAddresses().Any(assigned => assigned.Address.Equals(address));
        }
        catch (NetlinkException)
        {
            return false; // only a warning is lost
        }
    }

    private static bool LocalUserExists(string name) =>
        Lines(PasswordFile).Any(l => l.StartsWith(name + ":", StringComparison.Ordinal));

    // A missing file means no users or services; validation then reports the unknown names.
    private static string[] Lines(string path) => FileErrors.OrDefault(() => File.ReadAllLines(path)) ?? [];

    private static string? Resolve(string name, AddressFamily family, TimeSpan limit)
    {
        if (limit <= TimeSpan.Zero) return null;
        using var timeout = new CancellationTokenSource(limit);
        try
        {
            var addresses = Dns.GetHostAddressesAsync(name, family, timeout.Token).WaitAsync(timeout.Token);
            return addresses.GetAwaiter().GetResult().FirstOrDefault()?.ToString();
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException or ArgumentException)
        {
            // The finding that follows says that the name does not resolve, and what to write instead.
            return null;
        }
    }

    [LibraryImport("libc", EntryPoint = "if_nametoindex", StringMarshalling = StringMarshalling.Utf8)]
    private static partial uint InterfaceIndex(string name);
}
