using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// A health check that logs in to a database, and passes only if it accepts writes. Messages are written in
/// hexadecimal. The logout is sent with the query, so that a replica does not log an aborted connection.
/// </summary>
internal sealed class PrimaryCheck(ServerCheck check, string? password, HaproxyWriter output)
{
    /// <summary>The name makes views of the generated file mask the value.</summary>
    private const string LoginVariable = "check.password";

    /// <summary>Patroni responds to these alike on the primary and on its replicas.</summary>
    private static readonly string[] LivenessPaths = ["/health", "/liveness", "/readiness"];

    private static readonly string[] OwnCheckLines = ["tcp-check expect", "option httpchk", "external-check command"];

    /// <summary>Whether the database itself is asked for its role.</summary>
    public static bool Asks(WritableServers? writes, ServerCheck? check) => writes == WritableServers.Primary
        && check?.Type is ServerCheckType.Postgresql or ServerCheckType.Mysql or ServerCheckType.Redis;

    /// <summary>Whether the database, its cluster manager or the user's raw lines report each server's role.</summary>
    public static bool TellsRoles(ServiceDefinition service) => Asks(service.Writes, service.Check)
        || (service.Check is { Type: ServerCheckType.Http } http
            && !LivenessPaths.Contains(http.Path?.Split('?')[0], StringComparer.Ordinal))
        || service.BackendLines.Any(static line =>
            Array.Exists(OwnCheckLines, start => line.TrimStart().StartsWith(start, StringComparison.Ordinal)));

    public void Write()
    {
        output.Line("option tcp-check");
        output.Line("tcp-check connect default linger");
        if (check.Type == ServerCheckType.Postgresql) WritePostgresql();
        else if (check.Type == ServerCheckType.Mysql) WriteMysql();
        else WriteRedis();
    }

    private static string Hex(string text) => Convert.ToHexString(Encoding.UTF8.GetBytes(text));

    private static string PostgresqlMessage(string type, string body) => $"{Hex(type)}{body.Length + 4:X8}{Hex(body)}";

    // Each of these packets is shorter than 256 bytes.
    private static string MysqlPacket(int number, string hex) => $"{hex.Length / 2:X2}0000{number:X2}{hex}";

    private static string RedisCommand(params string[] words) =>
        Hex($"*{words.Length}\r\n{string.Concat(words.Select(static word => $"${word.Length}\r\n{word}\r\n"))}");

    private void WritePostgresql()
    {
        const string Request = "^5200000008", Trusted = "00000000", ClearText = "00000003", Ready = "5A0000000549";
        Send(PostgresqlMessage("", $"\0\u0003\0\0user\0{check.User}\0database\0postgres\0\0"));
        Expect($"pg_hba.conf must admit the user with the method {(password is null ? "trust" : "password")}",
            $"min-recv 9 rbinary {Request}{(password is null ? Trusted : ClearText)}");
        if (password is not null) SendSecret(PostgresqlMessage("p", $"{password}\0"));
        Expect("the login was rejected", $"binary {Ready}");
        // This is also on if an administrator has made the former primary read-only.
        Send(PostgresqlMessage("Q", "SHOW transaction_read_only\0") + PostgresqlMessage("X", ""));
        ExpectRole(Hex("\u0003off"), Hex("\u0002on"));
    }

    // A check cannot branch. No account has the plugin that this login names, so the server always switches to the
    // account's own, and each of those takes an empty packet for an empty password.
    private void WriteMysql()
    {
        // LONG_PASSWORD, PROTOCOL_41, SECURE_CONNECTION and PLUGIN_AUTH; packets of 16 MiB; utf8.
        const string Capabilities = "01820800" + "00000001" + "21";
        Expect("the server rejects this node", "min-recv 5 rbinary ^......000A");
        Send(MysqlPacket(1, Capabilities + Hex($"{new string('\0', 23)}{check.User}\0\0none\0")));
        Expect("the login was rejected", "min-recv 5 rbinary ^......02FE");
        Send(MysqlPacket(3, ""));
        Expect("the user must exist, and have no password", "min-recv 5 rbinary ^......0400");
        Send(MysqlPacket(0, Hex("\u0003SHOW GLOBAL VARIABLES LIKE 'read_only'")) + MysqlPacket(0, "01"));
        ExpectRole(Hex("\tread_only\u0003OFF"), Hex("\tread_only") + "..(4F4E|4E4F)");
    }

    private void WriteRedis()
    {
        if (password is not null)
        {
            SendSecret(check.User is { } user ? RedisCommand("AUTH", user, password) : RedisCommand("AUTH", password));
            Expect("the login was rejected", "min-recv 3 string +OK");
        }

        Send(RedisCommand("INFO", "replication") + RedisCommand("QUIT"));
        ExpectRole(Hex("role:master"), Hex("role:slave"));
    }

    // A replica gets the status with which a cluster manager reports one.
    private void ExpectRole(string primary, string replica)
    {
        Expect("the server does not report its role to this user", $"rbinary {primary}|{replica}");
        Expect("the server is read-only", $"error-status L7STS status-code int(503) min-recv 0 binary {primary}");
        // A passed check shows the status of its last rule.
        output.Line($"tcp-check expect binary {primary}");
    }

    private void Send(string hex) => output.Line($"tcp-check send-binary {hex}");

    private void SendSecret(string hex)
    {
        output.Line($"tcp-check set-var({LoginVariable}) str({hex})");
        output.Line($"tcp-check send-binary-lf %[var({LoginVariable})]");
    }

    private void Expect(string otherwise, string match) =>
        output.Line($"tcp-check expect on-error {Quote(otherwise)} {match}");
}
