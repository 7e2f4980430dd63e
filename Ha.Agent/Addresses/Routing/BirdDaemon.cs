using Ha.Core.Configuration.Routing;

namespace Ha.Agent.Addresses.Routing;

/// <summary>
/// BIRD's control socket. A line of a reply begins with a code and a hyphen, or with a space if it continues the
/// previous code. A code and a space begin the last line.
/// </summary>
internal sealed class BirdDaemon(string socket = "/run/bird/bird.ctl") : IRoutingDaemon
{
    private const string Greeting = "0001", ProtocolLine = "1002-", RouteLine = "1007-";
    private const int CodeLength = 4;

    public string Name => "BIRD";

    public List<BgpSession> ReadSessions()
    {
        var sessions = new List<BgpSession>();
        foreach (var protocol in Run("show protocols all").Split($"\n{ProtocolLine}").Skip(1))
        {
            // A link-local neighbor is followed by its interface.
            if (Value(protocol, "Neighbor address:")?.Split('%')[0] is not { } neighbor) continue;
            var state = Value(protocol, "BGP state:") ?? "";
            sessions.Add(new(protocol.Split(' ', 2)[0], neighbor, state == "Established",
                Value(protocol, "Last error:") is { } error ? $"{state} ({error})" : state));
        }

        return sessions;
    }

    public bool Announces(BgpSession session, string address) =>
        Run($"show route {NodeRouting.PrefixOf(address)} export '{session.Name}'")
            .Contains($"\n{RouteLine}", StringComparison.Ordinal);

    // The columns are the address, the interface and the state.
    public bool IsBfdUp(BgpSession session) => Run("show bfd sessions").Split('\n').Any(line =>
        line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [var neighbor, _, "Up", ..]
        && neighbor.Split('-')[^1] == session.Neighbor);

    /// <summary>Makes BIRD read its files. Sessions whose settings are unchanged continue.</summary>
    /// <returns>Why BIRD keeps its previous configuration; null if it does not.</returns>
    public string? Reload() => Run("configure").TrimEnd().Split('\n')[^1] is ['8' or '9', ..] error
        ? error[CodeLength..].Trim() : null;

    private static string? Value(string protocol, string label) => protocol.Split(label, 2) is [_, var rest]
        ? rest.Split('\n', 2)[0].Trim() : null;

    private static bool IsComplete(ReadOnlySpan<byte> reply) => reply is [.. var lines, (byte)'\n']
        && lines[(lines.LastIndexOf((byte)'\n') + 1)..] is [not (byte)' ', _, _, _, (byte)' ', ..] last
        && !Ascii.Equals(last[..CodeLength], Greeting);

    private string Run(string command) => DaemonSocket.Exchange(socket, command + "\n", IsComplete);
}
