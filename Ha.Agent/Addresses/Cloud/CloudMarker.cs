using Ha.Agent.Linux.Hosting;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Cloud;

/// <summary>
/// The role of this node for one address, for the next agent until a reboot. The provider does not know whether the
/// resource runs here, because a stop leaves the address assigned.
/// </summary>
internal sealed class CloudMarker(string runtimeDirectory, string address)
{
    private readonly string path = Path.Combine(runtimeDirectory, $"cloud-ip-{address}");

    public CloudRole Read() =>
        File.Exists(path) && Enum.TryParse(FileErrors.OrDefault(() => File.ReadAllText(path)), out CloudRole role)
            ? role : CloudRole.Standby;

    // Without the file, a restarted agent starts the resource again, which costs one read.
    public void Write(CloudRole role) => FileErrors.Ignore(() =>
    {
        if (role == CloudRole.Standby) File.Delete(path);
        else File.WriteAllText(path, role.ToString());
    });
}
