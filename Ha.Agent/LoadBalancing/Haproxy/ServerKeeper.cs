using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Owns the <see cref="ServerTable"/> of one HAProxy, and carries out its plans. Only <see cref="Want"/> and the
/// properties are thread-safe.
/// </summary>
/// <param name="report">Takes the commands that HAProxy has rejected for the first time.</param>
internal sealed class ServerKeeper(Action<ImmutableArray<Message>> report)
{
    private const string Show = "show servers state";

    /// <summary>The commands of one round can make others due, and the last round only observes.</summary>
    private const int MaxRounds = 4;

    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(1);

    private readonly HashSet<(string Command, string Response)> reported = [];
    private volatile ServerTable? table;
    private List<ServerState>? written;
    private List<ServerIntent>? wanted;
    private volatile bool isBehind;

    /// <summary>Whether the worker may lack an intent.</summary>
    public bool IsDue => isBehind || Volatile.Read(ref wanted) is not null;

    public bool HasIntents => table?.Settings.Count > 0;

    /// <summary>Whether a database has no server only because its first checks are pending.</summary>
    public bool AwaitsPrimary { get; private set; }

    /// <summary>Writes the file for a start without an agent, which has no intents.</summary>
    public static void PrepareAlone(ServerStateFile file) => new ServerKeeper(static _ => { }).Prepare(
        file, ServerTable.Restore(file.Read()) with { Settings = new Dictionary<ServerKey, ServerSetting>() },
        shown: null);

    public void Want(IEnumerable<ServerIntent> intents) => Volatile.Write(ref wanted, [.. intents]);

    /// <summary>The DNS name of a generated server; null for any other. Thread-safe.</summary>
    public string? NameOf(ServerKey server) =>
        table?.Entries.GetValueOrDefault(server)?.Definition.Address is { IsName: true, Host: var name } ? name : null;

    public void NoteNewWorker() => isBehind = true;

    /// <summary>Writes the file for a start. Any server of a database may have become a replica meanwhile.</summary>
    /// <param name="isRestart">Whether HAProxy has only just ended, so that its observations still hold.</param>
    public void PrepareStart(ServerStateFile file, bool isRestart) => Prepare(
        file, Current(file).Forget(entry => !isRestart || entry.Definition.HasRole), shown: null);

    /// <summary>Writes the file for a reload, after the generated file has been replaced.</summary>
    /// <param name="query">Sends a command to the worker; null if there is none.</param>
    public void PrepareReload(ServerStateFile file, Func<string, SocketResponse>? query) => Prepare(
        file, Current(file), query?.Invoke(Show) is { Problem: null, Text: var text } ? ServerState.Parse(text) : null);

    /// <summary>Makes the file and the worker agree with the table.</summary>
    /// <param name="changes">What the generated file has gained without a reload.</param>
    /// <returns>Whether the worker has responded, and has all that was asked of the servers that it knows.</returns>
    public bool Reconcile(ServerStateFile file, Func<string, SocketResponse> query, ServerChanges? changes = null)
    {
        isBehind = true;
        table = changes is null ? Current(file) : Current(file).Adopt(changes);
        var (defined, sent) = (ServerDefinition.Read(file.Layout), new HashSet<string>(StringComparer.Ordinal));
        var (rejections, isComplete) = (ImmutableArray.CreateBuilder<Message>(), true);
        for (var round = 1; defined.Count + table.Settings.Count > 0; round++)
        {
            if (query(Show) is not { Problem: null, Text: var text }) return false;
            var plan = ServerPlan.Of(table, defined, ServerState.Parse(text));
            (table, AwaitsPrimary) = (plan.Table, plan.AwaitsPrimary);
            // First, so that a reload between the commands loses none of them.
            if (written?.SequenceEqual(Ageless(plan.File)) != true) Write(file, plan.File);
            if (round == MaxRounds || plan.Commands.TrueForAll(sent.Contains)) break;
            foreach (var command in plan.Commands)
            {
                if (query(command) is not { Problem: null, Text: var response }) return false;
                sent.Add(command);
                if (response.Trim().Split('\n')[0] is not { Length: > 0 } refusal) continue;
                isComplete &= refusal.StartsWith("No such", StringComparison.Ordinal);
                if (reported.Add((command, refusal)))
                    rejections.Add(HaproxyMessages.HaproxyOverrideRejection(command, refusal));
            }
        }

        // A later rejection of the same command is reported again.
        reported.RemoveWhere(rejection => !sent.Contains(rejection.Command));
        if (rejections.Count > 0) report(rejections.ToImmutable());
        isBehind = false;
        return isComplete;
    }

    private static List<ServerState> Ageless(List<ServerState> states) =>
        states.ConvertAll(static state => state with { Age = 0 });

    private static string Resolve(string name, CancellationToken limit)
    {
        try
        {
            return Dns.GetHostAddressesAsync(name, limit).WaitAsync(limit).GetAwaiter().GetResult()
                .MinBy(static address => address.AddressFamily != AddressFamily.InterNetwork)?.ToString()
                ?? ServerState.None;
        }
        catch (Exception unknown) when (unknown is SocketException or OperationCanceledException or ArgumentException)
        {
            return ServerState.None;
        }
    }

    private ServerTable Current(ServerStateFile file)
    {
        var known = table ?? ServerTable.Restore(file.Read());
        if (Interlocked.Exchange(ref wanted, null) is not { } intents) return known;
        isBehind = true;
        return known.Want(intents);
    }

    private void Prepare(ServerStateFile file, ServerTable known, List<ServerState>? shown)
    {
        var plan = ServerPlan.Of(known, ServerDefinition.Read(file.Layout), shown);
        // The new worker's first check decides about them.
        table = plan.Table.Forget(static entry =>
            entry is { Definition.HasRole: true, Health: ServerHealth.Waiting or ServerHealth.Recovering });
        // HAProxy takes a server for healthy when its name is first resolved, so a possible replica needs an address.
        using var timeout = new CancellationTokenSource(LookupTimeout);
        Write(file, plan.File.ConvertAll(line => line.Address == ServerState.None
            && plan.Table.Entries[line.Key].Definition is { HasRole: true, Address: { IsName: true, Host: var name } }
            ? line with { Address = Resolve(name, timeout.Token) } : line));
    }

    private void Write(ServerStateFile file, List<ServerState> states) =>
        written = file.TryWrite(states) ? Ageless(states) : null;
}
