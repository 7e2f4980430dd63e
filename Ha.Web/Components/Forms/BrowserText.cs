using Microsoft.JSInterop;

namespace Ha.Web.Components.Forms;

/// <summary>
/// Reads text from the browser as a stream, because a SignalR message above 32 KB would close the connection.
/// The browser appends one byte, because Blazor rejects an empty stream.
/// </summary>
internal static class BrowserText
{
    /// <summary>Returns the UTF-8 bytes, or null if they exceed the limit.</summary>
    public static async Task<byte[]?> ReadAsync(IJSStreamReference padded, int maxBytes)
    {
        await using (padded)
        {
            if (padded.Length - 1 > maxBytes) return null;
            if (padded.Length == 1) return [];

            await using var stream = await padded.OpenReadStreamAsync(padded.Length);
            var bytes = new byte[padded.Length];
            await stream.ReadExactlyAsync(bytes);
            return bytes[..^1];
        }
    }
}
