using System.Text.Json.Serialization.Metadata;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Sends requests about files, services and certificates, and follows the rollouts that they start.</summary>
internal sealed record RolloutClient(string RuntimeDirectory, TextWriter Output, TextWriter Errors)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    // The agent may respond to a change only when its rollout is nearly over.
    private readonly Stopwatch sinceRequest = Stopwatch.StartNew();

    public string? Reason { get; init; }

    /// <summary>Whether to follow a rollout to its end, and not only through its rehearsal.</summary>
    public bool Wait { get; init; }

    public TimeSpan Timeout { get; init; }

    public bool Json { get; init; }

    /// <summary>Whether the user has asked for the values that are not known to be safe.</summary>
    public bool WithSecrets { get; init; }

    /// <summary>Whether to skip the rehearsal.</summary>
    public bool Force { get; init; }

    public bool ShowsGenerated { get; init; }

    public Confirmation? Confirmation { get; init; }

    public ControlReply Send(FileRequest request) =>
        Send(new ControlRequest(ControlMethod.Files) { Files = request with { Reason = Reason } });

    public ControlReply Send(ServiceRequest request) => Accepted(TrySend(request));

    /// <summary>Returns a rejection instead of throwing it.</summary>
    public ControlReply TrySend(ServiceRequest request)
    {
        var change = new ControlRequest(ControlMethod.Services) { Services = request with { Reason = Reason } };
        var reply = Exchange(change with { Confirmation = Confirmation });
        while (reply.Rejection?.Review is { } review && RiskPrompt.Ask(review, Errors) is { } given)
            reply = Exchange(change with { Confirmation = given });
        return reply;
    }

    public ControlReply Send(CertificateRequestMessage request) =>
        Send(new ControlRequest(ControlMethod.Certificates) { Certificates = request with { Reason = Reason } });

    /// <summary>Null if the agent does not know the rollout.</summary>
    public Rollout? Find(string id) =>
        Exchange(new(ControlMethod.Files) { Files = new() { Action = FileAction.Rollout, RolloutId = id } }).Rollout;

    public int Print<T>(T value, JsonTypeInfo<T> type, Func<T, string> text)
    {
        Output.Write(Json ? JsonSerializer.Serialize(value, type) + "\n" : text(value));
        return ExitCode.Done;
    }

    /// <summary>Prints validation errors; the result is the exit code.</summary>
    public int Report(IReadOnlyList<FileError> errors)
    {
        foreach (var error in errors) Errors.WriteLine(FilesText.Error(error));
        if (!IsRegression(errors)) return errors.Count == 0 ? ExitCode.Done : ExitCode.Configuration;
        Errors.WriteLine(RehearsalMessages.RehearsalRemedy().Text);
        return ExitCode.Refused;
    }

    /// <summary>Follows the rollout that a change has started; the result is the exit code.</summary>
    public int Follow(ControlReply reply) =>
        Follow(reply.Rollout ?? throw new RequestFailedException("the agent's response has no rollout"));

    public int Follow(Rollout rollout)
    {
        var clock = Stopwatch.StartNew();
        foreach (var warning in rollout.Warnings ?? []) Errors.WriteLine($"warning: {warning}");
        var printed = new HashSet<RolloutStep>();
        while (true)
        {
            foreach (var step in Wait && !Json ? rollout.Steps : [])
            {
                if (step.State is StepState.Succeeded or StepState.Failed && printed.Add(step))
                    Output.WriteLine($"  {ValueText.Of(step.Action)} on {step.Node}  {ValueText.Of(step.State)}");
            }

            if (rollout.State != RolloutState.Running || IsAccepted(rollout) || clock.Elapsed >= Timeout)
                return Conclude(rollout, sinceRequest.Elapsed);
            Thread.Sleep(PollInterval);
            rollout = Poll(rollout);
        }
    }

    private ControlReply Exchange(ControlRequest request)
    {
        if (request.Files?.Action != FileAction.Rollout) sinceRequest.Restart();
        using var agent = ControlClient.Connect(RuntimeDirectory);
        return agent.Request(Force ? request with { Force = true } : request);
    }

    public static ControlReply Accepted(ControlReply reply) =>
        reply.Rejection is not { } rejection ? reply
        : rejection.IsActive == true ? throw new CommandException(rejection.Detail, ExitCode.Failed)
        : throw new CommandException(RejectionText.Of(rejection, []),
            rejection.Kind == ChangeRejectionKind.Invalid ? ExitCode.Configuration : ExitCode.Refused)
        {
            Rejection = rejection,
        };

    private ControlReply Send(ControlRequest request) => Accepted(Exchange(request));

    private Rollout Poll(Rollout rollout)
    {
        try
        {
            var request = new FileRequest { Action = FileAction.Rollout, RolloutId = rollout.Id };
            var reply = Exchange(new ControlRequest(ControlMethod.Files) { Files = request });
            return reply.Rejection?.Kind == ChangeRejectionKind.Unavailable ? rollout : reply.Rollout
                ?? throw new RequestFailedException(reply.Rejection?.Detail ?? "the agent's response has no rollout");
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            throw new CommandException($"the outcome of rollout {rollout.Id} is unknown: {e.Message}\n"
                + $"'ha-agent files history --set {rollout.Set}' shows whether it was committed",
                e is NotRunningException ? ExitCode.NotRunning : ExitCode.Failed);
        }
    }

    // The first node applies a change when all have validated it, and rehearses it.
    private bool IsAccepted(Rollout rollout) => !Wait && rollout.Errors.IsEmpty
        && !rollout.Steps.Any(static step => step.State == StepState.Failed)
        && rollout.Steps.Any(static step => step is { Action: RolloutAction.Apply, State: StepState.Succeeded });

    private static bool IsRegression(IReadOnlyList<FileError> errors) =>
        errors.Count > 0 && errors.All(static error => error.IsRegression == true);

    private static bool FailedValidation(Rollout rollout) => rollout.Errors.Any(static error => error.Path is not null)
        || rollout.Steps.Any(static step => step is { Action: RolloutAction.Validate, State: StepState.Failed });

    private int Conclude(Rollout rollout, TimeSpan elapsed)
    {
        const string Progress = "'ha-agent files list' shows its progress";
        var (code, outcome) = rollout.State switch
        {
            RolloutState.Succeeded when rollout.Changed == false => (ExitCode.Done,
                $"version {rollout.Version} is live on all online nodes; its files needed no change"),
            RolloutState.Succeeded => (ExitCode.Done,
                $"version {rollout.Version} is live on all online nodes ({ValueText.Duration(elapsed)})"),
            RolloutState.Rejected when rollout.Changed == true => (ExitCode.Failed, "the change is live, but unsaved"),
            RolloutState.Rejected when IsRegression(rollout.Errors) => (ExitCode.Refused,
                "the change was rejected, and has reached no client"),
            RolloutState.RolledBack when IsRegression(rollout.Errors) => (ExitCode.Refused,
                "the change made a site worse, and was undone"),
            RolloutState.Rejected => (FailedValidation(rollout) ? ExitCode.Configuration : ExitCode.Failed,
                "the change was rejected, and no node was changed"),
            RolloutState.RolledBack => (ExitCode.Failed, "the change failed and was rolled back"),
            RolloutState.Running when IsAccepted(rollout) => (ExitCode.Done,
                $"the change is valid on all online nodes and is being applied; {Progress}"),
            RolloutState.Running => (ExitCode.Failed,
                $"rollout {rollout.Id} is still running after {ValueText.Duration(elapsed)}; {Progress}"),
        };
        Report(rollout.Errors);
        if (Json) Output.WriteLine(JsonSerializer.Serialize(rollout, HaJson.Default.Rollout));
        if (code != ExitCode.Done) Errors.WriteLine($"{rollout.Set}: {outcome}");
        else if (!Json) Output.WriteLine($"{rollout.Set}: {outcome}");
        return code;
    }
}
