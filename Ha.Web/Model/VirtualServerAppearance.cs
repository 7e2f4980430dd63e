namespace Ha.Web.Model;

public static class VirtualServerAppearance
{
    public static Appearance Of(VirtualServerStatus service) =>
        service.Problem is not null ? new(Tone.Bad, Shape.Cross, "Not applied", "The IPVS table cannot be updated.")
        : service.Servers.All(static server => server.Weight == 0)
            ? new(Tone.Bad, Shape.Square, "Down", "No real server accepts new connections.")
        : service.Servers.Any(static server => !server.IsUp)
            ? new(Tone.Warning, Shape.Triangle, "Degraded", "A real server fails its health check.")
        : new(Tone.Good, Shape.Disc, "Online", "No real server fails a health check.");

    public static Appearance Of(RealServerStatus server) => server switch
    {
        { IsUp: false } => new(Tone.Bad, Shape.Square, $"down: {server.Detail}", "The server fails its health check."),
        { Weight: 0 } => new(
            Tone.Neutral, Shape.Ring, server.IsBackup ? "backup" : "unused", "The server gets no new connections."),
        _ => new(Tone.Good, Shape.Disc, $"{FormText.Word(server.Forwarding)}, weight {server.Weight}",
            $"{server.ActiveConnections} active connections."),
    };
}
