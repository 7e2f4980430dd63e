using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Appliance;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent export</c> and <c>apply</c>. They ask ha-api, which owns the users and receivers.</summary>
internal static class ApplianceCommand
{
    public static int PrintSchema()
    {
        Console.Out.Write(Encoding.UTF8.GetString(ApplianceSchema.Write()));
        return ExitCode.Done;
    }

    public static int Export(AgentPaths paths, string? directory)
    {
        if (directory is "") throw Symbols.UsageError("--secrets needs the name of a directory");

        var answer = new LocalApi(paths).Call(new(SecretsDirectory: directory));
        if (answer.Rejection is { } rejection) throw new CommandException(rejection.Detail, ExitCode.Failed);
        if (directory is not null) WriteSecrets(directory, answer.Secrets!);
        Console.Out.Write(answer.Export);
        return ExitCode.Done;
    }

    public static int Apply(AgentPaths paths, string path, ApplyOptions options, bool asJson)
    {
        var text = CommandInput.Read(path);
        var file = new ApplianceFile(text);
        List<ProblemError> errors = [.. file.Errors];
        var values = ReadValues(file, Path.GetDirectoryName(path)!, errors);
        var answer = errors.Count > 0 ? new(Rejection: ApplianceReview.Invalid(file.Locate(errors)))
            : new LocalApi(paths).Call(new(text, values, options));
        var hasShownRisks = answer.Rejection?.Review is not null;
        while (answer.Rejection?.Review is { } review && RiskPrompt.Ask(review, Console.Error) is { } given)
            answer = new LocalApi(paths).Call(new(text, values, options with { Confirmation = given }));
        if (answer.Result is { } result)
        {
            Console.Out.WriteLine(asJson ? JsonSerializer.Serialize(result, HaJson.Default.ApplyResult)
                : Describe(hasShownRisks ? result with { Risks = [] } : result, options.DryRun));
            if (!options.DryRun) AwaitOrders(paths, file, values, asJson);
            return result.Changed ? ExitCode.Changed : ExitCode.Done;
        }

        var rejection = answer.Rejection!;
        if (asJson) Console.Out.WriteLine(JsonSerializer.Serialize(rejection, HaJson.Default.ChangeRejection));
        foreach (var error in rejection.Errors)
        {
            Console.Error.WriteLine((error.Line is { } line ? $"{path}:{line}: " : "")
                + $"error: {(error.Pointer is "" ? "" : $"{error.Pointer}: ")}{error.Detail}");
        }

        throw new CommandException(rejection.Detail,
            rejection.Kind is ChangeRejectionKind.Invalid or ChangeRejectionKind.TooLarge
                or ChangeRejectionKind.Unconfirmed ? ExitCode.Refused : ExitCode.Failed);
    }

    // An ACME order follows the rollout of its placeholder.
    private static void AwaitOrders(
        AgentPaths paths, ApplianceFile file, Dictionary<string, byte[]> values, bool asJson)
    {
        file.Resolve(values);
        List<string> names = [.. from certificate in file.Tree["certificates"]?.AsArray() ?? []
            where certificate?["acme"] is not null
            select (string)certificate["name"]!];
        if (names.Count == 0) return;
        var client = new RolloutClient(paths.RuntimeDirectory, Console.Out, Console.Error);
        new CertificateCommand(client with { Timeout = ApplyOptions.TimeLimit, Json = asJson }).AwaitOrders(names);
    }

    private static Dictionary<string, byte[]> ReadValues(
        ApplianceFile file, string directory, List<ProblemError> errors)
    {
        Dictionary<string, byte[]> values = [];
        foreach (var (pointer, isFile, name) in file.References.DistinctBy(static one => (one.IsFile, one.Name)))
        {
            try
            {
                var value = isFile ? CommandInput.Read(Path.Combine(directory, name))
                    : Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? Encoding.UTF8.GetBytes(text)
                    : throw Symbols.UsageError($"the variable {name} is empty or not set; sudo needs --preserve-env");
                if (!values.TryAdd(name, value)) errors.Add(new(pointer, $"{name} names both a file and a variable"));
            }
            catch (CommandException unreadable)
            {
                errors.Add(new(pointer, unreadable.Message));
            }
        }

        return values;
    }

    public static string Describe(ApplyResult result, bool isDryRun)
    {
        var text = new StringBuilder();
        foreach (var change in result.Changes)
        {
            text.AppendLine($"{ValueText.Of(change.Action)} {change.Name}");
            foreach (var field in change.Fields) text.AppendLine($"    {field.Describe()}");
            if (change.File is { } lines) text.Append(FilesText.Differences([lines]));
        }

        foreach (var warning in result.Warnings) text.AppendLine($"warning: {warning}");
        text.Append(RiskPrompt.Describe(result.Risks));
        if (!result.Kept.IsEmpty)
            text.AppendLine($"Kept, although not in the document (--prune deletes): {ValueText.Some(result.Kept)}");
        var count = result.Changes.Length == 1 ? "1 change" : $"{result.Changes.Length} changes";
        return text.Append(!result.Changed ? "Nothing to change."
            : isDryRun ? $"Dry run: {count} validated, and nothing was changed." : $"Applied {count}.").ToString();
    }

    private static void WriteSecrets(string directory, Dictionary<string, byte[]> secrets)
    {
        try
        {
            if (!Directory.Exists(directory))
            {
                Directory.CreateDirectory(directory, PrivateFile.DirectoryMode);
                File.WriteAllText(Path.Join(directory, ".gitignore"), "*\n");
            }

            foreach (var (name, content) in secrets)
                StateFile.Replace(Path.Join(directory, Path.GetFileName(name)), content, PrivateFile.Mode);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or StateException)
        {
            throw new CommandException($"the secrets cannot be written: {error.Message}", ExitCode.Failed);
        }
    }
}
