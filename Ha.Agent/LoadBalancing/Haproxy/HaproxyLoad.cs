using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Whether an HAProxy has used up what its configuration allows it: then new requests wait.</summary>
internal static class HaproxyLoad
{
    /// <summary>What <see cref="UsedUp"/> reads: the process, its frontends and its backends.</summary>
    public static readonly ImmutableArray<string> Commands = ["show info", "show stat -1 3 -1"];

    private static readonly HaproxyStatus Blank = new()
    {
        Resource = "", Node = "", At = default, IsRunning = true,
        Configuration = new HaproxyConfiguration("", null, null, null),
    };

    /// <summary>A number of <c>show info</c>; 0 when it is not there.</summary>
    public static long Number(string info, string name) => Unsigned.Parse<long>(Field(info, name)) ?? 0;

    /// <summary>A field of <c>show info</c>; empty when it is not there.</summary>
    public static ReadOnlySpan<char> Field(string info, string name)
    {
        foreach (var line in info.AsSpan().EnumerateLines())
        {
            if (line.StartsWith(name, StringComparison.Ordinal) && line[name.Length..].StartsWith(": "))
                return line[(name.Length + 2)..];
        }

        return [];
    }

    /// <summary>Whether all connections of the process are used up, from <c>show info</c>: asked each second.</summary>
    /// <returns>The limit that is reached; null if none.</returns>
    public static Message? UsedUpByAll(string info)
    {
        var max = Number(info, "Maxconn");
        return max > 0 && Number(info, "CurrConns") >= max ? HaproxyMessages.HaproxyMaxconnReached(max) : null;
    }

    /// <summary>The same of the process and of each frontend and backend, from the answer to
    /// <see cref="Commands"/>.</summary>
    public static Message? UsedUp(string response)
    {
        if (UsedUpByAll(response) is { } all) return all;
        var status = StatusText.Read(response, 0, Blank);
        foreach (var one in status.Frontends)
        {
            if (one.Traffic is { SessionsLimit: > 0 and var limit } traffic && traffic.Sessions >= limit)
                return HaproxyMessages.HaproxyFrontendFull(one.Name, limit);
        }

        var waits = status.Backends.FirstOrDefault(static backend => backend.Queued > 0);
        return waits is null ? null : HaproxyMessages.HaproxyRequestsQueued(waits.Name);
    }
}
