namespace Ha.Core.Model;

public enum CheckValue
{
    /// <summary>Any text that is not empty.</summary>
    Text,

    Address,

    Interface,

    Number,

    Path,

    Word,

    Duration,

    Url,

    /// <summary>HTTP status codes: <c>200</c>, <c>200-399</c>, <c>200,204</c>.</summary>
    Status,

    HostName,

    /// <summary>A user, or <c>USER:GROUP</c>.</summary>
    User,

    /// <summary>Bytes as pairs of hexadecimal digits.</summary>
    Bytes,

    /// <summary><c>any</c>, or bytes in which <c>x</c> stands for any digit.</summary>
    BytePattern,
}

/// <param name="Example">A valid value, for messages.</param>
public sealed record CheckParameter(string Name, CheckValue Value, string Example, bool Required = false)
{
    public long Min { get; init; }

    public long Max { get; init; }

    public ImmutableArray<string> Choices { get; init; } = [];
}

/// <summary>The parameters of each kind of check. Parser, agent and documentation follow this list.</summary>
public static class CheckParameters
{
    public const string Address = "address";

    public const string Port = "port";

    public const string Interface = "interface";

    public const string Source = "source";

    public const string Url = "url";

    /// <summary>Accepted HTTP status codes.</summary>
    public const string Status = "status";

    public const string Contains = "contains";

    public const string Verify = "verify";

    /// <summary>Path of the trusted CA file.</summary>
    public const string Authority = "ca";

    /// <summary>How many days the certificate must still be valid.</summary>
    public const string Days = "days";

    public const string Server = "server";

    /// <summary>DNS name to query, or process name.</summary>
    public const string Name = "name";

    public const string Record = "record";

    /// <summary>Address that must be among the answers.</summary>
    public const string Answer = "answer";

    public const string PidFile = "pidFile";

    public const string MinProcesses = "least";

    public const string Unit = "unit";

    public const string Path = "path";

    /// <summary>Whether the file must be present or absent.</summary>
    public const string State = "state";

    public const string MaxAge = "maxAge";

    public const string Absent = "absent";

    /// <summary>The file must not contain a number other than 0.</summary>
    public const string Zero = "zero";

    public const string Command = "command";

    public const string User = "user";

    /// <summary>How the arguments of a process are compared with those of <see cref="Command"/>.</summary>
    public const string Match = "match";

    /// <summary>The process may have further arguments.</summary>
    public const string Partial = "partial";

    /// <summary>As <see cref="Partial"/>, and the last argument may be longer.</summary>
    public const string Initial = "initial";

    public const string Payload = "payload";

    /// <summary>The beginning of the required reply.</summary>
    public const string Reply = "reply";

    public const string AnyReply = "any";

    public const string DefaultStatus = "200-399";

    private static readonly CheckParameter InterfaceOut = new(Interface, CheckValue.Interface, "eth0");
    private static readonly CheckParameter SourceAddress = new(Source, CheckValue.Address, "192.168.1.202");

    private static readonly ImmutableArray<ImmutableArray<CheckParameter>> Known =
    [
        // In the order of CheckKind.
        [new(Address, CheckValue.Address, "192.168.1.2", Required: true), InterfaceOut, SourceAddress],
        [
            new(Address, CheckValue.Address, "127.0.0.1", Required: true),
            new(Port, CheckValue.Number, "5432", Required: true) { Min = 1, Max = 65535 },
            InterfaceOut, SourceAddress,
        ],
        [
            new(Url, CheckValue.Url, "http://127.0.0.1:8080/health", Required: true),
            new(Address, CheckValue.Address, "127.0.0.1"),
            new(Status, CheckValue.Status, "200-399"),
            new(Contains, CheckValue.Text, "ok"),
            new(Verify, CheckValue.Word, "false") { Choices = ["true", "false"] },
            new(Authority, CheckValue.Path, "/etc/ssl/certs/company.pem"),
            new(Days, CheckValue.Number, "14") { Min = 0, Max = 3650 },
            InterfaceOut, SourceAddress,
        ],
        [
            new(Server, CheckValue.Address, "192.168.1.2", Required: true),
            new(Name, CheckValue.HostName, "www.example.org", Required: true),
            new(Record, CheckValue.Word, "a")
            {
                Choices = ["a", "aaaa", "ns", "cname", "soa", "ptr", "mx", "txt", "srv"],
            },
            new(Answer, CheckValue.Address, "192.168.1.100"),
            new(Port, CheckValue.Number, "53") { Min = 1, Max = 65535 },
            InterfaceOut, SourceAddress,
        ],
        [
            new(Name, CheckValue.Text, "haproxy"),
            new(PidFile, CheckValue.Path, "/run/haproxy.pid"),
            new(MinProcesses, CheckValue.Number, "1") { Min = 1, Max = 1000 },
            new(Command, CheckValue.Text, "/usr/bin/java -jar app.jar"),
            new(Match, CheckValue.Word, Partial) { Choices = ["exact", Partial, Initial] },
        ],
        [new(Unit, CheckValue.Text, "nginx", Required: true)],
        [
            new(Path, CheckValue.Path, "/run/ready", Required: true),
            new(State, CheckValue.Word, Absent) { Choices = ["exists", Absent, Zero] },
            new(MaxAge, CheckValue.Duration, "5min"),
            new(Contains, CheckValue.Text, "ok"),
        ],
        [
            new(Path, CheckValue.Path, "/usr/local/bin/check-service"),
            new(Command, CheckValue.Text, "killall -0 nginx"), new(User, CheckValue.User, "www-data"),
        ],
        [],
        [new(Name, CheckValue.Interface, "eth1", Required: true)],
        [
            new(Address, CheckValue.Address, "192.168.1.11", Required: true),
            new(Port, CheckValue.Number, "514", Required: true) { Min = 1, Max = 65535 },
            new(Payload, CheckValue.Bytes, "0a0b"), new(Reply, CheckValue.BytePattern, AnyReply),
            InterfaceOut, SourceAddress,
        ],
    ];

    /// <summary>The parameters of a kind, in the order of the documentation.</summary>
    public static ImmutableArray<CheckParameter> Of(CheckKind kind) => Known[(int)kind];
}
