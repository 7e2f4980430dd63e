using System.Diagnostics;
using Ha.Lab.Hosts;

namespace Ha.Lab.Clusters;

/// <summary>A witness on the gateway of a lab.</summary>
internal sealed class LabWitness : IDisposable
{
    private readonly Laboratory lab;
    private Daemon? service;

    internal LabWitness(Laboratory lab)
    {
        this.lab = lab;
        Start();
    }

    private string[] Options => ["--witness-dir", Path.Combine(lab.Folder, "witness")];

    /// <summary>The id of its process on this machine.</summary>
    internal int ProcessId =>
        int.Parse(lab.Gateway.Run("ss", "-Hulpn", "sport = :8694").Split("pid=")[1].Split(',')[0]);

    /// <summary>Starts it with its credentials and, as always, without any grant.</summary>
    internal void Start() => service = lab.Gateway.StartServer("witness", [Program("ha-witness"), .. Options]);

    /// <summary>Runs <c>witness add</c> on a node, and the command that it prints on the witness.</summary>
    /// <param name="start">Starts <c>ha-agent</c> with these arguments on the node.</param>
    internal void AddTo(Func<string[], Process> start)
    {
        using var add = start(["witness", "add", lab.Gateway.Address, "--timeout", "60"]);
        while (add.StandardOutput.ReadLine() is { } line)
        {
            if (line.Trim().Split(' ') is ["ha-agent", "witness", "join", .. var arguments])
                lab.Gateway.Run([Program("ha-agent"), "witness", "join", .. arguments, .. Options]);
        }

        add.WaitForExit();
        if (add.ExitCode != 0) throw new InvalidOperationException(add.StandardError.ReadToEnd());
    }

    internal void Stop()
    {
        service?.Dispose();
        service = null;
        LabClock.WaitUntil(() => lab.Gateway.Run("ss", "-Huln", "sport = :8694").Length == 0,
            TimeSpan.FromSeconds(10), static () => "the witness has not stopped");
    }

    public void Dispose() => Stop();

    private static string Program(string name) => Path.Combine(Programs.Published[name], name);
}
