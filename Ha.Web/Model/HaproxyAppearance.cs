namespace Ha.Web.Model;

/// <summary>The appearance and descriptions of HAProxy, its frontends and its servers.</summary>
public static class HaproxyAppearance
{
    public static Appearance Of(HaproxyStatus status) => status switch
    {
        { IsRunning: false } => new(Tone.Neutral, Shape.Ring, "Stopped", "HAProxy is not running on this node."),
        { Problem: { } problem } => new(Tone.Bad, Shape.Square, "Error", problem),
        _ => new(Tone.Good, Shape.Disc, "Running", "HAProxy is running and responding."),
    };

    public static Appearance Of(HaproxyFrontend frontend) => IsOpen(frontend)
        ? new(Tone.Good, Shape.Disc, "Open", "The frontend accepts connections.")
        : new(Tone.Bad, Shape.Square, frontend.Status, "The frontend does not accept new connections.");

    public static bool IsOpen(HaproxyFrontend frontend) => frontend.Status == "OPEN";

    public static Appearance Of(HaproxyServer server) => server.State switch
    {
        HaproxyServerState.Unknown =>
            new(Tone.Unknown, Shape.Diamond, server.Status, "The status as reported by HAProxy."),
        HaproxyServerState.Up => new(Tone.Good, Shape.Disc, "Up", $"Health checks pass: {server.Status}"),
        HaproxyServerState.Down when server.IsReplica =>
            new(Tone.Neutral, Shape.Ring, "Replica", "The server is healthy, and gets traffic once it is the primary."),
        HaproxyServerState.Down => new(Tone.Bad, Shape.Square, "Down", $"Health checks fail: {LastCheck(server)}"),
        HaproxyServerState.Drain =>
            new(Tone.Warning, Shape.Half, "Draining", "Existing sessions continue. The server gets no new ones."),
        HaproxyServerState.Maintenance =>
            new(Tone.Neutral, Shape.Cross, "Disabled", $"In maintenance: {server.Status}"),
        HaproxyServerState.Unchecked => new(Tone.Good, Shape.Disc, "No check", "The server gets traffic unchecked."),
    };

    /// <summary>For example <c>status 200 in 1 ms</c>.</summary>
    public static string LastCheck(HaproxyServer server) => server.Check?.Summarize() ?? "no checks";

    /// <summary>The last check with all its details.</summary>
    public static string CheckInFull(HaproxyServer server) => server.Check is not { } check ? "No health check."
        : string.Join(" · ", new[]
        {
            check.Result, check.Description, check.Detail, $"failed checks: {check.Failures}",
            $"times down: {check.TimesDown}",
        }.Where(static part => part.Length > 0));

    /// <summary>Current sessions, their limit and the session rate.</summary>
    public static string Traffic(HaproxyTraffic traffic) =>
        $"{Count(traffic.Sessions)}{(traffic.SessionsLimit is { } limit ? $" of {Count(limit)}" : "")} sessions · "
        + $"{Count(traffic.SessionRate)}/s";

    public static string Connections(HaproxyProcess process) =>
        $"{Count(process.Connections)} of {Count(process.MaxConnections)}";

    /// <summary>For example <c>1,234</c> or <c>5.6 million</c>.</summary>
    public static string Count(long number) => number switch
    {
        < 1_000_000 => number.ToString("N0"),
        < 1_000_000_000 => $"{number / 1e6:0.0} million",
        _ => $"{number / 1e9:0.0} billion",
    };

    /// <summary>For example <c>Drained by anna 3 min ago: new disk</c>.</summary>
    public static string TextOf(ServerIntent intent, Moment now)
    {
        var state = intent.State switch
        {
            HaproxyServerAdmin.Drain => "Drained",
            HaproxyServerAdmin.Maintenance => "Disabled",
            HaproxyServerAdmin.Ready or null => null,
        };
        var weight = intent.Weight is { } given ? $"{(state is null ? "Weight" : "weight")} set to {given}" : null;
        var until = (intent.Until ?? intent.WeightUntil) is { } end ? $" until {now.Clock(end)}" : "";
        var why = intent.Reason.Length > 0 ? $": {intent.Reason}" : "";
        var what = string.Join(" and ", new[] { state, weight }.OfType<string>());
        return $"{what} by {intent.Actor} {now.Ago(intent.At)}{until}{why}";
    }

    /// <summary>Which two states of a file are compared.</summary>
    public static string Compared(HaproxyDifference difference) => difference.ComparedWith is { } other
        ? $"{difference.Path}: {difference.Node} compared with {other}"
        : $"{difference.Path} on {difference.Node}: on disk compared with the loaded version";

    /// <summary>The label of removed lines.</summary>
    public static string Before(HaproxyDifference difference) =>
        difference.ComparedWith is { } other ? $"only on {other}" : "only in the loaded version";

    /// <summary>The label of added lines.</summary>
    public static string After(HaproxyDifference difference) =>
        difference.ComparedWith is null ? "only on disk" : $"only on {difference.Node}";

    /// <summary>Whether HAProxy has loaded the files on disk.</summary>
    public static Appearance Of(HaproxyConfiguration configuration) => configuration switch
    {
        { Problem: { } problem } => new(Tone.Bad, Shape.Square, "Invalid", problem),
        { IsLoaded: false } =>
            new(Tone.Warning, Shape.Triangle, "Changed", "The configuration on disk has not been loaded."),
        { Hash: null } => new(Tone.Unknown, Shape.Diamond, "Unreadable", "The configuration files cannot be read."),
        { IsLoaded: null } => new(Tone.Neutral, Shape.Check, "Valid", "The configuration passes haproxy -c."),
        _ => new(Tone.Good, Shape.Check, "Loaded", "HAProxy is running the configuration on disk."),
    };
}
