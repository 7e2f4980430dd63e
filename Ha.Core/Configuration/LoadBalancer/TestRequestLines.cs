namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The lines with which a frontend takes the agent's test requests. A standby lacks the virtual IP, so each port also
/// has a unix socket, on which root states a client with the PROXY protocol.
/// </summary>
public static class TestRequestLines
{
    /// <summary>Marks a request. In its response, it has the name of the <see cref="Responder"/>.</summary>
    public const string Header = "X-Ha-Test";

    /// <summary>Follows the host in the request log's fields.</summary>
    public const string LogMark = "test";

    /// <summary>The client of a test that states none. No host has these addresses (RFC 7600, RFC 6666).</summary>
    public const string UnknownIPv4 = "192.0.0.8", UnknownIPv6 = "100::1";

    /// <summary>It exists whenever HAProxy starts, also without the agent.</summary>
    public const string SocketDirectory = "/run";

    private const string Variable = "txn.ha_test";

    /// <param name="listen">With a range, its first port.</param>
    public static string SocketOf(HostPort listen) =>
        $"{SocketDirectory}/haproxy-test.{listen.Host.Replace(':', '_')}.{listen.Port}.sock";

    /// <summary>The condition for a connection to the socket, which follows the ports in the bind line.</summary>
    internal static string IsOnSocket(int ports) => $"{{ so_id {ports + 1} }} !{{ fc_src -m found }}";

    /// <param name="isOnSocket">Null if the frontend has no socket.</param>
    internal static void WriteHttp(bool isLogged, string? isOnSocket, HaproxyWriter output)
    {
        const string IsTest = $"{{ var({Variable}) -m found }}";
        output.Line($"http-request set-var({Variable}) str({Responder.Haproxy}) if {{ req.hdr({Header}) -m found }}");
        if (isLogged) WriteLogMark("http-request", IsTest, output);
        // A test that states a real client must not count against it, as its 401 would in fail2ban.
        if (isOnSocket is not null)
            output.Line($"http-request set-log-level silent if {isOnSocket} !{{ src {UnknownIPv4} {UnknownIPv6} }}");
        // HAProxy's own responses skip these rules, but not the next kind.
        output.Line($"http-response set-var({Variable}) str({Responder.Server}) if {IsTest}");
        output.Line($"http-after-response set-header {Header} %[var({Variable})] if {IsTest}");
    }

    // A field of its own would cost every request.
    internal static void WriteLogMark(string rules, string condition, HaproxyWriter output) => output.Line(
        $"{rules} set-var-fmt({RequestLogFormat.HostVariable}) "
        + $"'%[var({RequestLogFormat.HostVariable},-)] {LogMark}' if {condition}");
}
