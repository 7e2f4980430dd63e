using static Ha.Web.Model.FormText;

namespace Ha.Web.Model;

/// <summary>A listen address in the service form.</summary>
public sealed class ListenDraft
{
    /// <summary>The value of <see cref="VirtualIp"/> that selects <see cref="NewAddress"/>.</summary>
    public const string New = "new";

    public string VirtualIp { get; set; } = New;
    public string? NewAddress { get; set; }
    public string? Port { get; set; }

    public static ListenDraft Of(string endpoint) => endpoint.LastIndexOf(':') is >= 0 and var colon
        ? new() { VirtualIp = endpoint[..colon].Trim('[', ']'), Port = endpoint[(colon + 1)..] }
        : new() { VirtualIp = endpoint };

    public string ToEndpoint(string pointer, List<ProblemError> errors)
    {
        var address = VirtualIp == New ? Required(NewAddress, $"{pointer}/address", errors).Trim('[', ']') : VirtualIp;
        var port = string.Join('-', Required(Port, $"{pointer}/port", errors).Split('-', 2)
            .Select(bound => Number(bound, $"{pointer}/port", errors)));
        return address.Contains(':') ? $"[{address}]:{port}" : $"{address}:{port}";
    }
}

/// <summary>A backend server in the service form.</summary>
public sealed class ServerDraft(ServiceServer? server = null)
{
    public string? Address { get; set; } = server?.Address;
    public string? Name { get; set; } = server?.Name;
    public string? Weight { get; set; } = server?.Weight?.ToString();
    public bool Backup { get; set; } = server?.Backup ?? false;
    public ServerTls Tls { get; set; } = server?.Tls ?? ServerTls.Off;
    public string? TlsName { get; set; } = server?.TlsName;

    public ServiceServer ToServer(string pointer, List<ProblemError> errors) => (server ?? new() { Address = "" }) with
    {
        Address = Required(Address, $"{pointer}/address", errors),
        Name = Optional(Name),
        Weight = Number(Weight, $"{pointer}/weight", errors),
        Backup = Backup ? true : null,
        Tls = Tls == ServerTls.Off ? null : Tls,
        TlsName = Tls == ServerTls.Off ? null : Optional(TlsName),
    };
}

/// <summary>The redirect of a service or a path.</summary>
public sealed class RedirectDraft(string? url, int? status, bool? isExact)
{
    private const int DefaultStatus = 308;

    public string? Url { get; set; } = url;
    public int Status { get; set; } = status ?? DefaultStatus;
    public bool IsExact { get; set; } = isExact ?? false;

    public (string? Url, int? Status, bool? IsExact) ToFields(string pointer, List<ProblemError> errors) => (
        Required(Url, $"{pointer}/redirectTo", errors), Status == DefaultStatus ? null : Status, IsExact ? true : null);
}

/// <summary>An error page in the service form.</summary>
public sealed class ErrorPageDraft(ErrorPage? page = null)
{
    public int Status { get; set; } = page?.Status ?? 404;
    public string? Html { get; set; } = page?.Html;

    public ErrorPage ToPage() => new() { Status = Status, Html = Html ?? "" };
}

/// <summary>An HTTP header in the service form.</summary>
public sealed class HeaderDraft(ServiceHeader? header = null)
{
    public string? Name { get; set; } = header?.Name;
    public string? Value { get; set; } = header?.Value;
    public bool IsRemoved { get; set; } = header is { Value: null };

    public ServiceHeader ToHeader(string pointer, List<ProblemError> errors) => (header ?? new() { Name = "" }) with
    {
        Name = Required(Name, $"{pointer}/name", errors), Value = IsRemoved ? null : Value ?? "",
    };
}

/// <summary>A user of a password-protected service. Without a new password, the stored hash stays.</summary>
public sealed class UserDraft(ServiceUser? user = null)
{
    public string? Name { get; set; } = user?.Name;
    public string? Password { get; set; } = user?.Password;

    public bool HasPassword => user?.PasswordHash is not null;

    public ServiceUser ToUser(string pointer, List<ProblemError> errors)
    {
        var named = (user ?? new() { Name = "" }) with { Name = Required(Name, $"{pointer}/name", errors) };
        if (!string.IsNullOrEmpty(Password)) return named with { Password = Password, PasswordHash = null };
        if (!HasPassword) Required(null, $"{pointer}/password", errors);
        return named;
    }
}

/// <summary>The health check in the service form.</summary>
public sealed class CheckDraft(ServerCheck? check)
{
    public ServerCheckType Type { get; set; } = check?.Type ?? ServerCheckType.Tcp;
    public string? Path { get; set; } = check?.Path;
    public string? Host { get; set; } = check?.Host;
    public string? Status { get; set; } = check?.Status;
    public string? User { get; set; } = check?.User;
    public bool Tls { get; set; } = check?.Tls ?? false;
    public string? Port { get; set; } = check?.Port?.ToString();
    public string? Interval { get; set; } = check?.Interval;
    public string? Rise { get; set; } = check?.Rise?.ToString();
    public string? Fall { get; set; } = check?.Fall?.ToString();

    public bool IsHttp => Type == ServerCheckType.Http;
    public bool HasUser => Type is ServerCheckType.Mysql or ServerCheckType.Postgresql or ServerCheckType.Redis;

    /// <summary>Builds the check; null for the default one.</summary>
    public ServerCheck? ToCheck(List<ProblemError> errors, ServerCheckType preset)
    {
        if (Type == ServerCheckType.None) return new() { Type = Type };

        var result = (check ?? new() { Type = Type }) with
        {
            Type = Type,
            Path = IsHttp ? Optional(Path) : null,
            Host = IsHttp || Type == ServerCheckType.Dns ? Optional(Host) : null,
            Status = IsHttp ? Optional(Status) : null,
            User = HasUser ? Optional(User) : null,
            Tls = Tls ? true : null,
            Port = Number(Port, "/check/port", errors),
            Interval = Optional(Interval),
            Rise = Number(Rise, "/check/rise", errors),
            Fall = Number(Fall, "/check/fall", errors),
        };
        return result == new ServerCheck { Type = preset } ? null : result;
    }
}
