using System.Net;
using Ha.Lab;
using Ha.Lab.Watching;

namespace Ha.Machines.Tests;

/// <summary>A machine said that it has the address.</summary>
/// <param name="At">When, <see cref="LabClock"/>.</param>
/// <param name="Owner">Hardware address of its card.</param>
internal sealed record AddressClaim(long At, string Owner);

/// <summary>Asks ten times a second who has an address, as a client does, and writes down who says "I".</summary>
internal sealed class AddressClaims : IDisposable
{
    private const int ArpReplyOrRequest = 0x0806;
    private const int SenderAt = 22;
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(100);

    private readonly byte[] address;
    private readonly PacketCapture capture;
    private readonly Thread thread;
    private volatile bool stop;

    public AddressClaims(string network, string card, string from, string address)
    {
        this.address = IPAddress.Parse(address).GetAddressBytes();
        capture = PacketCapture.At(network, card, IsClaim);
        thread = new Thread(() => Ask(Question(IPAddress.Parse(from).GetAddressBytes())))
            { IsBackground = true, Name = "address claims" };
        thread.Start();
    }

    /// <summary>All claims so far.</summary>
    public IReadOnlyList<AddressClaim> All => [.. capture.Frames.Select(static frame => new AddressClaim(frame.At,
        string.Join(':', frame.Bytes.Skip(SenderAt).Take(6).Select(static part => part.ToString("x2")))))];

    /// <summary>The owners one after the other; one that comes back stands there again.</summary>
    public IReadOnlyList<string> Owners
    {
        get
        {
            var owners = new List<string>();
            foreach (var claim in All)
                if (owners.Count == 0 || owners[^1] != claim.Owner) owners.Add(claim.Owner);
            return owners;
        }
    }

    /// <summary>When a machine first had the address after an instant; null: it did not.</summary>
    public long? FirstOf(Machine machine, long after) =>
        All.FirstOrDefault(claim => claim.Owner == machine.HardwareAddress && claim.At > after)?.At;

    /// <summary>When a machine last said that it has the address.</summary>
    public long? LastOf(Machine machine) => All.LastOrDefault(claim => claim.Owner == machine.HardwareAddress)?.At;

    public void Dispose()
    {
        stop = true;
        thread.Join();
        capture.Dispose();
    }

    private bool IsClaim(Frame frame) => frame.Bytes.Length >= 42
        && (frame.Bytes[12] << 8 | frame.Bytes[13]) == ArpReplyOrRequest
        && frame.Bytes.AsSpan(SenderAt + 6, 4).SequenceEqual(address);

    private void Ask(byte[] request)
    {
        while (!stop)
        {
            capture.Send(request);
            LabClock.Pause(Between);
        }
    }

    // "Who has ADDRESS? Tell ME", from a card that is no machine's.
    private byte[] Question(byte[] from) =>
    [
        0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, .. Asker, 0x08, 0x06,
        0, 1, 0x08, 0, 6, 4, 0, 1, .. Asker, .. from, 0, 0, 0, 0, 0, 0, .. address,
    ];

    private static ReadOnlySpan<byte> Asker => [0x52, 0x54, 0x00, 0x4C, 0xFF, 0x01];
}
