using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.AdministrationOptions;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent receiver</c>: a client of the REST operations for webhooks.</summary>
internal static class ReceiverVerbs
{
    private const string Path = "webhooks";

    public static Command Build()
    {
        var name = Required("NAME", "Name or id of the receiver");
        var to = Valued("--to", "ADDRESS", "Send mail to this address, through the server in alert-settings");
        var urlFile = Valued("--url-file", "FILE", "Read the URL, which is a secret, from FILE or - (standard input)");
        var secretFile = Valued("--secret-file", "FILE", "Read the signing key, ntfy token or PagerDuty routing key");
        var format = Choice<string, WebhookFormat>("--format", "FORMAT", "Send messages in this format");
        var content = Choice<string, WebhookContent>("--content", "CONTENT", "Send incidents, or each event");
        var severity = Choice<string, EventSeverity>("--severity", "LEVEL", "Send nothing below this severity");
        var enabled = Switch("--enabled", "Send messages. Default: on");
        Option[] settings = [format, to, urlFile, secretFile, content, severity, enabled];
        Command[] changes =
        [
            Verb("add", "Add a receiver; without --to or --url-file, ask for its URL",
                (paths, line) => Add(new(paths), line), [name, .. settings, AsJson]),
            SetVerb("Change a receiver", Set, name, settings),
        ];
        foreach (var change in changes) change.Validators.Add(result => Excludes(result, to, urlFile));
        return Family("receiver", "Manage where alerts go",
        [
            Verb("list", "List the receivers, and whether they get their messages",
                static (paths, line) => List(new(paths), line), AsJson, WithSecrets),
            .. changes,
            Verb("test", "Send a test message from this node",
                (paths, line) => Test(new(paths), line.GetRequiredValue(name), line), name, AsJson),
            Verb("remove", "Delete a receiver with its pending messages", (paths, line) =>
            {
                var api = new LocalApi(paths);
                var receiver = Find(api, line.GetRequiredValue(name));
                return Remove(api, $"{Path}/{receiver.Id}", $"the receiver {NameOf(receiver)}");
            }, name),
        ]);

        int Add(LocalApi api, ParseResult line)
        {
            var given = line.GetRequiredValue(name);
            if (line.GetValue(to) is null && line.GetValue(format) is null)
                throw UsageError("name the format with --format, or a mail address with --to");
            if (Read(api).Any(other => other.Name == given))
                throw new CommandException($"the receiver {given} exists; 'set' changes it", ExitCode.Refused);

            return Send(api, "POST", Path, line, new() { Name = given, Url = Url(line) ?? ReadSecret("URL: ").Trim() });
        }

        int Set(LocalApi api, ParseResult line)
        {
            var stored = Find(api, line.GetRequiredValue(name));
            return Send(api, "PUT", $"{Path}/{stored.Id}", line, new()
            {
                Url = Url(line) ?? stored.Url, Format = stored.Format, Enabled = stored.Enabled,
                MinimumSeverity = stored.MinimumSeverity,
                Kinds = Chosen<WebhookContent>(line, content) == WebhookContent.Incidents ? [] : stored.Kinds,
            });
        }

        string? Url(ParseResult line) =>
            line.GetValue(to) is { } address ? $"mailto:{address}" : ReadFile(line.GetValue(urlFile));

        int Send(LocalApi api, string method, string path, ParseResult line, WebhookSettings basis)
        {
            var next = basis with
            {
                Format = Chosen<WebhookFormat>(line, format)
                    ?? (line.GetValue(to) is null ? basis.Format : WebhookFormat.Mail),
                Secret = ReadFile(line.GetValue(secretFile)), Content = Chosen<WebhookContent>(line, content),
                MinimumSeverity = Chosen<EventSeverity>(line, severity) ?? basis.MinimumSeverity,
                Enabled = IsOn(line, enabled) ?? basis.Enabled,
            };
            var response = api.Send(method, path, JsonSerializer.Serialize(next, HaJson.Default.WebhookSettings),
                line.GetValue(to) is null ? null : new() { ["/url"] = to.Name });
            var saved = Masked(JsonSerializer.Deserialize(response, HaJson.Default.Webhook)!);
            return Print(line, saved, HaJson.Default.Webhook, Saved);
        }
    }

    private static string? ReadFile(string? file) => file is null ? null : CommandInput.ReadText(file).Trim();

    private static ImmutableArray<Webhook> Read(LocalApi api) => api.Get(Path, HaJson.Default.PageWebhook).Items;

    private static Webhook Find(LocalApi api, string name) =>
        Read(api).FirstOrDefault(receiver => receiver.Id == name || receiver.Name == name)
        ?? throw Unknown("receiver", name);

    private static string NameOf(Webhook receiver) => receiver.Name ?? receiver.Id;

    // The path of a chat's URL is its credential.
    private static Webhook Masked(Webhook receiver) => receiver.Format == WebhookFormat.Mail ? receiver
        : receiver with { Url = $"{new Uri(receiver.Url).GetLeftPart(UriPartial.Authority)}/***" };

    private static string Saved(Webhook receiver) =>
        $"Saved the receiver {NameOf(receiver)}. 'ha-agent receiver test' sends it a message.\n"
        + (receiver is { Format: WebhookFormat.Signed, Secret: { } key }
            ? $"Its signing key is shown only now: {key}\n" : "");

    private static int List(LocalApi api, ParseResult line)
    {
        ImmutableArray<Webhook> all = [.. Read(api).Select(one => line.GetValue(WithSecrets) ? one : Masked(one))];
        return Print(line, all, HaJson.Default.ImmutableArrayWebhook, receivers => receivers.IsEmpty
            ? "No receiver exists, so no one gets alerts. 'ha-agent receiver add --help' shows how to add one.\n"
            : Table(receivers, api.Get($"{Path}/status", HaJson.Default.PageWebhookStatus).Items));
    }

    private static string Table(ImmutableArray<Webhook> receivers, ImmutableArray<WebhookStatus> states) =>
        new StringBuilder().AppendTable(["RECEIVER", "FORMAT", "TO", "GETS", "STATE"], receivers.Select(one => new[]
        {
            NameOf(one), ValueText.Of(one.Format), one.Url,
            $"{ValueText.Of(one.Content)} from {ValueText.Of(one.MinimumSeverity)}",
            ValueText.Of(states.FirstOrDefault(status => status.Id == one.Id)?.State ?? WebhookState.Unknown),
        })).ToString();

    private static int Test(LocalApi api, string name, ParseResult line)
    {
        var response = api.Send("POST", $"{Path}/{Find(api, name).Id}/test");
        var result = JsonSerializer.Deserialize(response, HaJson.Default.WebhookTestResult)!;
        Print(line, result, HaJson.Default.WebhookTestResult, static sent =>
            sent.Delivered ? $"{sent.Note ?? $"Delivered in {sent.DurationMs} ms."}\n" : "");
        return result.Delivered ? ExitCode.Done
            : throw new CommandException($"the test message was not delivered: {result.Error}", ExitCode.Failed);
    }
}
