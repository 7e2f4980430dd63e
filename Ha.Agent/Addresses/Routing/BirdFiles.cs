using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Configuration.Routing;

namespace Ha.Agent.Addresses.Routing;

/// <summary>
/// BIRD's files on this host. The agent owns one generated file. It replaces <c>bird.conf</c> only while that is still
/// the package's example.
/// </summary>
internal sealed class BirdFiles(string root = "")
{
    private const UnixFileMode Mode = PrivateFile.Mode | UnixFileMode.GroupRead;

    private readonly string generated = root + BirdText.GeneratedPath;

    /// <summary>The main file, where Debian or Red Hat has it; null if BIRD is not installed.</summary>
    public string? MainPath => Array.Find([root + "/etc/bird/bird.conf", root + "/etc/bird.conf"], File.Exists);

    public bool HasGeneratedFile => File.Exists(generated);

    public bool IsIncluded => BirdText.IsIncludedBy(Main);

    /// <summary>Whether the main file was written here, and not by an administrator.</summary>
    public bool IsOwn => Main.StartsWith(BirdText.MainMark, StringComparison.Ordinal);

    private string Main => Read(MainPath) ?? "";

    /// <summary>This node's IPv4 address towards a neighbor, or else a private one derived from its name.</summary>
    public static string RouterId(NodeRouting routing, string node) =>
        routing.NeighborsFor("0.0.0.0").Select(static neighbor => SourceFor(neighbor.Address)).OfType<string>()
            .FirstOrDefault($"10.{string.Join('.', SHA256.HashData(Encoding.UTF8.GetBytes(node))[..3])}");

    /// <param name="routing">Null if the cluster does not use BGP.</param>
    /// <returns>Whether BIRD must read its files again.</returns>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public bool Update(NodeRouting? routing, string node)
    {
        if (MainPath is not { } main || (routing is null && !HasGeneratedFile)) return false;
        var text = BirdText.Generated(routing);
        var isChanged = Read(generated) != text;
        if (isChanged) Write(generated, text);
        if (routing is null || !IsExample()) return isChanged && IsIncluded;
        Write(main, BirdText.Main(RouterId(routing, node)));
        return true;
    }

    // Debian's packages keep a copy of the example, and the RPM does not.
    private bool IsExample() =>
        ((string[])["bird2", "bird3"]).Select(package => Read($"{root}/usr/share/{package}/bird.conf"))
            .OfType<string>().ToList() is [_, ..] copies ? copies.Contains(Main) : BirdText.IsExample(Main);

    private static string? Read(string? path) => File.Exists(path) ? File.ReadAllText(path) : null;

    // BIRD reloads as its own user, and the file may contain passwords.
    private static void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        DurableFile.Replace(path, PrivateFile.Mode, file =>
        {
            file.Write(Encoding.UTF8.GetBytes(text));
            if (Accounts.GroupId("bird") is { } group)
                Accounts.SetAccess(file.DescriptorPath(), Accounts.OwnUserId, group, Mode);
        });
    }

    private static string? SourceFor(string neighbor)
    {
        // Connecting a datagram socket sends nothing.
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            socket.Connect(IPAddress.Parse(neighbor), port: 179);
            return ((IPEndPoint)socket.LocalEndPoint!).Address.ToString();
        }
        catch (SocketException)
        {
            return null;
        }
    }
}
