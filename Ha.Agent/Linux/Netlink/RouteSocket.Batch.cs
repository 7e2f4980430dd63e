using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>Batches address changes into one system call; each is acknowledged separately.</summary>
internal sealed partial class RouteSocket
{
    /// <summary>The acknowledgements of one batch must fit in the default socket buffer.</summary>
    public const int MaxBatchSize = 64;

    private readonly byte[] orders = new byte[MaxBatchSize * RequestBytes];

    /// <summary>Adds the addresses in order.</summary>
    /// <returns>0 or errno for each. An existing address counts as success.</returns>
    public int[] AddAddresses(IReadOnlyList<VipClaim> claims) =>
        Change(NewAddress, Request | Acknowledge | Create | Exclusive, claims, forgiven: Errno.Exists);

    /// <summary>Removes the addresses in order.</summary>
    /// <returns>0 or errno for each. A missing address counts as success.</returns>
    public int[] RemoveAddresses(IReadOnlyList<InterfaceAddress> addresses) =>
        Change(DeleteAddress, Request | Acknowledge,
            [
                .. addresses.Select(static address =>
                    new VipClaim(address.InterfaceIndex, address.Address, address.PrefixLength, null, null)),
            ],
            forgiven: Errno.AddressNotAvailable);

    private int[] Change(ushort type, ushort flags, IReadOnlyList<VipClaim> claims, int forgiven)
    {
        var errors = new int[claims.Count];
        for (var begin = 0; begin < claims.Count; begin += MaxBatchSize)
        {
            var count = Math.Min(MaxBatchSize, claims.Count - begin);
            var length = 0;
            for (var i = 0; i < count; i++)
            {
                var order = BuildChange(orders.AsSpan(length, RequestBytes), type, flags, claims[begin + i]);
                length += NetlinkMessage.Padded(order.Length);
            }

            socket.Exchange(orders.AsSpan(0, length), errors.AsSpan(begin, count));
        }

        errors.AsSpan().Replace(forgiven, Errno.None);
        return errors;
    }
}
