using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class AccessListVerbs
{
    public static Command Build()
    {
        var (name, fields) = (Required("NAME", "Name of the access list"), new AccessOptions(canNameList: false));
        return Family("access-list", "Define access rules that services and paths share",
        [
            Verb("set", "Create or change an access list; a repeatable option replaces its list", (paths, line) =>
                fields.AreAbsent(line) ? throw UsageError("name a setting; --help lists them")
                    : Services(paths, line).Retry(() => Put(Client(paths, line), line)),
                [.. fields.All, fields.Unset, WithSecrets, .. ServiceChangeOptions, name]),
            Verb("remove", "Remove an access list that is not in use", (paths, line) => Services(paths, line)
                    .Change(new() { Action = ServiceAction.RemoveAccess, Id = line.GetRequiredValue(name) }),
                [.. ServiceChangeOptions, name]),
            Verb("list", "List the access lists", static (paths, line) => List(Client(paths, line)), AsJson,
                WithSecrets),
        ]);

        ServiceRequest Put(RolloutClient client, ParseResult line)
        {
            var id = line.GetRequiredValue(name);
            var current = Read(client).FirstOrDefault(status => status.List.Id == id);
            return new()
            {
                Action = current is null ? ServiceAction.AddAccess : ServiceAction.PutAccess,
                AccessList = new() { Id = id, Access = fields.Apply(line, current?.List.Access ?? new()) },
                ExpectedTag = current?.Tag,
            };
        }
    }

    private static int List(RolloutClient client)
    {
        var (lists, type) = (Read(client), HaJson.Default.ImmutableArrayAccessListStatus);
        return client.Print(client.WithSecrets ? lists : HiddenSecrets.HideAll(lists, type), type, Table);
    }

    private static ServiceCommand Services(AgentPaths paths, ParseResult line) =>
        new(Client(paths, line), line.GetValue(DryRun));

    private static ImmutableArray<AccessListStatus> Read(RolloutClient client) =>
        client.Send(new ServiceRequest { Action = ServiceAction.ListAccess }).AccessLists
        ?? throw new RequestFailedException("the agent's response has no access lists");

    private static string Table(ImmutableArray<AccessListStatus> lists) => lists.IsEmpty
        ? "No access list is defined. 'ha-agent access-list set --help' shows how to add one.\n"
        : new StringBuilder().AppendTable(["LIST", "CLIENTS NEED", "ALLOW", "DENY", "SERVICES"], lists.Select(
            static status => new[]
            {
                status.List.Id, status.List.Access.Describe(), ValueText.Some(status.List.Access.Allow),
                ValueText.Some(status.List.Access.Deny), ValueText.Some(status.Services),
            })).ToString();
}
