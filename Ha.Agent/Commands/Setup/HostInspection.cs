using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Model;

namespace Ha.Agent.Commands.Setup;

/// <summary>What setup, a join and a restore look at before they write anything.</summary>
internal static class HostInspection
{
    /// <summary>Why the API or the dashboard could not have its port; null if both can.</summary>
    /// <param name="binds">What HAProxy will bind, even if it does not run yet.</param>
    public static string? FindTakenPort(DashboardPorts ports, IEnumerable<IPEndPoint> binds)
    {
        (string Program, int Port, string Setting)[] programs =
            [("ha-api", ports.Api, "ASPNETCORE_URLS="), ("ha-web", ports.Web, "HA_WEB_URLS=")];
        var bound = binds.Select(static bind => bind.Port).ToHashSet();
        foreach (var (program, port, setting) in programs)
        {
            var isListening = Listeners.All().Any(listener => listener.EndPoint.Port == port);
            if (!(isListening || bound.Contains(port)) || !HostServices.Exists($"{program}.service")
                || HaproxyFiles.Lines([$"/etc/default/{program}"])
                    .Any(line => line.StartsWith(setting, StringComparison.Ordinal))) continue;
            if (bound.Contains(port)) return $"HAProxy binds port {port}, which {program} needs";
            if (!HostServices.IsActive($"{program}.service"))
                return $"another process uses port {port}, which {program} needs";
        }

        return null;
    }

    /// <exception cref="SetupException">Another process would keep the agent from receiving heartbeats.</exception>
    public static void RequireHeartbeatPorts(HaCf settings)
    {
        foreach (var port in settings.Media
            .Select(static medium => (medium as UnicastMedium)?.Port ?? (medium as BroadcastMedium)?.Port)
            .OfType<int>().Distinct())
        {
            using var probe = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
            probe.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, optionValue: true);
            try
            {
                probe.Bind(new IPEndPoint(IPAddress.Any, port));
            }
            catch (SocketException e)
            {
                throw new SetupException($"UDP port {port}, which the heartbeats need, cannot be opened: {e.Message}. "
                    + $"Stop the process that `ss -ulpn sport = {port}` names, and retry");
            }
        }
    }

    /// <summary>The bind lines of the inviting node's files.</summary>
    public static IEnumerable<(string Path, IPEndPoint Place, List<string> Words)> BindsIn(
        IEnumerable<ServiceFile> files) =>
        from file in files
        where file.Content is not null && file.Path.EndsWith(".cfg", StringComparison.Ordinal)
        from bind in BindProbe.Binds(Encoding.UTF8.GetString(file.Content!).Split('\n'), [])
        select (file.Path, bind.Place, bind.Options);

    /// <summary>Why HAProxy could not start here with the inviting node's files; null if it could.</summary>
    public static string? FindImpossibleBind(IEnumerable<ServiceFile> files, ICollection<string> virtualIps) =>
        (from bind in BindsIn(files)
         where !virtualIps.Contains(bind.Place.Address.ToString())
         let errno = BindProbe.TryBind(bind.Place, bind.Words)
         where errno is Errno.AddressNotAvailable or Errno.AddressInUse
         select $"the cluster's {bind.Path} has `bind {bind.Words[1]}`, and " + (errno == Errno.AddressInUse
             ? "another process uses that port here" : "this host does not have that address")).FirstOrDefault();

    public static IEnumerable<HaproxySetup> Haproxies(ConfigurationDocument document) =>
        document.Resources.Where(HaproxySetup.IsHaproxy).Select(HaproxySetup.Of);

    /// <summary>What would surprise the operator about this host's HAProxy.</summary>
    public static IEnumerable<string> Warnings(HaproxySetup haproxy, ICollection<string> virtualIps)
    {
        if (haproxy.HasSample)
        {
            yield return $"{haproxy.Config} has the distribution's sample frontend and backends, whose servers do not "
                + "exist, so the cluster will report an outage. Remove these sections";
        }

        if (haproxy.Binds().ToList() is [_, ..] binds && virtualIps.Count > 0 && !binds.Exists(bind =>
            BindProbe.IsWildcard(bind.Address) || virtualIps.Contains(bind.Address.ToString())))
        {
            yield return $"no frontend in {haproxy.Config} listens on a virtual IP, so its clients are refused. Write "
                + $"`bind *:{binds[0].Port}`, or add a service";
        }
    }

    public static void WarnOfOldHaproxy(ConfigurationDocument document)
    {
        const string Program = HaproxyParameters.DefaultBinary;
        if (!document.Resources.Any(HaproxySetup.IsHaproxy) || !File.Exists(Program)
            || HaproxyVersion.FindTooOld(HostServices.Run(Program, ["-v"]).Output) is not { } old) return;
        Console.Out.WriteLine($"Warning: this host has HAProxy {old}. It can run your own haproxy.cfg, but services "
            + $"need {HaproxyVersion.OldestForServices} or later");
    }
}
