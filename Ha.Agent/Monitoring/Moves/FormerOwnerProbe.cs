using Ha.Agent.Linux.Netlink;
using Ha.Agent.Monitoring.Probes;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Monitoring.Moves;

/// <summary>Connects once from the former owner of a move to each port.</summary>
internal static class FormerOwnerProbe
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(200);

    /// <param name="mayReachItself">Whether this node still accepts connections to one of the addresses.</param>
    public static ImmutableArray<PortEvidence> Run(List<IPEndPoint> ports, bool mayReachItself)
    {
        // Only the wire shows which host has responded. This host's firewall may also drop a response from an address
        // that it still has.
        using var capture = !mayReachItself ? null
            : new SegmentCapture(ports.ConvertAll(static port => port.Port), SegmentCapture.SynAck);
        var results = Connect(ports);
        var remote = capture?.Read(sent: false)
            .Select(static one => new IPEndPoint(ClientConnection.AddressOf(one.Own), one.OwnPort)).ToHashSet();
        return remote is null ? [.. results] :
        [
            .. ports.Zip(results, (port, result) => remote.Contains(port) ? PortEvidence.Reached
                : result == PortEvidence.Reached ? PortEvidence.None : result),
        ];
    }

    private static PortEvidence[] Connect(List<IPEndPoint> ports)
    {
        var (results, began) = (new PortEvidence[ports.Count], Stopwatch.GetTimestamp());
        var pending = new Dictionary<Socket, (int Index, ProbeAttempt Attempt)>();
        try
        {
            foreach (var (index, port) in ports.Index())
            {
                var attempt = new ProbeAttempt(port, ProbeProtocol.Tcp);
                (pending[attempt.Socket], results[index]) = ((index, attempt), PortEvidence.Failed);
                // Nothing has left this host.
                if (attempt.Start() is not null) End(attempt.Socket, PortEvidence.None);
            }

            while (pending.Count > 0 && Timeout - Stopwatch.GetElapsedTime(began) is { Ticks: > 0 } left)
            {
                List<Socket> writable = [.. pending.Keys], failed = [.. pending.Keys];
                Socket.Select(checkRead: null, writable, failed, left);
                foreach (var socket in writable.Union(failed))
                {
                    End(socket, pending[socket].Attempt.Continue() is { Outcome: AttemptOutcome.Connected }
                        ? PortEvidence.Reached : PortEvidence.Failed);
                }
            }

            return results;
        }
        finally
        {
            foreach (var (_, attempt) in pending.Values) attempt.Dispose();
        }

        void End(Socket socket, PortEvidence result)
        {
            pending.Remove(socket, out var ended);
            ended.Attempt.Dispose();
            results[ended.Index] = result;
        }
    }
}
