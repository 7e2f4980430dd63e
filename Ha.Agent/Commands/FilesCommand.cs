using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Agent.Commands;

/// <summary>The commands below <c>files</c> (docs/operating/managed-files.md). Each returns its exit code.</summary>
/// <param name="set">The set; null lets the agent select it.</param>
internal sealed class FilesCommand(RolloutClient client, string? set)
{
    public int List(bool verbose)
    {
        ImmutableArray<FileSet> sets = [.. AllSets().Where(known => set is null || known.Name == set).Select(Shown)];
        return set is not null && sets.IsEmpty
            ? throw new CommandException($"there is no file set {set}; see 'ha-agent files list'", ExitCode.Refused)
            : client.Print(sets, HaJson.Default.ImmutableArrayFileSet, found => FilesText.Sets(found, verbose));
    }

    public int Get(string path, long? version)
    {
        var content = Query(new() { Action = FileAction.Get, Path = path, Version = version }).Content;
        try
        {
            using var output = Console.OpenStandardOutput();
            output.Write(content ?? throw WriteOnly(path));
            return ExitCode.Done;
        }
        catch (IOException e)
        {
            throw new CommandException($"standard output cannot be written: {e.Message}", ExitCode.Failed);
        }
    }

    public int History() => client.Print(Query(new() { Action = FileAction.History }).History,
        HaJson.Default.ImmutableArrayFileSetVersion, FilesText.History);

    public int Diff(string? path, long? from, long? to, string? node) => client.Print(
        Shown(Query(new() { Action = FileAction.Diff, Path = path, Version = from, ToVersion = to, Node = node })),
        HaJson.Default.ImmutableArrayFileDifference, FilesText.Differences);

    /// <summary>Validates new content on this node, and prints what it would change.</summary>
    public int Check(string path, byte[] content)
    {
        var reply = Query(new() { Action = FileAction.Validate, Path = path, Content = content });
        client.Print(
            new FileValidation { Errors = reply.Errors, Warnings = reply.Warnings, Differences = Shown(reply) },
            HaJson.Default.FileValidation, static result => FilesText.Differences(result.Differences));
        foreach (var warning in reply.Warnings) client.Errors.WriteLine($"warning: {warning}");
        return client.Report(reply.Errors);
    }

    /// <summary>Adds files. The given parts of a definition replace those that the set has.</summary>
    public int Add(string path, string? node, FileSetDefinition given)
    {
        var request = new FileRequest { Action = FileAction.Add, Path = path, Node = node };
        if (given is { Resource: null, Directories: [], Validate: [], Reload: [] }) return Change(request);
        if (set is null) throw new CommandException("name the service's file set with --set NAME", ExitCode.Usage);
        var known = AllSets().FirstOrDefault(other => other.Name == set)?.Definition
            ?? new() { Directories = [Directory.Exists(path) ? path : Path.GetDirectoryName(path)!] };
        return Change(request with
        {
            Definition = known with
            {
                Resource = given.Resource ?? known.Resource,
                Directories = given.Directories.IsEmpty ? known.Directories : given.Directories,
                Validate = given.Validate.IsEmpty ? known.Validate : given.Validate,
                Reload = given.Reload.IsEmpty ? known.Reload : given.Reload,
            },
        });
    }

    public int Put(string path, byte[] content, string? expectedHash, bool isPrivate = false) => Change(new()
    {
        Action = FileAction.Put, Path = path, Content = content, ExpectedHash = expectedHash,
        IsPrivate = isPrivate ? true : null,
    });

    public int Edit(string path, EditorSession editor)
    {
        if (Query(new() { Action = FileAction.Get, Path = path }) is not { File: { } file, Content: { } content })
            throw WriteOnly(path);
        if (file.Origin != FileOrigin.User)
        {
            var command = file.Origin == FileOrigin.Services ? "service" : "certificate";
            throw new CommandException($"{path} is generated; change it with 'ha-agent {command}'", ExitCode.Refused);
        }

        // The editor has shown the whole file.
        var unmasked = new FilesCommand(client with { WithSecrets = true }, set);
        return editor.Run(Path.GetFileName(path), content, draft => unmasked.Check(path, CommandInput.Read(draft)),
            draft => Put(path, CommandInput.Read(draft), file.Hash));
    }

    public int Change(FileRequest request) => client.Follow(client.Send(request with { Set = set }));

    private FileSet Shown(FileSet known) => client.WithSecrets ? known : known with
    {
        Definition = known.Definition with
        {
            Validate = SafeValues.Command(known.Definition.Validate),
            Reload = SafeValues.Command(known.Definition.Reload),
        },
    };

    private ImmutableArray<FileDifference> Shown(FileReply reply) =>
        client.WithSecrets ? reply.Differences : [.. reply.Differences.Select(HaproxyLines.Mask)];

    private ImmutableArray<FileSet> AllSets() =>
        FilesOf(client.Send(new FileRequest { Action = FileAction.List })).Sets;

    private FileReply Query(FileRequest request) => FilesOf(client.Send(request with { Set = set }));

    private static FileReply FilesOf(ControlReply reply) =>
        reply.Files ?? throw new RequestFailedException("the agent's response has no files");

    private static CommandException WriteOnly(string path) =>
        new($"{path} contains a secret and is write-only; replace it with 'ha-agent files put'", ExitCode.Refused);
}
