using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class ServiceVerbs
{
    public static Command Build()
    {
        var name = Required("NAME", "Name of the service");
        return Family("service", "Define the services that HAProxy balances",
        [
            .. DefiningServices(name), .. ChangingServices(name), .. PathRules(name), .. Deploying(name),
            .. ReadingServices(name), Log(), SyslogVerb.Build(), Test(),
        ]);
    }

    private static IEnumerable<Command> DefiningServices(Argument<string> name)
    {
        var (fields, order) = (new ServiceOptions(), new CertificateOptions());
        var file = Valued("--file", "FILE",
            "Read the whole definition as JSON; - is standard input. Other options override it");
        string[] templates = [.. ServiceTemplates.All.Select(static known => known.Name)];
        var template = Valued("--template", string.Join('|', templates), "Start from a template");
        template.AcceptOnlyFromAmong(templates);
        yield return ServiceVerb("add", "Create a service", (services, line) =>
        {
            var id = line.GetRequiredValue(name);
            var service = fields.Apply(line, (line.GetValue(file), line.GetValue(template)) switch
            {
                (null, null) => new ServiceDefinition { Id = id },
                (null, var chosen) =>
                    ServiceTemplates.All.First(known => known.Name == chosen).Service with { Id = id },
                ({ } json, null) => ServiceFileJson.Read(json, id),
                _ => throw UsageError("--file cannot be combined with --template"),
            });
            var acme = order.ReadOrder(line);
            var declinesRedirect = line.GetValue<string>("--redirect-to-https") == "off";
            // With a new certificate or the default port, the redirect is the default.
            var code = services.Add(declinesRedirect && (acme is not null || service.Listen.IsEmpty)
                ? service with { RedirectToHttps = false } : service, acme);
            if (code == ExitCode.Done && acme is null && !declinesRedirect && LacksRedirect(service))
            {
                Console.Error.WriteLine($"note: {id} does not serve port 80; "
                    + $"'ha-agent service set {id} --redirect-to-https on' redirects it");
            }

            return code;
        }, [.. fields.All, .. order.OfSite, template, file, WithSecrets, .. ServiceChangeOptions, name]);
        yield return ServiceVerb("set", "Change a service's settings; a repeatable option replaces its list",
            (services, line) => line.GetValue(file) is { } json
                ? services.Put(fields.Apply(line, ServiceFileJson.Read(json, line.GetRequiredValue(name))), tag: null)
                : fields.AreAbsent(line) ? throw UsageError("name a setting; 'ha-agent service set --help' lists them")
                : services.Update(line.GetRequiredValue(name), status => fields.Apply(line, status.Service)),
            [.. fields.All, fields.Unset, file, WithSecrets, .. ServiceChangeOptions, name]);
    }

    private static bool LacksRedirect(ServiceDefinition service) =>
        service is { Mode: null or ServiceMode.Http, RedirectToHttps: null, PlainHttp: not true }
        && ServiceListener.Of(service)
            .Any(static one => one is { IsTls: true, Address.Port: ServiceListener.HttpsPort });

    private static IEnumerable<Command> ChangingServices(Argument<string> name)
    {
        yield return Verb("edit", "Edit a service as JSON, and roll it out on confirmation",
            (paths, line) => new ServiceCommand(Client(paths, line), dryRun: false)
                .Edit(line.GetRequiredValue(name), new(Console.In, Console.Out, Console.Error)),
            WithSecrets, Yes, Reason, Wait, WaitTimeout, name);
        var added = Required("SERVER", ServiceOptions.ServerSyntax);
        yield return ServiceVerb("add-server", "Add a backend server to a service",
            (services, line) => services.AddServer(
                line.GetRequiredValue(name), ServiceOptions.ParseServer(line.GetRequiredValue(added))),
            [WithSecrets, .. ServiceChangeOptions, name, added]);
        var removed = Required("SERVER", "Address or name of the server");
        yield return ServiceVerb("remove-server", "Remove a backend server from a service",
            (services, line) => services.RemoveServer(line.GetRequiredValue(name), line.GetRequiredValue(removed)),
            [WithSecrets, .. ServiceChangeOptions, name, removed]);
        yield return ServiceVerb("remove", "Remove a service",
            (services, line) => services.Remove(line.GetRequiredValue(name)), [.. ServiceChangeOptions, name]);
        var (from, to) = (Required("OLD", "Virtual IP of the services"), Required("NEW", "New virtual IP"));
        var closeOld = Flag("--close-old", "Stop listening on OLD. Default: listen on both");
        yield return ServiceVerb("change-address", "Give all services of a virtual IP another one",
            (services, line) => services.Change(new()
            {
                Action = ServiceAction.ChangeAddress,
                Address = new()
                {
                    From = line.GetRequiredValue(from), To = line.GetRequiredValue(to),
                    CloseOld = line.GetValue(closeOld),
                },
            }), [closeOld, WithSecrets, .. ServiceChangeOptions, from, to]);
    }

    private static IEnumerable<Command> PathRules(Argument<string> name)
    {
        var (path, fields) = (Required("PATH", "Path prefix, such as /admin"), new PathRuleOptions());
        yield return ServiceVerb("set-path", "Give a path its own access rule, redirect or servers",
            (services, line) => fields.AreAbsent(line) ? throw UsageError("name a setting; --help lists them")
                : services.SetPath(
                    line.GetRequiredValue(name), line.GetRequiredValue(path), rule => fields.Apply(line, rule)),
            [.. fields.All, fields.Unset, WithSecrets, .. ServiceChangeOptions, name, path]);
        yield return ServiceVerb("remove-path", "Remove the rule of a path",
            (services, line) => services.RemovePath(line.GetRequiredValue(name), line.GetRequiredValue(path)),
            [WithSecrets, .. ServiceChangeOptions, name, path]);
    }

    private static IEnumerable<Command> Deploying(Argument<string> name)
    {
        var server = Required("SERVER", "Address or name of the server");
        var force = Flag("--force", "Drain the server even if no other one is up");
        var all = Flag("--all-services", "Include the other services that use this server");
        var drain = Verb("drain", "Stop new traffic to a server, wait until it is idle, and disable it",
            (paths, line) => Set(paths, line, HaproxyServerAdmin.Drain), [force, all, .. ChangeOptions, name, server]);
        drain.Aliases.Add("disable");
        yield return drain;
        yield return Verb("enable", "Return a server to service once its health check passes",
            (paths, line) => Set(paths, line, HaproxyServerAdmin.Ready), [all, .. ChangeOptions, name, server]);

        int Set(AgentPaths paths, ParseResult line, HaproxyServerAdmin state)
        {
            var (services, id) = (new ServiceCommand(Client(paths, line), dryRun: false), line.GetRequiredValue(name));
            var use = Find(services.Find(id), line.GetRequiredValue(server)) ?? throw new CommandException(
                $"{id} has no server {line.GetValue(server)}; 'ha-agent service show {id}' lists its servers",
                ExitCode.Refused);
            var others = services.All().SelectMany(ServerUse.In).Where(other => other.Address == use.Address)
                .Select(static other => other.Status.Service.Id).Except([id]).ToList();
            if (others.Count > 0 && !line.GetValue(all))
            {
                Console.Error.WriteLine($"warning: this changes only {id}, but the server also belongs to "
                    + $"{string.Join(", ", others)}; --all-services includes them");
            }

            return OperatorCommands.Run(paths, OperatorCommands.New(CommandKind.SetServer) with
            {
                Reason = line.GetValue(Reason) ?? "", Force = line.GetValue(force),
                Server = new()
                {
                    Resource = use.Status.Resource, Backend = use.Backend.Name, Server = use.Name, State = state,
                    Graceful = true, AllServices = line.GetValue(all) ? true : null,
                },
            }, Limit(line));
        }
    }

    private static ServerUse? Find(ServiceStatus status, string server) =>
        ServerUse.In(status).FirstOrDefault(use => use.Name == server)
        ?? ServerUse.In(status).FirstOrDefault(use => use.Server.Address == server);

    private static Command Test()
    {
        var url = Required("URL", "An http, https or tcp URL");
        var client = Valued("--client", "IP", "Address of the client. Default: one that no list names");
        var send = Flag("--send",
            "Really request the URL through the virtual IP and each node; with --node NAME, only through that node");
        return Verb("test", "Predict the service, certificate, rule and servers that a URL gets, or request it",
            (paths, line) =>
            {
                var test = new UrlTest(line.GetRequiredValue(url), line.GetValue(client));
                return line.GetValue(send)
                    ? SentUrlTestCommand.Run(Client(paths, line), test with { Node = paths.Node })
                    : new ServiceCommand(Client(paths, line), dryRun: false).Test(test);
            }, client, send, AsJson, url);
    }

    private static Command Log()
    {
        var name = Optional("NAME", "Name of the service. Default: all requests");
        var unmatched = Flag("--unmatched", "Print only the requests and handshakes that reached no service");
        var follow = Flag("--follow", "Keep printing new requests");
        var limit = Integer("--limit", "N", $"Print the newest N requests, at most {RequestLogQuery.MaxLimit}",
            RequestLogQuery.DefaultLimit, min: 1);
        var search = Valued("--search", "TEXT", "Print only requests with this text in client, host, path or server");
        var status = Valued("--status", "STATUS", "Print only this status or class, such as 404 or 5xx");
        var server = Valued("--server", "SERVER", "Print only the requests of this server");
        var failed = Flag("--failed", "Print only requests with a status from 500, or with an abnormal end");
        var slow = Valued("--slower-than", "TIME", "Print only requests that took longer, such as 500ms or 2s");
        var top = Flag("--top-clients", "Print the clients with the most matching requests in the last hour");
        var tests = Flag("--tests", "Also print the cluster's own test requests");
        return Verb("log", "Print the request log, from all nodes", (paths, line) =>
        {
            var service = line.GetValue(name) is not { } id ? null
                : line.GetValue(unmatched) ? throw UsageError("--unmatched cannot be combined with a service")
                : new ServiceCommand(new(paths.RuntimeDirectory, Console.Out, Console.Error), dryRun: false).Find(id);
            if (line.GetValue(top) && line.GetValue(follow))
                throw UsageError("--top-clients cannot be combined with --follow");
            var query = new RequestLogQuery
            {
                CountsClients = line.GetValue(top),
                SlowerThanMs = line.GetValue(slow) is not { } time ? null
                    : (long?)DurationText.TryParse(time)?.TotalMilliseconds
                        ?? throw UsageError($"'{time}' is not a duration: use a whole number with ms, s, min or h"),
                Service = service?.Service.Id
                    ?? (line.GetValue(unmatched) ? RequestLogQuery.NoService : RequestLogQuery.AnyService),
                Text = line.GetValue(search), OnlyFailed = line.GetValue(failed),
                Server = service is not null && line.GetValue(server) is { } given
                    ? Find(service, given)?.Name ?? given : line.GetValue(server),
                Status = line.GetValue(status) is not { } word ? null : StatusRange.TryParse(word)
                    ?? throw UsageError($"'{word}' is not a status: use a number such as 404, or a class such as 5xx"),
                Limit = line.GetValue(limit) <= RequestLogQuery.MaxLimit ? line.GetValue(limit)
                    : throw UsageError($"--limit must be at most {RequestLogQuery.MaxLimit}"),
            };
            return new RequestLogCommand(paths, line.GetValue(AsJson))
                .Run(service?.Service, query, line.GetValue(follow), line.GetValue(tests));
        }, follow, limit, search, status, server, failed, slow, top, unmatched, tests, AsJson, name);
    }

    private static IEnumerable<Command> ReadingServices(Argument<string> name)
    {
        yield return ServiceVerb("list", "List the services", static (services, _) => services.List(), AsJson,
            WithSecrets);
        yield return ServiceVerb("show", "Print a service's definition in the format of --file",
            (services, line) => services.Show(line.GetRequiredValue(name)), AsJson, WithSecrets, name);
        yield return ServiceVerb("templates", "List the templates for new services",
            static (services, _) => services.Templates(), AsJson);
    }

    private static Command ServiceVerb(
        string name, string description, Func<ServiceCommand, ParseResult, int> run, params Symbol[] symbols) =>
        Verb(name, description, (paths, line) => run(new(Client(paths, line), line.GetValue(DryRun)), line), symbols);
}
