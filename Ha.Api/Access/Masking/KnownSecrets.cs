using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.Access.Masking;

/// <summary>
/// Collects the masked values of every version of the cluster configuration that the agent keeps, so that they are
/// also found where a message quotes them. They are held in memory only.
/// </summary>
internal sealed class KnownSecrets(AgentClient agent, TimeProvider clock)
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();
    private Dictionary<string, Content> versions = [];
    private volatile Loaded loaded = new(null, SecretMask.WithoutConfiguration);
    private Task loading = Task.CompletedTask;
    private long? failedAt;

    /// <summary>The mask for the present configuration. It is stricter while the agent cannot supply that.</summary>
    public async Task<SecretMask> MaskAsync(CancellationToken cancel)
    {
        // Twice: a load that is in progress may have begun before the configuration changed.
        for (var attempt = 0; attempt < 2 && loaded.Revision != Revision() && agent.State.IsFresh(clock); attempt++)
        {
            Task load;
            lock (gate)
            {
                if (loading.IsCompleted && !(failedAt is { } at && clock.GetElapsedTime(at) < RetryInterval))
                    loading = Task.Run(LoadAsync, CancellationToken.None);
                load = loading;
            }

            await load.WaitAsync(MaxWait, clock, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!load.IsCompleted) break;
        }

        var last = loaded;
        return last.Revision == Revision() ? last.Mask : SecretMask.WithoutConfiguration;
    }

    private string Revision() =>
        $"{agent.State.Snapshot?.Generation} {agent.State.Snapshot?.ConfigurationVersion} {agent.ConfigurationEvents}";

    private async Task LoadAsync()
    {
        var revision = Revision();
        try
        {
            Dictionary<string, Content> kept = [];
            foreach (var version in (await RequestAsync(ControlMethod.ConfigurationHistory)).History ?? [])
            {
                var key = $"{version.Version} {version.Hash}";
                kept[key] = versions.GetValueOrDefault(key) ?? Content.Of(
                    (await RequestAsync(ControlMethod.Configuration, version.Version)).Configuration?.Document);
            }

            // During a conflict the node runs a configuration that is not in its own history.
            var running = (await RequestAsync(ControlMethod.Situation)).Situation is { } situation
                ? Content.Of(Encoding.UTF8.GetBytes(situation.Configuration.GetRawText()))
                : kept.Values.FirstOrDefault(Content.Of(null));
            Content[] all = [running, .. kept.Values];
            var nodes = agent.State.Snapshot?.Nodes.Select(static node => node.Name) ?? [];
            versions = kept;
            loaded = new(revision, new SecretMask(all.SelectMany(static content => content.Secrets).Distinct(),
                all.SelectMany(static content => content.Names).Union(nodes), running.Ids, isComplete: true));
        }
        catch (Exception error) when (error is AgentUnavailableException or JsonException)
        {
            lock (gate) failedAt = clock.GetTimestamp();
        }
    }

    private Task<ControlReply> RequestAsync(ControlMethod method, string? version = null) =>
        agent.RequestAsync(new(method) { Version = version }, CancellationToken.None);

    private sealed record Loaded(string? Revision, SecretMask Mask);

    private sealed record Content(ImmutableArray<string> Secrets, ImmutableArray<string> Names, ScriptIds Ids)
    {
        public static Content Of(ReadOnlyMemory<byte>? document)
        {
            var tree = document is { } text ? JsonNode.Parse(text.Span) : null;
            var ids = ConfiguredValue.Strings(tree)
                .Where(static value => value.Parent is JsonObject owner && ReferenceEquals(owner["id"], value)
                    && owner.Parent is JsonArray).Select(static value => value.GetValue<string>());
            var values = ConfiguredValue.In(tree);
            return new([.. values.SelectMany(static value => value.Parts()).Distinct()],
                [
                    .. ids.Where(static id => !ScriptIds.HasPrivateArguments(id)),
                    .. values.Where(static value => value.Masked == value.Value
                        && value.Value.Length >= ConfiguredValue.MinPart).Select(static value => value.Value),
                ], ScriptIds.Of(tree));
        }
    }
}
