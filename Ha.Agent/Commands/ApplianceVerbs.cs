using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary>The commands for the whole appliance: as one document, and as a history of changes.</summary>
internal static class ApplianceVerbs
{
    public static IEnumerable<Command> Build()
    {
        var secrets = Valued("--secrets", "DIR", "Write the secrets to files in DIR, and refer to them. Default: ***");
        var schema = Flag("--schema", "Print the JSON Schema of the document instead");
        var export = Verb("export", "Print the whole appliance as one JSON document, without secrets",
            (paths, line) => line.GetValue(schema) ? ApplianceCommand.PrintSchema()
                : ApplianceCommand.Export(paths, line.GetValue(secrets)), secrets, schema);
        export.Validators.Add(result => Excludes(result, schema, secrets));
        yield return export;

        var file = Required("FILE", "The document, or - for standard input");
        var prune = Flag("--prune", "Delete the objects that the document's sections omit");
        var exitCode = Flag("--exit-code", $"Exit with {ExitCode.Changed} if anything has changed or would change");
        var force = Flag("--force", "Proceed even if running groups would stop, or a site stops responding");
        yield return Verb("apply", "Make the cluster match a document, and wait until it does", (paths, line) =>
        {
            var options = new ApplyOptions(
                line.GetValue(DryRun), line.GetValue(prune), line.GetValue(force), line.GetValue(Reason))
            {
                Confirmation = Confirmed(line),
            };
            var code = ApplianceCommand.Apply(paths, line.GetValue(file)!, options, line.GetValue(AsJson));
            return code == ExitCode.Changed && !line.GetValue(exitCode) ? ExitCode.Done : code;
        }, file, DryRun, prune, exitCode, force, Yes, Reason, AsJson);

        yield return Verb("history", "List the changes of services, certificates, files and settings, newest first",
            static (paths, line) => UndoCommand.History(paths, line.GetValue(AsJson)), AsJson);

        var change = Optional("CHANGE", "Id from 'ha-agent history'. Default: the latest change");
        yield return Verb("undo", "Reverse a change with a new one, and wait until it is live", (paths, line) =>
        {
            var options = new ApplyOptions(line.GetValue(DryRun), Force: line.GetValue(force))
            {
                Reason = line.GetValue(Reason), Confirmation = Confirmed(line),
            };
            return UndoCommand.Undo(paths, line.GetValue(change), options, line.GetValue(AsJson));
        }, change, DryRun, force, Yes, Reason, AsJson);
    }
}
