using static Ha.Core.Compatibility.HeartbeatFiles.HeartbeatTime;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

internal sealed class SerialDraft(HostFacts host, MediaDraft media, ValueCheck check, FileFindings findings)
{
    // The size on the wire of a heartbeat in the classic format.
    private const int StatusBits = 4500;

    private static readonly ImmutableArray<int> BaudRates = [9600, 19200, 38400, 57600, 115200, 230400, 460800];

    private int baud = 19200;

    public void Add(DirectiveValue value)
    {
        var device = value.Text;
        if (!device.StartsWith('/'))
        {
            check.Error(value, $"{Quote(device)} is not an absolute path",
                "use the full path of the device, for example /dev/ttyS0");
            return;
        }

        // An adapter may be plugged in late, or have broken: the other media work meanwhile.
        if (!host.IsCharacterDevice(device))
        {
            check.WarnOnce(value.Line, value.Name,
                $"serial port {Quote(device)} does not exist on this node, so the link is down until it appears",
                "check the path, for example /dev/ttyS0");
        }

        media.Add(value, new SerialMedium(device, baud));
    }

    public void SetBaud(DirectiveValue value)
    {
        if (!Unsigned.TryParse(value.Text, out int rate)
            || !BaudRates.Contains(rate))
        {
            check.Error(value, $"{Quote(value.Text)} is not a supported baud rate",
                $"use one of {string.Join(", ", BaudRates)}");
            return;
        }

        if (rate != baud && media.All.Any(medium => medium is SerialMedium))
        {
            findings.Warning(value.Line, value.Name,
                $"the rate does not apply to the serial links defined above it, which use {baud} baud",
                "move it above the first serial line, on both nodes");
        }

        baud = rate;
    }

    // A saturated line drops its oldest messages, so it could not keep the nodes in contact by itself.
    public void Finish(TimingDraft timing)
    {
        if (media.All.OfType<SerialMedium>().FirstOrDefault() is not { } line) return;
        var status = TimeSpan.FromMilliseconds((long)(StatusBits * 1000 / line.Baud));
        if (timing.Keepalive >= status * 2 && timing.Deadtime >= status * 8) return;
        findings.Warning(check.LineOf("serial"), "serial",
            $"sending a heartbeat takes {Show(status)} at {line.Baud} baud, so this link alone is too slow for "
                + $"keepalive {Show(timing.Keepalive)} and deadtime {Show(timing.Deadtime)}",
            "set `baud 115200` above the serial line on both nodes, or increase keepalive and deadtime");
    }
}
