using Ha.Agent.Linux.Sockets;
using Ha.Core.Catalog;
using Ha.Core.Primitives;

namespace Ha.Agent.Checks;

/// <summary>
/// An HTTP/1.x response, parsed strictly and within limits because the server may be broken or hostile.
/// </summary>
internal sealed class HttpCheckResponse
{
    /// <summary>The byte limit for the status line and header fields.</summary>
    public const int MaxHeaderLength = 16 * 1024;

    /// <summary>Only this many bytes of the body are examined.</summary>
    public const int MaxBodyLength = 64 * 1024;

    private const int MaxInterim = 5;
    private const int MaxReasonLength = 60;
    private const int MaxChunkLineLength = 200;

    private HttpCheckResponse(Message problem) => Problem = problem;

    /// <summary>Why the response is invalid; <see cref="Message.None"/> if it is valid.</summary>
    public Message Problem { get; }

    public int Status { get; private init; }

    /// <summary>The reason phrase, shortened and made printable.</summary>
    public string Reason { get; private init; } = "";

    /// <summary>The first part of the body, without its transfer coding; empty when it was not wanted.</summary>
    public byte[] Body { get; private init; } = [];

    private List<string> Head { get; init; } = [];

    /// <summary>The first value of a header field; null if there is none.</summary>
    public string? Header(string name) => Field(Head, name);

    /// <param name="receive">Receives some bytes; 0 at the end.</param>
    public static HttpCheckResponse Read(HttpPipe.Receiver receive, bool wantsBody)
    {
        var source = new Source(receive);
        for (var interim = 0; interim <= MaxInterim; interim++)
        {
            if (ReadHead(source) is not { } head) return new HttpCheckResponse(source.Problem);
            if (ParseStatus(head[0]) is not var (status, reason))
                return new HttpCheckResponse(CheckResultMessages.HttpCheckNotHttp(Printable(head[0])));
            if (status is >= 100 and < 200) continue;
            var body = wantsBody ? ReadBody(source, head) : [];
            return body is null ? new HttpCheckResponse(CheckResultMessages.HttpCheckBodyMalformed())
                : new HttpCheckResponse(Message.None) { Status = status, Reason = reason, Body = body, Head = head };
        }

        return new HttpCheckResponse(CheckResultMessages.HttpCheckTooManyInterim());
    }

    private static List<string>? ReadHead(Source source)
    {
        var lines = new List<string>();
        var left = MaxHeaderLength;
        while (true)
        {
            if (source.ReadLine(left) is not { } line) return null;
            left -= line.Length + 2;
            if (line.Length == 0 && lines.Count > 0) return lines;
            lines.Add(line);
        }
    }

    private static (int Status, string Reason)? ParseStatus(string line) =>
        HttpText.StatusOf(line) is { } status ? (status, line.Length > 13 ? Printable(line[13..]) : "") : null;

    private static string Printable(string text) =>
        string.Concat(text.Take(MaxReasonLength).Select(c => c is >= ' ' and <= '~' ? c : '?'));

    // Null if the body is malformed.
    private static byte[]? ReadBody(Source source, List<string> head)
    {
        if (Field(head, "transfer-encoding") is { } coding)
            return coding.Equals("chunked", StringComparison.OrdinalIgnoreCase) ? ReadChunks(source) : null;
        if (Field(head, "content-length") is not { } text) return source.Read(MaxBodyLength, exactly: false);
        if (!Unsigned.TryParse(text, out long length)) return null;
        return length > MaxBodyLength ? source.Read(MaxBodyLength, exactly: false)
            : source.Read((int)length, exactly: true);
    }

    private static byte[]? ReadChunks(Source source)
    {
        using var body = new MemoryStream();
        while (body.Length < MaxBodyLength)
        {
            if (source.ReadLine(MaxChunkLineLength) is not { } line
                || !int.TryParse(line.Split(';')[0].Trim(), NumberStyles.AllowHexSpecifier,
                    CultureInfo.InvariantCulture, out var length) || length < 0) return null;
            if (length == 0) return body.ToArray();
            var part = Math.Min(length, MaxBodyLength - (int)body.Length);
            if (source.Read(part, exactly: true) is not { } chunk) return null;
            body.Write(chunk);
            if (part == length && source.ReadLine(MaxChunkLineLength) is not { Length: 0 }) return null;
        }

        return body.ToArray();
    }

    private static string? Field(List<string> head, string name)
    {
        foreach (var line in head.Skip(1))
        {
            var colon = line.IndexOf(':', StringComparison.Ordinal);
            if (colon > 0 && line.AsSpan(0, colon).Equals(name, StringComparison.OrdinalIgnoreCase))
                return line[(colon + 1)..].Trim();
        }

        return null;
    }

    private sealed class Source(HttpPipe.Receiver receive)
    {
        private readonly byte[] buffer = new byte[8 * 1024];
        private int begin;
        private int end;

        /// <summary>Why there was no line.</summary>
        public Message Problem { get; private set; } = Message.None;

        /// <summary>The next line without its end; null when there is none, or it is too long.</summary>
        public string? ReadLine(int longest)
        {
            var line = new StringBuilder();
            while (line.Length <= longest)
            {
                if (begin == end && !Fill())
                {
                    Problem = CheckResultMessages.HttpCheckClosed();
                    return null;
                }

                var one = (char)buffer[begin++];
                if (one == '\n')
                {
                    if (line.Length > 0 && line[^1] == '\r') line.Length--;
                    return line.ToString();
                }

                line.Append(one);
            }

            Problem = CheckResultMessages.HttpCheckHeaderTooLong(MaxHeaderLength / 1024);
            return null;
        }

        /// <summary>Reads up to <c>count</c> bytes; null if there are fewer and <c>exactly</c> is set.</summary>
        public byte[]? Read(int count, bool exactly)
        {
            var bytes = new byte[count];
            var length = 0;
            while (length < count && (begin < end || Fill()))
            {
                var part = Math.Min(count - length, end - begin);
                buffer.AsSpan(begin, part).CopyTo(bytes.AsSpan(length));
                begin += part;
                length += part;
            }

            return length == count ? bytes : exactly ? null : bytes[..length];
        }

        private bool Fill()
        {
            begin = 0;
            end = receive(buffer);
            return end > 0;
        }
    }
}
