namespace Ha.Agent.Linux.Systemd;

internal static class UnitName
{
    public const string Service = ".service";

    /// <summary>Appends <c>.service</c> unless the name ends in a unit type, as systemctl does.</summary>
    public static string Complete(string name) => Path.GetExtension(name)
        is Service or ".socket" or ".target" or ".device" or ".mount" or ".automount" or ".swap" or ".timer"
        or ".path" or ".slice" or ".scope" ? name : name + Service;

    public static bool IsService(string unit) => unit.EndsWith(Service, StringComparison.Ordinal);
}
