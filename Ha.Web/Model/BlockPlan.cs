using Ha.Core.Catalog;

namespace Ha.Web.Model;

public static class BlockPlan
{
    public const string Collection = "api/v1/blocks", Page = "services/blocks";

    public static CommandPlan Block(params ImmutableArray<string> addresses)
    {
        var (name, verb) = addresses is [var only] ? (only, "is") : ($"{addresses.Length} addresses", "are");
        return new($"Block {name}?", "Block",
            [
                "All services reject these clients, on all nodes, and their connections are closed.",
                "The nodes, trusted proxies and the ports of the management are not affected.",
            ],
            $"{name} {verb} blocked.",
            (reason, until) => new(HttpMethod.Post, Collection,
                new BlockRequest { Addresses = addresses, Until = until, Reason = reason }))
        {
            CanEnd = true, Failure = FindFailure,
            Durations =
                [(60, "1 hour"), (1440, "1 day"), (7 * 1440, "7 days"), (30 * 1440, "30 days"), (0, "indefinite")],
        };
    }

    public static CommandPlan Unblock(string address) => new($"Unblock {address}?", "Unblock",
        ["The services admit these clients again, unless another block includes them."], $"{address} is unblocked.",
        (_, _) => new(HttpMethod.Delete, Url.Of(Collection, ("address", address)), null))
    {
        TakesReason = false, Failure = FindFailure,
    };

    private static string? FindFailure(JsonElement body) => body.Deserialize<BlockOutcome>(ApiSession.Json) switch
    {
        { Unconfirmed: [_, ..] nodes } => BlockMessages.BlocksUnconfirmed(FormText.Join(nodes)).Text,
        { Warnings: [_, ..] warnings } => $"Done, with exceptions: {string.Join("; ", warnings)}.",
        _ => null,
    };
}
