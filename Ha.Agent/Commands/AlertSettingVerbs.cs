using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.AdministrationOptions;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent alert-settings</c>: a client of the REST operations with the same names.</summary>
internal static class AlertSettingVerbs
{
    private const string Path = "alert-settings";
    private const string Mail = "mail-server", Monitor = "dead-mans-switch", Dashboard = "dashboard-url";

    public static Command Build()
    {
        var url = Required("URL", "An address that works while the virtual IP is down");
        var setting = Required("SETTING", $"{Mail}, {Monitor} or {Dashboard}");
        setting.AcceptOnlyFromAmong(Mail, Monitor, Dashboard);
        return Family(Path, "Manage the mail server, the dead man's switch and the link in alerts",
            Verb("show", "Print the settings, without secrets",
                static (paths, line) => Show(line, new LocalApi(paths).Send("GET", Path)), AsJson),
            MailServer(),
            Verb(Monitor, "Call a monitor every minute; read its URL from the terminal or standard input",
                static (paths, line) => PutUrl(paths, line, Monitor, ReadSecret("URL: ").Trim()), AsJson),
            Verb(Dashboard, "Set the dashboard that alerts link to",
                (paths, line) => PutUrl(paths, line, Dashboard, line.GetRequiredValue(url)), url, AsJson),
            Verb("test", "Call the URL of the dead man's switch now", static (paths, _) => Test(new(paths))),
            Verb("remove", "Delete a setting on every node", (paths, line) =>
            {
                var name = line.GetRequiredValue(setting);
                return Remove(new(paths), $"{Path}/{name}", $"the setting {name}");
            }, setting));
    }

    private static Command MailServer()
    {
        var host = Required("HOST", "Name or IP address of the SMTP server");
        var port = Valued<int?>("--port", "PORT", "Connect to this port. Default: 587, 465 or 25, depending on --tls");
        var tls = Choice<string, MailTlsMode>("--tls", "MODE", "Encrypt this way; by default startTls, except on 465");
        var from = Valued("--from", "ADDRESS", "Send from this address. Default: ha-appliance@ and the host name");
        var user = Valued("--user", "USER", "Log in, with a password from the terminal or standard input");
        var ca = Valued("--ca", "FILE", "Verify the server with the CAs in this PEM file. Default: the system's");
        return Verb(Mail, "Set the mail server; this replaces all its settings", (paths, line) =>
        {
            var server = new MailServerSettings
            {
                Host = line.GetRequiredValue(host), Port = line.GetValue(port), Tls = Chosen<MailTlsMode>(line, tls),
                From = line.GetValue(from), User = line.GetValue(user),
                CaCertificates = line.GetValue(ca) is { } file ? CommandInput.ReadText(file) : null,
                Password = line.GetValue(user) is null ? null : ReadSecret("Password: "),
            };
            return Show(line, new LocalApi(paths).Send("PUT", $"{Path}/{Mail}",
                JsonSerializer.Serialize(server, HaJson.Default.MailServerSettings), new()
                {
                    ["/host"] = host.Name, ["/port"] = port.Name, ["/tls"] = tls.Name, ["/from"] = from.Name,
                    ["/user"] = user.Name, ["/caCertificates"] = ca.Name,
                }));
        }, host, port, tls, from, user, ca, AsJson);
    }

    private static int PutUrl(AgentPaths paths, ParseResult line, string setting, string url) => Show(line,
        new LocalApi(paths).Send("PUT", $"{Path}/{setting}",
            JsonSerializer.Serialize(new UrlSetting { Url = url }, HaJson.Default.UrlSetting),
            new() { ["/url"] = "URL" }));

    private static int Test(LocalApi api)
    {
        var call = JsonSerializer.Deserialize(api.Send("POST", $"{Path}/{Monitor}/test"), HaJson.Default.CheckIn)!;
        if (call.Error is { } error) throw new CommandException($"the call failed: {error}", ExitCode.Failed);
        Console.Out.WriteLine($"The monitor responded with status {call.Status}.");
        return ExitCode.Done;
    }

    private static int Show(ParseResult line, string response) => Print(line,
        JsonSerializer.Deserialize(response, HaJson.Default.AlertSettingsOverview)!,
        HaJson.Default.AlertSettingsOverview, static all => new StringBuilder().AppendTable(["SETTING", "VALUE"],
        [
            [Mail, Describe(all.Mail.Server)], [Monitor, Describe(all.DeadMansSwitch)], [Dashboard, all.Dashboard.Url],
        ]).ToString());

    private static string Describe(MailServerSettings? server) => server is null ? "-"
        : $"{server.Host} port {server.Port}" + (server.Tls is { } tls ? $", TLS {ValueText.Of(tls)}" : "")
            + (server.From is null ? "" : $", from {server.From}")
            + (server.User is null ? "" : $", user {server.User}");

    private static string Describe(DeadMansSwitch monitor) => monitor.Url is null ? "-"
        : $"{monitor.Url}, {ValueText.Of(monitor.State)}"
            + ((monitor.PauseReason ?? monitor.LastCall?.Error) is { } cause ? $": {cause}" : "");
}
