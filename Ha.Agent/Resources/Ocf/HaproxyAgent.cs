using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Resources.Ocf;

/// <summary>
/// <c>ocf:haappliance:haproxy</c>: HaAppliance's HAProxy control as an OCF agent. Each call is a separate process, so
/// only the cluster manager's monitor detects that HAProxy has exited.
/// </summary>
internal static class HaproxyAgent
{
    /// <summary>Valid against Debian's ra-api-1.dtd.</summary>
    public const string MetaData = """
        <?xml version="1.0"?>
        <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
        <resource-agent name="haproxy" version="1.0">
        <version>1.1</version>
        <longdesc lang="en">
        HAProxy in master-worker mode. The configuration is validated before each start and reload. The monitor checks
        the processes, the runtime socket and a request through the proxy. A reload drops no connections.
        </longdesc>
        <shortdesc lang="en">HAProxy, controlled by HaAppliance</shortdesc>
        <parameters>
        <parameter name="config" unique="1" required="0">
        <longdesc lang="en">Configuration files and directories, separated by spaces.</longdesc>
        <shortdesc lang="en">Configuration file</shortdesc>
        <content type="string" default="/etc/haproxy/haproxy.cfg"/>
        </parameter>
        <parameter name="binary" unique="0" required="0">
        <longdesc lang="en">Path of the HAProxy executable.</longdesc>
        <shortdesc lang="en">Executable</shortdesc>
        <content type="string" default="/usr/sbin/haproxy"/>
        </parameter>
        <parameter name="socket" unique="1" required="0">
        <longdesc lang="en">
        Path of the master socket. Default: a file in /run/ha-appliance/ocf that is named after the resource.
        </longdesc>
        <shortdesc lang="en">Master socket</shortdesc>
        <content type="string"/>
        </parameter>
        <parameter name="check_url" unique="0" required="0">
        <longdesc lang="en">
        URL that the monitor requests, for example http://127.0.0.1:80/health. A 2xx or 3xx response is healthy.
        </longdesc>
        <shortdesc lang="en">Health check URL</shortdesc>
        <content type="string"/>
        </parameter>
        <parameter name="check_timeout" unique="0" required="0">
        <longdesc lang="en">Timeout of each response, in milliseconds.</longdesc>
        <shortdesc lang="en">Response timeout</shortdesc>
        <content type="integer" default="1000"/>
        </parameter>
        <parameter name="stop_grace" unique="0" required="0">
        <longdesc lang="en">Time for sessions to finish during a stop, in seconds; 0 drops them.</longdesc>
        <shortdesc lang="en">Grace period of a stop</shortdesc>
        <content type="integer" default="0"/>
        </parameter>
        </parameters>
        <actions>
        <action name="start" timeout="60s"/>
        <action name="stop" timeout="60s"/>
        <action name="reload" timeout="60s"/>
        <action name="monitor" depth="0" timeout="20s" interval="10s"/>
        <action name="validate-all" timeout="20s"/>
        <action name="meta-data" timeout="5s"/>
        </actions>
        </resource-agent>
        """;

    private const string SocketDirectory = "/run/ha-appliance/ocf";

    private static readonly ImmutableArray<string> Parameters =
        ["config", "binary", "socket", "check_url", "check_timeout", "stop_grace"];

    private static readonly ImmutableArray<string> Environment =
        ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LANG=C"];

    /// <param name="variable">Value of an environment variable by name; empty when it is not set.</param>
    /// <param name="action">start, stop, monitor, reload or validate-all.</param>
    public static OperationResult Run(Func<string, string> variable, string action)
    {
        var name = variable("OCF_RESOURCE_INSTANCE");
        var definition = new ResourceDefinition
        {
            Id = name.Length > 0 ? name : "haproxy", Class = "builtin", Type = "haproxy",
            Parameters = Parameters.Select(one => KeyValuePair.Create(one, variable("OCF_RESKEY_" + one)))
                .Where(static pair => pair.Value.Length > 0).ToImmutableSortedDictionary(StringComparer.Ordinal),
        };
        if (HaproxySettings.Read(definition, SocketDirectory, out var problem) is not { } settings)
            return new(OperationOutcome.NotConfigured, problem);
        var limit = TimeSpan.FromSeconds(60);
        if (Unsigned.TryParse(variable("OCF_RESKEY_CRM_meta_timeout"), out int milliseconds) && milliseconds > 0)
            limit = TimeSpan.FromMilliseconds(milliseconds);
        var call = new ProgramCall(OperationKind.Monitor, limit, static _ => { });
        using var line = new WorkerLine();
        var control = new HaproxyControl(settings, new ProgramRun(null, null), Environment, line);
        return action switch
        {
            "start" => control.Start(call, null, () => ServerKeeper.PrepareAlone(control.StateFile)).Result,
            "stop" => control.Stop(limit),
            "monitor" => Monitor(control, settings, call),
            "reload" => control.Reload(call, out _).Result,
            _ => Validated(control.Check(call)),
        };
    }

    // No state survives between calls, so the grace period for a busy HAProxy is spent here.
    private static OperationResult Monitor(HaproxyControl control, HaproxySettings settings, ProgramCall call)
    {
        while (true)
        {
            var probe = control.Probe(settings.CheckTimeout, through: true);
            if (!probe.IsLate || call.Limit - call.Left >= HaproxyState.MaxLateness
                || call.Left <= settings.CheckTimeout * 2) return probe.Result;
        }
    }

    private static OperationResult Validated(HaproxyFilesCheck check) => check.Problem switch
    {
        null => OperationResult.Succeeded(),
        { Outcome: OperationOutcome.Failed } broken => broken with { Outcome = OperationOutcome.NotConfigured },
        { } other => other,
    };
}
