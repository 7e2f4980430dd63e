using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks the parameters of <c>builtin:haproxy</c>, and that no two of them share a file.</summary>
internal sealed class HaproxyChecks(DocumentFindings findings)
{
    private static readonly BuiltinParameters Parameters =
        new("builtin:haproxy", HaproxyParameters.Names, HaproxyParameters.Numbers);

    private readonly Dictionary<string, string> firstUse = new(StringComparer.Ordinal);

    public void Check(string pointer, ImmutableSortedDictionary<string, string> values)
    {
        Parameters.Check(findings, pointer, values);
        if (findings.IsFull) return;
        CheckPath(pointer, values, HaproxyParameters.Config, HaproxyParameters.DefaultConfig);
        CheckPath(pointer, values, HaproxyParameters.Binary, HaproxyParameters.DefaultBinary);
        CheckPath(pointer, values, HaproxyParameters.Socket, "/run/haproxy-master.sock");
        if (values.TryGetValue(HaproxyParameters.Unit, out var unit)) CheckUnit(pointer, values, unit);
        else CheckOnce(pointer, values, HaproxyParameters.Config, HaproxyParameters.DefaultConfig);
        CheckOnce(pointer, values, HaproxyParameters.Socket, null);
        if (values.TryGetValue(HaproxyParameters.Socket, out var socket)
            && socket.Length > HaproxyParameters.MaxSocketLength)
        {
            findings.Error(Pointer.To(pointer, HaproxyParameters.Socket),
                $"the socket path is longer than {HaproxyParameters.MaxSocketLength} characters", "use a shorter path");
        }

        if (values.TryGetValue(HaproxyParameters.CheckUrl, out var url) && HaproxyParameters.ReadUrl(url) is null)
        {
            findings.Error(Pointer.To(pointer, HaproxyParameters.CheckUrl),
                "the value is not an HTTP URL with an IP address",
                "use a URL such as `\"http://127.0.0.1:80/health\"` (host names and HTTPS are not supported)");
        }
    }

    private void CheckUnit(string pointer, ImmutableSortedDictionary<string, string> values, string unit)
    {
        if (!HaproxyParameters.IsUnit(unit))
        {
            findings.Error(Pointer.To(pointer, HaproxyParameters.Unit),
                $"{Quote(unit)} is not a valid systemd service name",
                $"use a name such as `\"{HaproxyParameters.DistributionUnit}\"`");
        }

        CheckOnce(pointer, values, HaproxyParameters.Unit, null);
        foreach (var name in HaproxyParameters.SetByUnit.Where(values.ContainsKey))
        {
            findings.Error(Pointer.To(pointer, name), "this value is set by the systemd unit's command line",
                $"remove `{name}` or `{HaproxyParameters.Unit}`");
        }
    }

    private void CheckPath(
        string pointer, ImmutableSortedDictionary<string, string> values, string name, string example)
    {
        if (!values.TryGetValue(name, out var text)) return;
        var paths = name == HaproxyParameters.Config ? HaproxyParameters.ConfigPaths(text) : [text];
        if (Array.Find(paths, static path => !HaproxyParameters.IsPath(path)) is not { } bad) return;
        findings.Error(Pointer.To(pointer, name), $"{Quote(bad)} is not an absolute path",
            $"use a path such as `\"{example}\"`");
    }

    // Two instances with one configuration would listen on the same ports and split the clients.
    private void CheckOnce(
        string pointer, ImmutableSortedDictionary<string, string> values, string name, string? preset)
    {
        if (values.GetValueOrDefault(name, preset!) is not { } text) return;
        // Further paths may be shared, such as a directory of common backends.
        if (name == HaproxyParameters.Config) text = HaproxyParameters.ConfigPaths(text)[0];
        var at = Pointer.To(pointer, name);
        if (!firstUse.TryAdd($"{name} {text}", at))
            findings.Error(at, $"{Quote(text)} is already used at {firstUse[$"{name} {text}"]}",
                $"give each HAProxy resource its own `{name}`");
    }
}
