using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Ipvs;

internal readonly record struct IpvsDestination(
    ForwardingMethod Forwarding, int Weight, int Active = 0, int Inactive = 0);

/// <summary>A service in the kernel, with its destinations by address and port.</summary>
internal sealed record IpvsService(string Scheduler, Dictionary<string, IpvsDestination> Destinations);

/// <summary>Reads the kernel's table from /proc, and changes it with the distribution's <c>ipvsadm</c>.</summary>
internal sealed class IpvsTable(IReadOnlyList<string> environment)
{
    private const string KernelFile = "/proc/net/ip_vs";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>The services by their selectors for ipvsadm, such as <c>-t 192.168.1.100:80</c>.</summary>
    public static Dictionary<string, IpvsService> Parse(IEnumerable<string> lines)
    {
        var services = new Dictionary<string, IpvsService>(StringComparer.Ordinal);
        IpvsService? current = null;
        foreach (var line in lines)
        {
            switch (line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                case [("TCP" or "UDP" or "FWM") and var kind, var address, var scheduler, ..]:
                    var target = kind == "FWM" ? $"{Convert.ToUInt32(address, 16)}" : EndPoint(address);
                    services[$"-{char.ToLowerInvariant(kind[0])} {target}"] = current = new(scheduler, []);
                    break;
                case ["->", var address, var method, var weight, var active, var inactive] when current is not null:
                    current.Destinations[EndPoint(address)] = new(
                        method == "Route" ? ForwardingMethod.Direct : method == "Tunnel" ? ForwardingMethod.Tunnel
                        : default,
                        Number(weight), Number(active), Number(inactive));
                    break;
                default:
                    current = null;
                    break;
            }
        }

        return services;
    }

    /// <summary>Empty until ipvsadm has loaded the kernel module.</summary>
    public static Dictionary<string, IpvsService> Read() =>
        Parse(File.Exists(KernelFile) ? File.ReadLines(KernelFile) : []);

    /// <returns>What went wrong; null on success.</returns>
    public string? Apply(IEnumerable<string> rules)
    {
        var program = new ConfiguredCommand(["ipvsadm"], null);
        if (program.FindProblem() is { } problem) return problem.Problem;
        using var input = ProgramInput.Of(string.Concat(rules.Select(static rule => rule + "\n")));
        var errno = ChildProcess.Start(program.Path, ["--restore"], environment, out var child, input: input);
        if (child is null) return Errno.Text(errno);
        using (child)
        {
            // Its exit code is that of the last rule only.
            var exit = child.Wait(Timeout);
            return exit is { End: ChildEnd.Exited, Code: 0, Output: "" } ? null
                : $"ipvsadm failed ({OneLine.Of(exit.Output)})";
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static string EndPoint(string text) => new IPEndPoint(
        text[0] == '[' ? IPAddress.Parse(text[1..^6]) : new(Convert.FromHexString(text[..^5])),
        Convert.ToInt32(text[^4..], 16)).ToString();
}
