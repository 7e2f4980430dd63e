using System.Net;
using System.Net.Sockets;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// A switched power strip on the gateway that the nodes of a lab hang on, and the fence agent that speaks to it: a line
/// with password, action and plug, a line back. It really kills and boots the nodes.
/// </summary>
internal sealed class PowerUnit : IDisposable
{
    public const string Agent = "fence_lab";
    public const string Password = "sesame42";

    private const int Port = 6230;

    private readonly IReadOnlyList<HaNode> nodes;
    private readonly TcpListener listener;
    private readonly Thread thread;
    private readonly ManualResetEventSlim responses = new(initialState: true);
    private readonly Lock gate = new();
    private readonly List<string> requests = [];

    /// <param name="cluster">The nodes.</param>
    /// <param name="declaresReboot">False: the agent has the metadata of a fabric switch.</param>
    public PowerUnit(ReferenceCluster cluster, bool declaresReboot = true)
    {
        nodes = cluster.Nodes;
        listener = NetworkNamespace.Run(cluster.Lab.Gateway.Namespace, () =>
        {
            var made = new TcpListener(IPAddress.Any, Port);
            made.Start();
            return made;
        });
        thread = new Thread(Serve) { IsBackground = true, Name = "power unit" };
        thread.Start();
        foreach (var node in nodes) Install(node.Node, declaresReboot ? "on off reboot status" : "on off status");
    }

    /// <summary>What it was asked to do, in order: <c>off s1</c>.</summary>
    public IReadOnlyList<string> Requests
    {
        get
        {
            lock (gate) return [.. requests];
        }
    }

    /// <summary>False: it takes what it is told, and does nothing and says nothing until it is true again.</summary>
    public bool Works
    {
        set
        {
            if (value) responses.Set();
            else responses.Reset();
        }
    }

    public void Dispose()
    {
        responses.Set();
        listener.Dispose();
        thread.Join();
        responses.Dispose();
    }

    private void Serve()
    {
        try
        {
            while (true)
            {
                using var client = listener.AcceptTcpClient();
                using var reader = new StreamReader(client.GetStream());
                using var writer = new StreamWriter(client.GetStream()) { AutoFlush = true };
                if (reader.ReadLine()?.Split(' ') is not [var password, var action, var plug]) continue;
                if (password != Password)
                {
                    writer.WriteLine("denied");
                    continue;
                }

                if (action != "status") lock (gate) requests.Add($"{action} {plug}");
                responses.Wait();
                writer.WriteLine(Switch(nodes.Single(node => node.Node.Name == plug), action));
            }
        }
        catch (Exception ended) when (ended is SocketException or ObjectDisposedException or IOException)
        {
            // The lab is taken away.
        }
    }

    private static string Switch(HaNode node, string action)
    {
        if (action == "off" && node.Node.IsRunning) node.Node.Die();
        if (action == "on" && !node.Node.IsRunning)
        {
            node.Node.Boot();
            node.StartAgent();
        }

        return node.Node.IsRunning ? "on" : "off";
    }

    private static void Install(LabNode node, string actions)
    {
        node.Write($"/etc/ha.d/fence.d/{Agent}", $$"""
            #!/bin/bash
            if [ "$1" = -o ]; then
                echo '<resource-agent name="{{Agent}}" shortdesc="Power unit of the lab"><parameters>'
                for name in ip password plug; do
                    echo "<parameter name=\"$name\" required=\"1\"><content type=\"string\"/></parameter>"
                done
                echo '</parameters><actions>'
                for name in {{actions}}; do echo "<action name=\"$name\"/>"; done
                echo '</actions></resource-agent>'
                exit 0
            fi
            while IFS='=' read -r name value; do declare "p_$name=$value"; done
            exec 3<>"/dev/tcp/$p_ip/{{Port}}" || exit 1
            echo "$p_password $p_action $p_plug" >&3
            read -r answer <&3
            case "$p_action $answer" in
            'off off' | 'on on' | 'status on') exit 0 ;;
            'status off') exit 2 ;;
            *' denied') echo 'login failed: wrong password' >&2 ;;
            *) echo "the power unit says $answer" >&2 ;;
            esac
            exit 1
            """, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }
}
