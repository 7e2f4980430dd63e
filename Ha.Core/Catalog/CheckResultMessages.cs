namespace Ha.Core.Catalog;

public static class CheckResultMessages
{
    public static Message CheckProbeTimedOut(TimeSpan timeout) => Message.Of($"no response within {timeout:exact}");

    public static Message CheckInterfaceMissing(string device) =>
        Message.Of($"interface {device} does not exist on this node");

    public static Message PingCheckReplied() => Message.Of($"echo reply received");

    public static Message PingCheckUnreachable(int icmpCode) =>
        icmpCode switch
        {
            0 => Message.Of($"network unreachable"),
            1 => Message.Of($"host unreachable"),
            _ => Message.Of($"destination unreachable (code {icmpCode})"),
        };

    public static Message TcpCheckConnected() => Message.Of($"connected");

    public static Message UdpCheckNotRejected() => Message.Of($"the datagram was not rejected");

    public static Message UdpCheckReplied() => Message.Of($"the server replied");

    public static Message UdpCheckWrongReply() => Message.Of($"the reply does not begin with the expected bytes");

    public static Message HttpCheckStatus(int status, string phrase) =>
        Message.Of($"HTTP {status}{(phrase.Length == 0 ? "" : " ")}{phrase:text}");

    public static Message HttpCheckTextMissing(Message response, string expected) =>
        Message.Of($"{response}, but the body does not contain '{expected:text}'");

    public static Message HttpCheckNotHttp(string firstLine) =>
        Message.Of($"the response is not HTTP: '{firstLine:text}'");

    public static Message HttpCheckClosed() =>
        Message.Of($"the server closed the connection without a complete response");

    public static Message HttpCheckHeaderTooLong(int maxKib) =>
        Message.Of($"the response header is longer than {maxKib} KiB");

    public static Message HttpCheckBodyMalformed() => Message.Of($"the response body is malformed");

    public static Message HttpCheckTooManyInterim() => Message.Of($"too many interim (1xx) responses");

    /// <summary>The TLS handshake has failed for a reason other than the certificate.</summary>
    public static Message TlsCheckHandshakeFailed(string detail) => Message.Of($"TLS handshake failed: {detail:text}");

    public static Message TlsCheckAuthorityInvalid(string path, string detail) =>
        Message.Of($"cannot load the CA file {path}: {detail:text}");

    public static Message TlsCheckNoCertificate() => Message.Of($"the server sent no certificate");

    public static Message TlsCheckExpired(DateTimeOffset expiry) =>
        Message.Of($"the certificate expired on {expiry:yyyy-MM-dd HH:mm} UTC");

    public static Message TlsCheckExpiresSoon(DateTimeOffset expiry, int days) =>
        Message.Of($"the certificate expires on {expiry:yyyy-MM-dd HH:mm} UTC, in less than {days} "
            + $"{(days == 1 ? "day" : "days")}");

    public static Message TlsCheckNameMismatch(string holder) =>
        Message.Of($"the certificate does not match the host name: {holder:text}");

    public static Message TlsCheckUntrusted(string holder, string issuer) =>
        Message.Of($"the certificate is not trusted: {holder:text}, issued by {issuer:text}");

    public static Message DnsCheckError(string name, int rcode) =>
        Message.Of($"the query for {name} returned {ResponseCode(rcode)}");

    public static Message DnsCheckNoRecord(string name, string record, bool isTruncated) =>
        Message.Of($"{name} has no {record} record{(isTruncated ? " in the truncated response" : "")}");

    public static Message DnsCheckHasRecords(string name, string record) => Message.Of($"{name} has {record} records");

    public static Message DnsCheckResolved(string name, string address) => Message.Of($"{name} resolves to {address}");

    public static Message DnsCheckWrongAddress(string name, IReadOnlyList<string> addresses, string address) =>
        Message.Of($"{name} resolves to {addresses} instead of {address}");

    public static Message ProcessCheckPidFileInvalid(string path) => Message.Of($"{path} contains no valid PID");

    public static Message ProcessCheckPidGone(int pid, string path, bool isZombie) =>
        Message.Of($"process {pid} from {path} {(isZombie ? "is a zombie" : "is not running")}");

    public static Message ProcessCheckPidRunning(int pid) => Message.Of($"process {pid} is running");

    public static Message ProcessCheckRunning(int count) =>
        Message.Of($"{count} {(count == 1 ? "process is" : "processes are")} running");

    public static Message ProcessCheckTooFew(string name, int count, int required, int zombies) =>
        count == 0 ? Message.Of($"no process named {name} is running{Zombies(zombies)}")
            : Message.Of($"only {count} of {required} required processes running{Zombies(zombies)}");

    public static Message FileCheckExistence(string path, bool exists) =>
        Message.Of($"{path} {(exists ? "exists" : "does not exist")}");

    public static Message FileCheckTooOld(string path, DateTimeOffset modified, string maxAge) =>
        Message.Of($"{path} was last modified at {modified:yyyy-MM-dd HH:mm:ss} UTC, more than {maxAge} ago");

    public static Message FileCheckTextFound(string path) => Message.Of($"{path} contains the expected text");

    public static Message FileCheckTextMissing(string path, string expected) =>
        Message.Of($"{path} does not contain '{expected:text}'");

    public static Message FileCheckBlocked(string path) =>
        Message.Of($"cannot access {path}: its file system is not responding");

    public static Message ExecCheckExited(int exitCode, string output) =>
        Message.Of($"exited with {exitCode}{(output.Length == 0 ? "" : ": ")}{output:text}");

    private static string Zombies(int count) => count == 0 ? "" : $" ({count} {(count == 1 ? "zombie" : "zombies")})";

    private static string ResponseCode(int code) => code switch
    {
        1 => "FORMERR (malformed query)",
        2 => "SERVFAIL (server failure)",
        3 => "NXDOMAIN (no such name)",
        5 => "REFUSED",
        _ => $"response code {code}",
    };

    public static Message InterfaceCheckState(string name, bool exists, bool isUp, bool hasCarrier) =>
        Message.Of(
            $"{name} {(!exists ? "does not exist" : !isUp ? "is down" : hasCarrier ? "is up" : "has no carrier")}");

    public static Message FileCheckNumber(string path, long number) => Message.Of($"{path} has the value {number}");
}
