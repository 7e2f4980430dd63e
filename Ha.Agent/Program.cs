using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.Requests;
using Ha.Agent.LoadBalancing.Services;

DescriptorLimit.Restore();

// The name it was called by decides: Heartbeat's commands and the hooks of ACME orders are links to this program.
var calledAs = Path.GetFileName(File.ReadAllText("/proc/self/cmdline").Split('\0')[0]);
return AcmeHooks.Run(calledAs, args) ?? Http2Names.Run(args) ?? RequestProcess.Run(args)
    ?? HeartbeatNames.Run(calledAs, args, AgentPaths.Default) ?? CommandLine.Run(args);
