using System.Buffers;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>Turns HAProxy's <see cref="RequestLogFormat"/> into a <see cref="RequestLine"/>.</summary>
internal static class RequestDatagram
{
    private const int MaxFieldLength = 1024;

    /// <summary>Writes nothing for a foreign datagram, another backend, or a service whose log is off.</summary>
    /// <param name="modeOf">The setting of a service, by its id.</param>
    public static bool TryWrite(
        ReadOnlySpan<byte> datagram, long micros, Func<string, RequestLogMode> modeOf, IBufferWriter<byte> output)
    {
        if (Fields(datagram, out var isSample) is not [var backend, var server, var client, var status, var bytes,
                var connect, var response, var total, { Length: 2 } code, var method, var path, .. var host]
            || ProxyNames.ServiceOf(backend) is not { Length: > 0 } service) return false;
        var mode = modeOf(service);
        if (mode == RequestLogMode.Off) return false;
        if (mode != RequestLogMode.Full && path.Split('?', 2) is [var plain, _]) path = $"{plain}?***";
        Encoding.ASCII.GetBytes(
            $"{micros:D16} {service} {(status.Length == 3 ? status : "---")} {code} {bytes} {connect} {response} "
            + $"{total} {(server == "<NOSRV>" ? "-" : server)} {client} {method} {host.FirstOrDefault("-")} {path}\n",
            output);
        if (isSample) RequestLine.WriteSkipped(output, micros, RequestLogFormat.SampleSize - 1);
        return true;
    }

    // A client chooses the path and the host, and any local process can send a datagram.
    private static string[] Fields(ReadOnlySpan<byte> datagram, out bool isSample)
    {
        isSample = false;
        var text = Encoding.Latin1.GetString(datagram);
        if (text.IndexOf(RequestLogFormat.Start, StringComparison.Ordinal) is not (>= 0 and var start)) return [];
        var plain = new StringBuilder();
        var at = start + RequestLogFormat.Start.Length;
        for (; at < text.Length && text[at] != '"'; at++)
        {
            if (text[at] == '\\' && ++at == text.Length) break;
            plain.Append(text[at] is >= ' ' and <= '~' ? text[at] : '_');
        }

        isSample = text.AsSpan(at).StartsWith(RequestLogFormat.SampleMark, StringComparison.Ordinal);
        return [.. plain.ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(static field => field.Length <= MaxFieldLength ? field : field[..MaxFieldLength])];
    }
}
