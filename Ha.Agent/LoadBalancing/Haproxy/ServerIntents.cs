using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The server overrides of one HAProxy, kept for each new worker. Not thread-safe.</summary>
internal sealed class ServerIntents
{
    private readonly HashSet<(string Command, string Response)> reported = [];
    private ImmutableArray<ServerIntent> applied = [];

    public ImmutableArray<ServerIntent> Wanted { get; set; } = [];

    /// <summary>The weight of a generated server. HAProxy's "100%" is the one from before a change at runtime.
    /// </summary>
    public Func<ServerIntent, int?> ConfiguredWeight { private get; set; } = static _ => null;

    /// <summary>The worker is a new one: it is as configured.</summary>
    public void Forget() => applied = [];

    /// <param name="query">Sends a command; an empty answer means success.</param>
    /// <returns>The rejections that are new; null if the worker does not respond and a retry is needed.</returns>
    public ImmutableArray<Message>? Apply(Func<string, SocketResponse> query)
    {
        var wanted = Wanted;
        var problems = ImmutableArray.CreateBuilder<Message>();
        // "state ready" and "state drain" would also end what the file says.
        IReadOnlySet<(string, string)> disabled = ImmutableHashSet<(string, string)>.Empty;
        if (applied.Concat(wanted).Any(static intent => intent.State is not null))
        {
            var shown = query("show servers state");
            if (shown.Problem is not null) return null;
            disabled = StatusText.Disabled(shown.Text);
        }

        foreach (var command in applied.SelectMany(old => Undo(old, disabled, query))
            .Concat(ReturningServers.Release(wanted.Except(applied), query))
            .Concat(wanted.SelectMany(intent => Do(intent, disabled))))
        {
            var reply = query(command);
            if (reply.Problem is not null) return null;
            var refusal = reply.Text.Trim();
            if (refusal.Length == 0) continue;
            var response = refusal.Split('\n')[0];
            // A server that is gone needs no undo.
            if (response.StartsWith("No such", StringComparison.Ordinal)
                && !wanted.Any(intent => Do(intent, disabled).Contains(command))) continue;
            if (reported.Add((command, response)))
                problems.Add(HaproxyMessages.HaproxyOverrideRejection(command, response));
        }

        applied = wanted;
        // A later rejection of the same command is reported again.
        if (problems.Count == 0 && wanted.IsEmpty) reported.Clear();
        return problems.ToImmutable();
    }

    private static IEnumerable<string> Do(ServerIntent intent, IReadOnlySet<(string, string)> disabled)
    {
        var name = $"{intent.Backend}/{intent.Server}";
        if (intent.State is { } state) yield return $"set server {name} state {Word(state, intent, disabled)}";
        if (intent.Weight is { } weight)
            yield return string.Create(CultureInfo.InvariantCulture, $"set server {name} weight {weight}");
    }

    private IEnumerable<string> Undo(
        ServerIntent old, IReadOnlySet<(string, string)> disabled, Func<string, SocketResponse> query)
    {
        var name = $"{old.Backend}/{old.Server}";
        var next = Wanted.FirstOrDefault(intent => intent.Backend == old.Backend && intent.Server == old.Server);
        if (old.State == HaproxyServerAdmin.Maintenance && next?.State is null
            && !disabled.Contains((old.Backend, old.Server)))
        {
            foreach (var command in ReturningServers.Hold(old, query)) yield return command;
        }

        if (old.State is not null && next?.State is null)
            yield return $"set server {name} state {Word(HaproxyServerAdmin.Ready, old, disabled)}";
        if (old.Weight is not null && next?.Weight is null)
            yield return $"set server {name} weight {(ConfiguredWeight(old) is { } weight ? $"{weight}" : "100%")}";
    }

    private static string Word(HaproxyServerAdmin state, ServerIntent of, IReadOnlySet<(string, string)> disabled) =>
        disabled.Contains((of.Backend, of.Server)) ? "maint" : state switch
        {
            HaproxyServerAdmin.Ready => "ready",
            HaproxyServerAdmin.Drain => "drain",
            HaproxyServerAdmin.Maintenance => "maint",
        };
}
