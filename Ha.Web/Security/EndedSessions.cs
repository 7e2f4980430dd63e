using System.Globalization;
using System.Text;
using Ha.Hosting;

namespace Ha.Web.Security;

/// <summary>
/// Sessions that were signed out before their expiry, which invalidates copied cookies and open pages. They are stored
/// beside the cookie keys, so they survive restarts and are shared with the keys. The store is static because open
/// pages check it through <see cref="Session.HasEnded"/>, which has no injected services.
/// </summary>
internal static class EndedSessions
{
    private const string FileName = "ended-sessions";
    private static readonly Lock Gate = new();
    private static readonly Dictionary<string, long> Ended = new(StringComparer.Ordinal);
    private static string? file;
    private static DateTime readAt;

    public static void KeepIn(string folder)
    {
        lock (Gate)
        {
            file = Path.Combine(folder, FileName);
            readAt = default;
        }
    }

    /// <summary>Ends a session everywhere.</summary>
    /// <param name="ends">The session's expiry in Unix seconds, after which the entry can be dropped.</param>
    public static void Add(string id, long ends, DateTimeOffset now)
    {
        lock (Gate)
        {
            ReadChanges();
            Ended[id] = ends;
            foreach (var over in Ended.Where(pair => pair.Value <= now.ToUnixTimeSeconds()).ToList())
                Ended.Remove(over.Key);

            if (file is null) return;
            DurableFile.ReplaceShared(file, Encoding.UTF8.GetBytes(string.Concat(Ended.Select(
                static pair => string.Create(CultureInfo.InvariantCulture, $"{pair.Key} {pair.Value}\n")))));
        }
    }

    /// <summary>Whether the user has signed out of the session.</summary>
    public static bool Contains(string id)
    {
        lock (Gate)
        {
            ReadChanges();
            return Ended.ContainsKey(id);
        }
    }

    // Another dashboard may have written it.
    private static void ReadChanges()
    {
        try
        {
            if (file is null || File.GetLastWriteTimeUtc(file) is var written && written == readAt) return;
            foreach (var line in File.Exists(file) ? File.ReadAllLines(file) : [])
            {
                if (line.Split(' ') is [var id, var ends]
                    && long.TryParse(ends, CultureInfo.InvariantCulture, out var at))
                {
                    Ended[id] = at;
                }
            }

            readAt = written;
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            // The known entries still apply, and the next check retries the read.
        }
    }
}
