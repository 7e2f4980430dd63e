using System.Buffers;
using System.Buffers.Text;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>
/// One stored request: printable ASCII, with spaces between its fields. They are the time in microseconds, service,
/// status, termination code, bytes, three durations, and then the searchable server, client, method, host and path.
/// The service <c>!</c> marks a number of skipped requests instead.
/// </summary>
internal readonly ref struct RequestLine
{
    public const int TimeDigits = 16;

    /// <summary>Precedes a rule in the place of the server. A failed handshake has its error as the path.</summary>
    public const char RuleSign = '!';

    /// <summary>Follows the method of a test request.</summary>
    public const string TestSuffix = ":test";

    private const int StatusDigits = 3, CodeLetters = 2, NumberFields = 4, Fields = 13;

    // What follows the service.
    private readonly ReadOnlySpan<byte> rest;
    private readonly ReadOnlySpan<byte> text;

    /// <param name="text">A line without its line feed. Damaged ones have no service.</param>
    public RequestLine(ReadOnlySpan<byte> text)
    {
        this.text = text;
        if (text.Length <= TimeDigits || text[(TimeDigits + 1)..].IndexOf((byte)' ') is not (> 0 and var end)) return;
        Service = text.Slice(TimeDigits + 1, end);
        rest = text[(TimeDigits + end + 2)..];
    }

    public ReadOnlySpan<byte> Service { get; }

    /// <summary>The time; 0 if the line is damaged.</summary>
    public long Micros => Service.IsEmpty ? 0 : Number(text[..TimeDigits]) ?? 0;

    /// <summary>The number of requests that this line stands for without recording them.</summary>
    public long Skipped => Service is [(byte)'!'] ? Number(rest) ?? 0 : 0;

    public bool IsComplete => rest.Length > StatusDigits + CodeLetters + 2;

    public int Status => (int)(Number(rest[..StatusDigits]) ?? 0);

    /// <summary>Whether it ended normally, or with a response of HAProxy's own rules.</summary>
    public bool HasEndedNormally => rest[StatusDigits + 1] is (byte)'-' or (byte)'L';

    public long TotalMs => Number(FieldsFrom(NumberFields - 1)) ?? 0;

    /// <summary>The fields from the server on.</summary>
    public ReadOnlySpan<byte> Searchable => FieldsFrom(NumberFields);

    public static long ToMicros(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    public static void WriteSkipped(IBufferWriter<byte> output, long micros, long count) =>
        Encoding.ASCII.GetBytes($"{micros:D16} ! {count}\n", output);

    /// <summary>Null if the line is damaged.</summary>
    public LoggedRequest? Read(string node, bool masksQuery)
    {
        var fields = Encoding.ASCII.GetString(text).Split(' ');
        if (fields.Length != Fields || text.ContainsAnyExceptInRange((byte)' ', (byte)'~')) return null;
        var isTest = fields[10].EndsWith(TestSuffix, StringComparison.Ordinal);
        if (isTest) fields[10] = fields[10][..^TestSuffix.Length];
        string? Text(int index) => fields[index] == "-" ? null : fields[index];
        long? Amount(int index) => long.TryParse(fields[index], out var number) && number >= 0 ? number : null;
        var code = fields[3] == "--" ? null : fields[3];
        RequestRule? rule = fields[8] is [RuleSign, .. var name] && Enum.TryParse<RequestRule>(name, out var known)
            && Enum.IsDefined(known) ? known : null;
        var outcome = rule switch
        {
            RequestRule.Handshake => RequestLogMessages.RequestHandshakeFailed(fields[12].Replace('_', ' ')),
            { } stopping => RequestLogMessages.RequestStopped(stopping),
            null => code is null ? null : RequestLogMessages.RequestEnded(code),
        };
        return new()
        {
            At = DateTimeOffset.UnixEpoch.AddTicks(Micros * TimeSpan.TicksPerMicrosecond), Node = node,
            Status = Status > 0 ? Status : null, Termination = code,
            Outcome = outcome?.Text, Rule = rule, Service = fields[1] == RequestLogQuery.NoService ? null : fields[1],
            Bytes = Amount(4) ?? 0, ConnectMs = Amount(5), ResponseMs = Amount(6), TotalMs = Amount(7) ?? 0,
            Server = rule is null ? Text(8) : null,
            Client = fields[9], Method = Text(10), Host = Text(11), IsTest = isTest ? true : null,
            Path = rule == RequestRule.Handshake ? null
                : masksQuery && Text(12)?.Split('?', 2) is [var path, _] ? $"{path}?***" : Text(12),
        };
    }

    // Counted from the bytes.
    private ReadOnlySpan<byte> FieldsFrom(int index)
    {
        var tail = rest[(StatusDigits + CodeLetters + 2)..];
        for (var skipped = 0; skipped < index; skipped++) tail = tail[(tail.IndexOf((byte)' ') + 1)..];
        return tail;
    }

    private static long? Number(ReadOnlySpan<byte> digits) =>
        Utf8Parser.TryParse(digits, out long number, out _) && number >= 0 ? number : null;
}
