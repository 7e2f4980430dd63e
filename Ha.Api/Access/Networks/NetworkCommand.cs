using Ha.Api.Access.SignIn;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Access.Networks;

/// <summary><c>ha-api network</c>: names the public networks that the API and the dashboard admit.</summary>
/// <param name="Words">The action, and then its networks.</param>
internal sealed record NetworkCommand(ImmutableArray<string> Words) : IAccessCommand
{
    private const string List = "list", Add = "add", Remove = "remove";

    public string? UsageError => Words switch
    {
        [List] => null,
        [Add or Remove, _, ..] =>
            Words.Skip(1).FirstOrDefault(static word => NetworkRecord.IdOf(word) is null) is { } wrong
            ? $"'{wrong}' is neither an IP address nor the start of a network, such as 203.0.113.0/24." : null,
        _ => "Use 'network list', 'network add NETWORK...' or 'network remove NETWORK...'.",
    };

    /// <param name="input">Not read.</param>
    /// <param name="output">Receives the named networks, one a line.</param>
    /// <param name="errors">Receives the rule and each node's result.</param>
    public Task<int> RunAsync(ApiOptions options, Stream? input, TextWriter output, TextWriter errors)
    {
        Replica<NetworkRecord> networks = new([], []);
        return NetworkChange.Channel.SubmitAsync(options, Prepare, ShowAsync, errors);

        (string, long)? Prepare()
        {
            var pending = NetworkChange.Channel.ReadPending(options).Select(NetworkChange.Parse);
            networks = NetworkStore.Union(NetworkStore.ReadFile(options.OwnFile(NetworkStore.FileName)),
                new([.. pending.SelectMany(static change => change.Networks)], []));
            if (Words is [List]) return null;

            var now = DateTimeOffset.UtcNow.ToMicroseconds();
            var change = new NetworkChange($"ha-api network {Words[0]}",
            [
                .. Words.Skip(1).Select(NetworkRecord.IdOf).Distinct(StringComparer.Ordinal)
                    .Select(id => Edit(networks, id!, now)),
            ]);
            networks = NetworkStore.Union(networks, new(change.Networks, []));
            return Words[0] == Add && NetworkStore.AdmittedIn(networks).Count() > NetworkRecord.Limit
                ? throw new InvalidDataException($"The limit is {NetworkRecord.Limit} networks. Remove some first.")
                : (JsonSerializer.Serialize(change, ApiJson.Shared.NetworkChange), now);
        }

        async Task ShowAsync()
        {
            List<string> named = [.. NetworkStore.AdmittedIn(networks)];
            await errors.WriteLineAsync("The dashboard and the API admit private networks and the nodes' own"
                + (named.Count == 0 ? ", and no others." : ", and these:"));
            foreach (var network in named) await output.WriteLineAsync(network);
        }
    }

    private NetworkRecord Edit(Replica<NetworkRecord> networks, string id, long now)
    {
        var known = NetworkRecord.In(networks, id);
        return Words[0] == Remove && !known.Admission.IsHeld()
            ? throw new InvalidDataException($"{id} is not a named network. Run 'ha-agent network list'.")
            : known.Set(Words[0] == Add, $"root@{Environment.MachineName}", now);
    }
}
