using System.Collections.Immutable;
using System.Text;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.HeartbeatFiles;

/// <summary>Files as they are found on machines, read from their bytes.</summary>
internal static class FoundFiles
{
    public const string GoodHaCf = "logfacility local0\nauto_failback on\nbcast eth0\nnode s1 s2\n";
    public const string Group = "s1 10.99.1.50/24/eth0\n";

    public static BootstrapConfiguration? Read(
        string haCf, string haResources, out ImmutableArray<ConfigurationFinding> findings) =>
        Read(Bytes(haCf), Bytes(haResources), out findings);

    public static BootstrapConfiguration? Read(
        byte[] haCf, byte[] haResources, out ImmutableArray<ConfigurationFinding> findings, byte[]? authKeys = null,
        string local = "s1", HostFacts? host = null) => BootstrapConfiguration.Parse(
            ConfigurationFile.Of("ha.cf", haCf, 0),
            ConfigurationFile.Of("authkeys", authKeys ?? Bytes("auth 1\n1 sha256 OpenSesame\n"), 0b110_000_000),
            ConfigurationFile.Of("haresources", haResources, 0), local, host ?? FakeHost.Reference, out findings);

    public static byte[] Bytes(string text, string end = "\n") =>
        Encoding.UTF8.GetBytes(text.Replace("\n", end, StringComparison.Ordinal));
}
