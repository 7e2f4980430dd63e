namespace Ha.Core.Contracts;

/// <summary>How an appliance document is applied.</summary>
/// <param name="DryRun">Whether it is only validated and compared.</param>
/// <param name="Prune">Whether the objects that its sections omit are deleted.</param>
/// <param name="Force">As <see cref="OperatorCommand.Force"/>.</param>
public sealed record ApplyOptions(bool DryRun = false, bool Prune = false, bool Force = false, string? Reason = null)
{
    /// <summary>How long the agent waits for the rollouts of one document.</summary>
    public static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(12);

    /// <summary>Accepts the risks of the change.</summary>
    public Confirmation? Confirmation { get; init; }
}

/// <summary>A request for the agent's sections of the appliance. Without a document, it exports them.</summary>
/// <param name="WithSecrets">Whether an export has private keys, credentials and private files.</param>
public sealed record ApplianceRequest(
    ApplianceDocument? Document = null, ApplyOptions? Options = null, bool WithSecrets = false)
{
    /// <summary>What ha-api stores after the document. The agents keep it, unread, until <see cref="End"/>.</summary>
    public string? Rest { get; init; }

    /// <summary>In place of a document: complete or undo an interrupted change, if this node has to.</summary>
    public bool Resume { get; init; }

    /// <summary>In place of a document: the <see cref="BegunApply.Id"/> of a change whose rest is stored.</summary>
    public string? End { get; init; }

    /// <summary>The change to undo, in place of a document.</summary>
    public UndoRequest? Undo { get; init; }
}

/// <summary>A document or an undo that the members store until it has ended.</summary>
/// <param name="Rest">As <see cref="ApplianceRequest.Rest"/>.</param>
public sealed record BegunApply(string Id, string Actor, string? Reason = null, string? Rest = null);

/// <summary>What a document has changed, or would change.</summary>
/// <param name="Changes">The objects that differ.</param>
/// <param name="Kept">The objects that the document's sections omit, and that pruning would delete.</param>
/// <param name="Warnings">What else needs attention.</param>
public sealed record ApplyResult(
    ImmutableArray<ObjectChange> Changes, ImmutableArray<string> Kept, ImmutableArray<string> Warnings)
{
    /// <summary>Whether any object differs.</summary>
    public bool Changed => !Changes.IsEmpty;

    /// <summary>Who gains access to what, and what is no longer served.</summary>
    public ImmutableArray<ChangeRisk> Risks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The version of the configuration with which <see cref="Risks"/> compares the change.</summary>
    public string? BaseVersion { get; init; }
}

/// <summary>The change of one object.</summary>
/// <param name="Name">The section and the object's name, such as <c>services/shop</c>.</param>
/// <param name="Action">What happens to it.</param>
/// <param name="Fields">The fields that an update changes, without secrets.</param>
public sealed record ObjectChange(string Name, ObjectAction Action, ImmutableArray<AuditChange> Fields)
{
    /// <summary>For a managed file, the lines that differ.</summary>
    public FileDifference? File { get; init; }

    /// <summary>The object in words, such as <c>service shop</c>.</summary>
    public string Title() => Name.Split('/') switch
    {
        ["files", ..] => Name["files".Length..],
        ["accessLists", var id] => $"access list {id}",
        ["fileSets", var id] => $"file set {id}",
        [[.. var kind, 's'], var id] => $"{kind} {id}",
        ["configuration", [.. var kind, 's'], _, ..] parts => $"{kind} {string.Join('/', parts[2..])}",
        var parts => parts[^1],
    };

    /// <summary>The change in words, with a line for each field.</summary>
    public IEnumerable<string> Describe() => Fields
        .Select(change => $"{Title()}, {change.Describe()}").DefaultIfEmpty(Title() + Action switch
        {
            ObjectAction.Create => ": added",
            ObjectAction.Update => ": changed",
            ObjectAction.Delete => ": removed",
        });
}

/// <summary>What applying a document does to an object.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ObjectAction>))]
public enum ObjectAction
{
    /// <summary>It is new.</summary>
    Create = 0,

    /// <summary>Its settings change.</summary>
    Update = 1,

    /// <summary>It is deleted. A managed file stays on disk.</summary>
    Delete = 2,
}

/// <summary>
/// The request of <c>ha-agent apply</c> to the local ha-api, or without a file, that of <c>ha-agent export</c>.
/// </summary>
/// <param name="Values">The values of the file's references, by name.</param>
/// <param name="SecretsDirectory">Makes an export refer to files in this directory, and return their content.</param>
public sealed record ApplianceCall(byte[]? File = null, Dictionary<string, byte[]>? Values = null,
    ApplyOptions? Options = null, string? SecretsDirectory = null)
{
    /// <summary>In the private directory of ha-api, which only root can enter besides it.</summary>
    public const string SocketName = "commands.sock";

    /// <summary>A request of any other command, in place of an export.</summary>
    public LocalRequest? Request { get; init; }
}

/// <summary>A REST request of root.</summary>
/// <param name="Path">The path, with its query.</param>
/// <param name="Body">JSON text.</param>
public sealed record LocalRequest(string Method, string Path, string? Body = null);

/// <summary>The response to a <see cref="LocalRequest"/>.</summary>
public sealed record LocalResponse(int Status, string Body);

/// <summary>The response to an <see cref="ApplianceCall"/>.</summary>
/// <param name="Secrets">The files of an export's references, by their names within the directory.</param>
public sealed record ApplianceAnswer(string? Export = null, Dictionary<string, byte[]>? Secrets = null,
    ApplyResult? Result = null, ChangeRejection? Rejection = null, LocalResponse? Response = null);
