using System.Collections.Concurrent;
using System.Collections.Immutable;
using Ha.Agent.Safety.Fencing;
using Ha.Agent.Tests.Resources;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Tests.Fencing;

/// <summary>A node with fence agents written by a test, and what its engine is told.</summary>
internal sealed class FencePlace : IDisposable
{
    private readonly ScriptFolder folder = new();
    private readonly BlockingCollection<ClusterInput> reported = [];
    private readonly FenceCalls calls;
    private long number;

    public FencePlace(string stonith = StonithProgram.DefaultPath)
    {
        Directory.CreateDirectory(folder.File("fence.d"));
        var process = new DeviceProcess(folder.Groups);
        Agents = FenceAgents.Of(folder.Directory, process);
        Programs = new DevicePrograms(new FenceAgentProgram(Agents, process), new StonithProgram(process, stonith));
        calls = new FenceCalls(Programs, Take);
    }

    public FenceAgents Agents { get; }

    public DevicePrograms Programs { get; }

    /// <summary>Writes a fence agent: a shell script that has read its parameters into variables.</summary>
    public void Add(string name, string body) => folder.Add(name, $"""
        if [ "$1" = -o ]; then cat "$0.xml"; exit; fi
        while IFS='=' read -r name value; do eval "$name=\$value"; done
        {body}
        """, folder: "fence.d");

    /// <summary>Writes a fence agent that has this metadata, always succeeds and appends each action to its log.
    /// </summary>
    public void AddRecording(string name, string metaData)
    {
        Add(name, """
            echo "$action" >> "$log"
            case "$action" in
            off | on) echo "$action" > "$log.power" ;;
            status) grep -qsx off "$log.power" && exit 2 ;;
            esac
            exit 0
            """);
        System.IO.File.WriteAllText(File($"fence.d/{name}.xml"), metaData);
    }

    /// <summary>Writes a shell script and returns its path.</summary>
    public string AddProgram(string name, string body)
    {
        folder.Add(name, body, folder: "");
        return File(name);
    }

    /// <summary>The actions that recording agents have received, separated by spaces.</summary>
    public string Actions() => Read("log").Replace('\n', ' ').Trim();

    /// <summary>Metadata of an agent with actions such as <c>on on_target='1'|off</c>.</summary>
    public static string MetaData(string actions) => $"""
        <resource-agent name="fence_test">
        <parameters><parameter name="method"><content type="string" default="onoff"/></parameter></parameters>
        <actions>{string.Concat(actions.Split('|', StringSplitOptions.RemoveEmptyEntries)
            .Select(static action => action.Split(' ', 2))
            .Select(static words => $"<action name='{words[0]}' {words.ElementAtOrDefault(1)}/>"))}</actions>
        </resource-agent>
        """;

    /// <summary>Path of a file that the agents may write.</summary>
    public string File(string name) => folder.File(name);

    public string Read(string name) => System.IO.File.Exists(File(name)) ? System.IO.File.ReadAllText(File(name)) : "";

    public static FenceDevice Device(string agent, params (string Name, string Value)[] parameters) => new()
    {
        Id = "bmc", Agent = agent, Timeout = TimeSpan.FromSeconds(60),
        Plugs = ImmutableSortedDictionary<string, string>.Empty.Add("s1", "7"),
        Parameters = parameters.ToImmutableSortedDictionary(one => one.Name, one => one.Value),
    };

    /// <summary>Has a device fence a node and waits for the answer.</summary>
    public FenceCompleted Fence(
        FenceDevice device, FenceAction action = FenceAction.Off, string node = "s1", bool mayReset = false)
    {
        calls.Run(new FenceNode
        {
            Number = ++number, Target = node, Device = device, Action = action, Timeout = device.Timeout,
            MayReset = mayReset,
        });
        var response = Next<FenceCompleted>();
        Assert.Equal(number, response.Number);
        return response;
    }

    /// <summary>The next thing that the engine is told, which must be of this kind.</summary>
    public T Next<T>() where T : ClusterInput =>
        Assert.IsType<T>(reported.TryTake(out var input, TimeSpan.FromMinutes(2)) ? input : null);

    public bool Take(ClusterInput input)
    {
        reported.Add(input);
        return true;
    }

    public void Dispose()
    {
        calls.Dispose();
        folder.Dispose();
        reported.Dispose();
    }
}
