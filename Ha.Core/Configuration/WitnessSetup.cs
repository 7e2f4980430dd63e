using System.Security.Cryptography;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration;

/// <summary>What the command line, the dashboard and the witness derive from <c>fencing.witness</c>.</summary>
public static class WitnessSetup
{
    public const string Field = "/fencing/witness";
    public const int Port = 8694;
    public const int KeyLength = 32;

    /// <summary>Reads a host with an optional port; null if it is invalid.</summary>
    public static HostPort? ParseAddress(string text) =>
        HostPort.TryParse(text) ?? HostPort.TryParse($"{text}:{Port}") ?? HostPort.TryParse($"[{text}]:{Port}");

    /// <summary>The code that introduces a key to the witness. It does not reveal the key.</summary>
    public static TypedCode CodeOf(ReadOnlySpan<byte> key) =>
        TypedCode.Of(HMACSHA256.HashData(key, "witness code"u8));

    /// <summary>Sets or removes the witness of a configuration.</summary>
    public static ConfigurationDocument With(ConfigurationDocument document, ConfiguredWitness? witness)
    {
        var fencing = (document.Fencing ?? new()) with { Witness = witness };
        return document with { Fencing = fencing == new ConfiguredFencing() ? null : fencing };
    }

    /// <summary>The command to run on the witness.</summary>
    public static string JoinCommand(IEnumerable<string> nodes, ReadOnlySpan<byte> key) =>
        $"ha-agent witness join --name {string.Join('+', nodes.Order(StringComparer.Ordinal))} --code {CodeOf(key)}";
}
