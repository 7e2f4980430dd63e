namespace Ha.Core.Catalog;

public static class BlockMessages
{
    public static Message BlocksNotApplied(string node, string detail) =>
        Message.Of($"{node} cannot store or apply the blocked addresses: {detail:text}");

    public static Message BlocksNotAppliedRemedy() =>
        Message.Of($"check its disk, 'nft list tables' and 'ha-agent haproxy' there; the node keeps trying");

    public static Message BlocksUnconfirmed(string nodes) =>
        Message.Of($"The change is not confirmed by {nodes:text}. The cluster keeps trying; check its status, and "
            + $"that all nodes run this version.");
}
