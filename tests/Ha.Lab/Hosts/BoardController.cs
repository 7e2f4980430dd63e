using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ha.Lab.Interop;

namespace Ha.Lab.Hosts;

/// <summary>
/// The board controller (BMC) of a machine of a lab: OpenIPMI's simulator, which speaks IPMI on an address of its own.
/// What it is told about the power is carried out on the machine.
/// </summary>
internal sealed class BoardController : IDisposable
{
    public const string User = "fence";
    public const string Password = "sesame42";

    private readonly string folder;
    private readonly IReadOnlyList<string> enter;
    private readonly Func<bool> hasPower;
    private readonly Action<bool> setPower;
    private readonly TcpListener listener;
    private readonly Thread thread;
    private readonly Lock gate = new();
    private readonly List<string> requests = [];
    private Process? simulator;

    /// <summary>It runs from now on.</summary>
    /// <param name="folder">Where it keeps its files.</param>
    /// <param name="address">Its address, which the network that it stands in has.</param>
    /// <param name="network">That network: name or path of a namespace.</param>
    /// <param name="enter">Prefix of a command line that runs it there.</param>
    /// <param name="hasPower">Whether the machine has power.</param>
    /// <param name="setPower">Gives the machine power, or takes it away; has been done when it returns.</param>
    public BoardController(string folder, string address, string network, IReadOnlyList<string> enter,
        Func<bool> hasPower, Action<bool> setPower)
    {
        this.folder = Directory.CreateDirectory(folder).FullName;
        this.enter = enter;
        this.hasPower = hasPower;
        this.setPower = setPower;
        Address = address;
        listener = NetworkNamespace.Run(network, static () =>
        {
            var made = new TcpListener(IPAddress.Loopback, 0);
            made.Start();
            return made;
        });
        WriteFiles();
        thread = new Thread(Serve) { IsBackground = true, Name = "board controller" };
        thread.Start();
        Start();
    }

    /// <summary>The BMC of a node, on another address of the gateway.</summary>
    public static BoardController OnGateway(LabNode node, string address, Action powerOn)
    {
        var gateway = node.Lab.Gateway;
        gateway.Run("ip", "address", "add", address + "/24", "dev", "eth0");
        return new(Path.Combine(node.Lab.Folder, node.Name + "-board"), address, gateway.Namespace,
            ["nsenter", "--net=/run/netns/" + gateway.Namespace, "--"], () => node.IsRunning, on =>
            {
                if (on) powerOn();
                else node.Die();
            });
    }

    /// <summary>Its address.</summary>
    public string Address { get; }

    /// <summary>What it was told that was not so already, in order: <c>off</c>, <c>on</c>.</summary>
    public IReadOnlyList<string> Requests
    {
        get
        {
            lock (gate) return [.. requests];
        }
    }

    /// <summary>False: it confirms what it is told, and the machine keeps its power.</summary>
    public bool Obeys { get; set; } = true;

    /// <summary>It has power itself again.</summary>
    /// <remarks>Its first process reads what comes from here, which is nothing, and so ends with this one.</remarks>
    public void Start() => simulator = Command.Start([.. enter, "unshare", "--pid", "--fork", "--kill-child", "--",
        "bash", "-c", "\"$@\" >\"$0\" 2>&1 & exec cat", In("log"),
        "ipmi_sim", "-n", "-c", In("lan.conf"), "-f", In("board.emu"), "-s", In("state")]);

    /// <summary>It is dead, and answers nobody.</summary>
    public void Kill()
    {
        if (simulator is null) return;
        simulator.StandardInput.Close();
        simulator.WaitForExit();
        simulator.Dispose();
        simulator = null;
    }

    public void Dispose()
    {
        Kill();
        listener.Dispose();
        thread.Join();
    }

    private string In(string file) => Path.Combine(folder, file);

    private void WriteFiles()
    {
        var chassis = In("chassis");
        File.WriteAllText(chassis, $"""
            #!/bin/bash
            exec 3<>/dev/tcp/127.0.0.1/{((IPEndPoint)listener.LocalEndpoint).Port} || exit 1
            echo "$*" >&3
            cat <&3

            """);
        File.SetUnixFileMode(chassis, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        File.WriteAllText(In("lan.conf"), $"""
            name "board"
            set_working_mc 0x20
              startlan 1
                addr {Address} 623
                priv_limit admin
                allowed_auths_callback none md2 md5 straight
                allowed_auths_user none md2 md5 straight
                allowed_auths_operator none md2 md5 straight
                allowed_auths_admin none md2 md5 straight
                guid a123456789abcdefa123456789abcdef
              endlan
              chassis_control "{chassis}"
              startnow false
              user 2 true "{User}" "{Password}" admin 10 none md2 md5 straight

            """);
        File.WriteAllText(In("board.emu"), """
            mc_setbmc 0x20
            mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
            sel_enable 0x20 1000 0x0a
            mc_enable 0x20

            """);
        Directory.CreateDirectory(In("state"));
    }

    private void Serve()
    {
        while (true)
        {
            try
            {
                using var client = listener.AcceptTcpClient();
                using var reader = new StreamReader(client.GetStream());
                using var writer = new StreamWriter(client.GetStream());
                writer.Write(Answer(reader.ReadLine()?.Split(' ') ?? []));
            }
            catch (IOException)
            {
                // The simulator was killed while it asked.
            }
            catch (Exception ended) when (ended is SocketException or ObjectDisposedException)
            {
                return; // the lab is taken away
            }
        }
    }

    private string Answer(string[] words)
    {
        if (words is ["get", .. var wanted])
        {
            return string.Concat(wanted.Select(name =>
                name == "power" && hasPower() ? "power:1\n" : $"{name}:0\n"));
        }

        for (var at = 1; at + 1 < words.Length; at += 2)
        {
            if (words[at] != "power") continue;
            var on = words[at + 1] == "1";
            if (on == hasPower()) continue;
            lock (gate) requests.Add(on ? "on" : "off");
            if (Obeys) setPower(on);
        }

        return "";
    }
}
