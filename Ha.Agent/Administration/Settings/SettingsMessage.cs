using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Settings;

internal enum StepAction
{
    /// <summary>Validates the change, and changes nothing.</summary>
    Check,

    /// <summary>Writes ha.cf or authkeys, and restarts the agent.</summary>
    Apply,

    /// <summary>Returns to the ha.cf from before the same phase.</summary>
    Undo,

    /// <summary>Hands the node's resources over, and makes its host unconfigured.</summary>
    Leave,

    /// <summary>Waits until the new host asks to join, and lets it wait.</summary>
    AwaitHost,

    /// <summary>Gives the new host the configuration, and waits until it is a member.</summary>
    Invite,
}

/// <summary>What one node does for a change. Running it twice does no harm.</summary>
/// <param name="Phase">A phase is compatible with its neighbors, and begins when all nodes have the one before.</param>
internal sealed record SettingsStep(
    string Node, StepAction Action, SettingsChangeRequest Request, string Title, int Phase = 0)
{
    /// <summary>The next authkeys. It travels only as <see cref="SettingsCall.Keys"/>.</summary>
    public string? AuthKeys { get; init; }

    /// <summary>The step ends at once, and takes effect when the agent of this other node restarts.</summary>
    public string? Follows { get; init; }
}

/// <param name="Number">The position of the step in its change.</param>
internal sealed record StepOrder(string Change, int Number, SettingsStep Step);

internal sealed record StepResult(bool HasEnded, string? Failure = null, string? JoinCommand = null)
{
    public static readonly StepResult Running = new(HasEnded: false), Done = new(HasEnded: true);

    public static StepResult Failed(string cause) => new(HasEnded: true, cause);
}

/// <summary>A request to one node. An empty one only asks for its state.</summary>
/// <param name="Request">An operator's request that this node has to coordinate.</param>
internal sealed record SettingsCall(
    StepOrder? Order = null, SealedText? Keys = null, SettingsRequest? Request = null, string? Actor = null)
{
    /// <summary>True if its state includes an inspection.</summary>
    public bool? Inspect { get; init; }
}

/// <param name="Change">The last change that the node has coordinated.</param>
/// <param name="PublicKey">Set if the keys of a call were not sealed for it, so that the call must be repeated.</param>
internal sealed record SettingsResponse(NodeSettings Settings, SettingsChange? Change, StepResult? Result = null,
    ChangeRejection? Rejection = null, byte[]? PublicKey = null);

internal sealed record SettingsMessage(string Id, SettingsCall? Call = null, SettingsResponse? Response = null);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    GenerationMode = JsonSourceGenerationMode.Metadata, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(SettingsMessage))]
[JsonSerializable(typeof(RollingChange))]
internal sealed partial class SettingsJson : JsonSerializerContext;
