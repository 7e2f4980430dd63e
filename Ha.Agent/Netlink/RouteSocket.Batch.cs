using System.Runtime.InteropServices;

namespace Ha.Agent.Netlink;

/// <summary>Batches address changes into one system call; each is acknowledged separately.</summary>
internal sealed unsafe partial class RouteSocket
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
                .. addresses.Select(static one =>
                    new VipClaim(one.InterfaceIndex, one.Address, one.PrefixLength, null, null)),
            ],
            forgiven: Errno.AddressNotAvailable);

    private int[] Change(ushort type, ushort flags, IReadOnlyList<VipClaim> claims, int forgiven)
    {
        var errors = new int[claims.Count];
        for (var begin = 0; begin < claims.Count; begin += MaxBatchSize)
        {
            var count = Math.Min(MaxBatchSize, claims.Count - begin);
            var first = sequence + 1;
            var length = 0;
            for (var i = 0; i < count; i++)
            {
                var order = BuildChange(orders.AsSpan(length, RequestBytes), type, flags, claims[begin + i]);
                length += NetlinkMessage.Padded(order.Length);
            }

            Exchange(orders.AsSpan(0, length), first, errors.AsSpan(begin, count));
        }

        for (var i = 0; i < errors.Length; i++)
        {
            if (errors[i] == forgiven) errors[i] = Errno.None;
        }

        return errors;
    }

    /// <summary>Sends concatenated requests and waits for every acknowledgement.</summary>
    /// <param name="first">Sequence number of the first; the others follow.</param>
    private void Exchange(ReadOnlySpan<byte> requests, uint first, Span<int> errors)
    {
        errors.Fill(Errno.TimedOut);
        fixed (byte* data = requests)
        {
            if (Libc.SendTo(descriptor, data, (nuint)requests.Length, 0, null, 0) < 0)
            {
                errors.Fill(Marshal.GetLastPInvokeError());
                return;
            }
        }

        for (var open = errors.Length; open > 0;)
        {
            nint length;
            fixed (byte* into = answers) length = Libc.Receive(descriptor, into, ResponseBytes, 0);
            if (length < 0)
            {
                if (Marshal.GetLastPInvokeError() == Errno.Interrupted) continue;
                return;
            }

            open -= Read(answers.AsSpan(0, (int)length), first, errors);
        }
    }

    /// <summary>Returns the number of acknowledgements in the datagram.</summary>
    private static int Read(ReadOnlySpan<byte> datagram, uint first, Span<int> errors)
    {
        var count = 0;
        while (datagram.Length >= NetlinkMessage.HeaderLength)
        {
            var size = MemoryMarshal.Read<int>(datagram);
            if (size < NetlinkMessage.HeaderLength + sizeof(int) || size > datagram.Length) break;
            // A late response to a request that timed out has an older sequence number.
            var order = MemoryMarshal.Read<uint>(datagram[8..]) - first;
            if (MemoryMarshal.Read<ushort>(datagram[4..]) == Error && order < errors.Length)
            {
                errors[(int)order] = -MemoryMarshal.Read<int>(datagram[NetlinkMessage.HeaderLength..]);
                count++;
            }

            datagram = datagram[Math.Min(NetlinkMessage.Padded(size), datagram.Length)..];
        }

        return count;
    }
}
