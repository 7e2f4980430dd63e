using Ha.Hosting;

namespace Ha.Web.Security;

/// <summary>The further networks that the APIs admit. The last list holds while none of them responds.</summary>
internal sealed class ClusterNetworks(AccountClient client, TimeProvider time)
{
    private readonly Lock gate = new();
    private IEnumerable<string>? last;
    private Task<IEnumerable<string>>? reading;
    private long readAt;

    public static void UseGate(WebApplication app)
    {
        var networks = ActivatorUtilities.CreateInstance<ClusterNetworks>(app.Services);
        app.Use(new NetworkGate(networks.GetAsync, networks.RefuseAsync, TimeProvider.System).InvokeAsync);
    }

    private Task<IEnumerable<string>> GetAsync()
    {
        lock (gate)
        {
            if (reading is null || (reading.IsCompleted && time.GetElapsedTime(readAt) >= NetworkGate.MaxAge))
                reading = ReadAsync();
            return reading;
        }
    }

    private async Task<IEnumerable<string>> ReadAsync()
    {
        if (await client.NetworksAsync() is { Networks.IsDefault: false } admitted) last = admitted.Networks;
        readAt = time.GetTimestamp();
        return last ?? [];
    }

    private Task RefuseAsync(HttpContext context, string text)
    {
        context.Response.Headers.CacheControl = "no-store";
        return Results.Text(last is null
                ? $"{text}\nNo API has responded, so the named networks are unknown. Check ha-api on the nodes.\n"
                : $"{text}\n", statusCode: StatusCodes.Status403Forbidden)
            .ExecuteAsync(context);
    }
}
