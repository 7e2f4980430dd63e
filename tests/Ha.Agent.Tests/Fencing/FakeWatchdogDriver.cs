using System.Runtime.InteropServices;
using System.Text;
using Ha.Agent.Safety.Fencing;

namespace Ha.Agent.Tests.Fencing;

/// <summary>The ioctl behaviour of watchdog_dev.c in Linux 6.1; with a pretimeout of 9 s, that of hpwdt.c.</summary>
internal sealed class FakeWatchdogDriver : IWatchdogDriver
{
    public const uint MagicClose = 0x0100;
    public const uint HasPretimeout = 0x0200;
    public const uint AlarmOnly = 0x0400;

    /// <summary>Null: the file is no watchdog.</summary>
    public string? Name { get; init; } = "a file";

    public uint Options { get; init; } = MagicClose;

    /// <summary>Shorter timeouts are rounded up to this.</summary>
    public int Least { get; init; } = 1;

    public bool NoWayOut { get; init; }

    public int Timeout { get; private set; } = 30;

    public int Pretimeout { get; set; }

    /// <summary>The shortest time from a pet to a panic or reset that was ever in effect, in seconds.</summary>
    public int ShortestGrace { get; private set; } = int.MaxValue;

    public bool HasNoWayOut(string path) => NoWayOut;

    public bool Control(int descriptor, WatchdogRequest request, Span<byte> argument)
    {
        // _IOC: the size of the argument, the letter W and the number of the request.
        var code = (uint)request;
        Assert.Equal((argument.Length, 'W'), ((int)(code >> 16) & 0x3FFF, (char)((code >> 8) & 0xFF)));
        if (Name is null) return false;
        ref var value = ref MemoryMarshal.AsRef<int>(argument);
        switch (code & 0xFF)
        {
            case 0:
                argument.Clear();
                value = (int)Options;
                Encoding.UTF8.GetBytes(Name, argument[8..]);
                break;
            case 6:
                value = Timeout = Math.Max(value, Least);
                if (Pretimeout >= Timeout) Pretimeout = 0;
                break;
            case 7:
                value = Timeout;
                break;
            case 8 when (Options & HasPretimeout) != 0:
                Pretimeout = value == 0 ? 0 : 9;
                break;
            case 9:
                value = Pretimeout;
                break;
            default:
                return false;
        }

        ShortestGrace = Math.Min(ShortestGrace, Timeout - Pretimeout);
        return true;
    }
}
