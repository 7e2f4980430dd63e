using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent service syslog</c>.</summary>
internal static class SyslogVerb
{
    private const string Off = "off";

    public static Command Build()
    {
        var server = Optional("SERVER", "tcp://HOST[:PORT], udp://HOST[:PORT] or off. Default: print the setting");
        return Verb("syslog", "Forward the request log to a syslog server as JSON", (paths, line) =>
        {
            var given = line.GetValue(server);
            if (given is not (null or Off) && SyslogTarget.TryParse(given) is null)
                throw UsageError($"'{given}' is not a syslog server: {SyslogTarget.Advice}");
            if (given is not null)
            {
                return ConfigurationCommands.ChangeOptions(paths, present => present with
                {
                    Options = (present.Options ?? new()) with { RequestSyslog = given == Off ? null : given },
                }, line.GetValue(Reason) ?? "", Limit(line));
            }

            Console.Out.WriteLine(
                ConfigurationText.Read(ConfigurationCommands.PresentForChange(paths)).Options?.RequestSyslog ?? Off);
            return ExitCode.Done;
        }, [.. ChangeOptions, server]);
    }
}
