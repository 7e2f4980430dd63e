namespace Ha.Web.Client;

/// <summary>The newest configuration that one node stores. In a conflict, the cluster may use another.</summary>
/// <param name="Api">The API that returned it, which alone can restore its masked values.</param>
/// <param name="Origin">Its version, author and reason.</param>
/// <param name="Document">Its masked content.</param>
public sealed record NodeConfiguration(
    string Node, string Api, string Tag, ConfigurationView Origin, JsonElement Document)
{
    /// <summary>The version in an ETag, which also names a node during a conflict.</summary>
    public static string VersionOf(string tag) => tag.Split('@')[0];

    /// <summary>Reads from every API. The result has one answer per API, and no fault of its own.</summary>
    public static async Task<ApiResponse<ApiResponse<NodeConfiguration>[]>> ReadAllAsync(
        ApiReader reader, CancellationToken cancel) =>
        new("", await Task.WhenAll(reader.Apis.Select(api => ReadAsync(reader, api, cancel))), null);

    private static async Task<ApiResponse<NodeConfiguration>> ReadAsync(
        ApiReader reader, string api, CancellationToken cancel)
    {
        var content = await reader.FreshOfOneAsync<JsonDocument>(api, "api/v1/configuration", cancel);
        if (content is not { Value: { } document, Version: { } tag, Node: { } node })
            return new(api, null, content.Fault);
        var history = await reader.FreshOfOneAsync<Page<ConfigurationView>>(
            api, "api/v1/configuration/history", cancel);
        return history.Value?.Items.FirstOrDefault(version => version.Version == VersionOf(tag)) is { } origin
            ? new(api, new NodeConfiguration(node, api, tag, origin, document.RootElement), null)
            : new(api, null, history.Fault);
    }
}
