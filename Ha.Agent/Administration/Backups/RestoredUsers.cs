using System.Text.Json.Nodes;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Administration.Backups;

/// <summary>
/// The users, named tokens and sign-in settings in a backup. ha-api stores each kind as a list of records and a list of
/// deleted ids, and merges the records with one id when it starts.
/// </summary>
internal sealed class RestoredUsers(Staging staging, BackupLayout host)
{
    private const string Accounts = "accounts.json", Tokens = "users.json", Provider = "single-sign-on.json";
    private const string SignOuts = "sign-outs.json", FirstTokens = "people.json", Networks = "networks.json";
    private const string Records = "records", Removed = "removed";

    // With and without the package's state directory for ha-api.
    private static readonly string[] Directories = [BackupLayout.Api + "/api", BackupLayout.State + "/api"];

    /// <summary>The names of the users that the restore leaves.</summary>
    public List<string> UserNames => Names(Accounts);

    /// <summary>The names of the tokens that the restore leaves.</summary>
    public List<string> TokenNames => Names(Tokens);

    public bool HasSingleSignOn => Directories.Any(directory => Valid(directory, Provider).Any());

    /// <summary>
    /// Adds the host's deletions, and its copies of the backup's records, so that what it has revoked stays revoked.
    /// </summary>
    /// <returns>The host's files that are damaged.</returns>
    public List<string> KeepRevocations()
    {
        List<string> damaged = [];
        foreach (var directory in Directories.Where(staging.Entries.ContainsKey))
        {
            foreach (var file in (string[])[Accounts, Tokens, Provider, SignOuts, Networks])
            {
                var path = host.HostPath($"{directory}/{file}");
                // A link in a service's directory must not make root read for that service.
                if (FileStatus.Of(path, follow: false) is not { IsFile: true }) continue;
                if (Read(path) is { } own) Merge(directory, file, own);
                else damaged.Add(path);
            }
        }

        return damaged;
    }

    private static JsonObject? Read(string path)
    {
        try
        {
            return File.Exists(path) ? JsonNode.Parse(File.ReadAllBytes(path)) as JsonObject : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static IEnumerable<JsonNode> Items(JsonObject? file, string list) =>
        (file?[list] as JsonArray ?? []).OfType<JsonNode>();

    private static string IdOf(JsonNode record) => $"{(record as JsonObject)?["id"]}";

    private static JsonArray Copy(IEnumerable<JsonNode> items) => new([.. items.Select(static one => one.DeepClone())]);

    private void Merge(string directory, string file, JsonObject own)
    {
        var (name, saved) = ($"{directory}/{file}", Staged(directory, file));
        var known = Valid(directory, file).Select(IdOf).ToHashSet();
        var merged = new JsonObject
        {
            [Records] = Copy(Items(saved, Records)
                .Concat(Items(own, Records)
                    .Where(record => file is SignOuts or Networks || known.Contains(IdOf(record))))),
            [Removed] = Copy(Items(saved, Removed).Concat(Items(own, Removed)).DistinctBy(static id => $"{id}")),
        };
        staging.Add(name, staging.Entries[directory] with { IsDirectory = false, Mode = Staging.OwnerOnly },
            new MemoryStream(Encoding.UTF8.GetBytes(merged.ToJsonString())));
    }

    private JsonObject? Staged(string directory, string file) => Read(staging.PathOf($"{directory}/{file}"));

    // Release 0.1.0 stored tokens in a file of its own, with an empty hash for a deleted one.
    private IEnumerable<JsonNode> Valid(string directory, string file)
    {
        var saved = Staged(directory, file);
        var removed = Items(saved, Removed).Select(static id => $"{id}").ToHashSet();
        var first = file != Tokens ? []
            : Items(Staged(directory, FirstTokens), "people").Where(static one => $"{one["sha256"]}".Length > 0);
        return Items(saved, Records).Concat(first).Where(record => !removed.Contains(IdOf(record))).DistinctBy(IdOf);
    }

    private List<string> Names(string file) => [.. Directories.SelectMany(directory => Valid(directory, file))
        .Select(static record => $"{record["name"]}").Order(StringComparer.Ordinal)];
}
