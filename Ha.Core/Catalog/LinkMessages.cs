namespace Ha.Core.Catalog;

public static class LinkMessages
{
    public static Message LinkUp(string node, string medium) =>
        Message.Of($"Heartbeat link to node {node} is up ({medium}).");

    /// <summary>No packet has arrived on a link within deadtime, and no other link to the peer is up.</summary>
    public static Message LinkDown(string node, string medium) =>
        Message.Of($"Heartbeat link to node {node} is down ({medium}).");

    public static Message LinkDownPeerReachable(string node, string medium) => Message.Of(
        $"Heartbeat link to node {node} is down ({medium}), but the node is reachable over another link. "
        + $"Check the cable and the switch.");

    public static Message MediumFailed(string node, string medium, string detail) =>
        Message.Of($"Heartbeat medium {medium} has failed on {node}: {detail.TrimEnd('.')}.");

    public static Message MediumRecovered(string node, string medium) =>
        Message.Of($"Heartbeat medium {medium} has recovered on {node}.");

    public static Message SerialLineEchoes() => Message.Of(
        $"the line echoes this node's messages, so a login console or a loopback plug is at the other end; "
        + $"stop the serial-getty unit there, or connect the cable to the peer");

    public static Message SerialLineGarbled(int baud) => Message.Of(
        $"received data is garbled, so the other end is probably not set to {baud} baud; "
        + $"set the same `baud` on both nodes");

    public static Message SerialLineHasLoginConsole() =>
        Message.Of($"a login console is running at the other end; stop the serial-getty unit there");

    public static Message SerialLineInUse() => Message.Of(
        $"received text is not a heartbeat, so a console or another process is using the line; "
        + $"remove its `console=` entry from the kernel command line and stop its serial-getty unit");

    public static Message SerialLineBlocked() =>
        Message.Of($"no data can be sent or received; the cable is unplugged or lacks the RTS and CTS wires");

    public static Message SerialLineIdle() => Message.Of(
        $"no data is arriving although the peer is reachable over another link; "
        + $"the cable is unplugged or the peer is not using its serial port");
}
