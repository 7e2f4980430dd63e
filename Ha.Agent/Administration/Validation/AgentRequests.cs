using Ha.Agent.Resources.Agents;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Administration.Validation;

/// <summary>
/// Responds to requests that run resource agents and fence agents. Each gets a thread of its own, because a device can
/// block for a long time and the thread pool is small.
/// </summary>
internal sealed class AgentRequests(
    AgentInventory resourceAgents, FenceAgents fenceAgents, DeviceTester tester, Func<ConfigurationDocument?> active)
{
    public const int MaxConcurrent = 4;

    private static readonly ImmutableArray<string> Operations = ["start", "stop", "monitor"];

    private int running;

    public async Task<ControlReply> RespondAsync(ControlRequest request)
    {
        try
        {
            return Interlocked.Increment(ref running) > MaxConcurrent
                ? Reject(ChangeRejectionKind.Unavailable, $"{MaxConcurrent} agents are already running. Retry shortly.")
                : await Task.Factory.StartNew(() => Respond(request), CancellationToken.None,
                    TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        catch (Exception error) when (error is TaskSchedulerException || DevicePrograms.IsLocalFailure(error))
        {
            return Reject(ChangeRejectionKind.Unavailable, $"The agent could not be run: {error.Message}");
        }
        finally
        {
            Interlocked.Decrement(ref running);
        }
    }

    private static ControlReply Reject(
        ChangeRejectionKind kind, string detail, ImmutableArray<ProblemError> errors = default) =>
        new() { Id = 0, Rejection = new() { Kind = kind, Detail = detail, Errors = errors } };

    private static ControlReply ListOrDescribe(string? id, ImmutableArray<string> installed,
        Func<string, AgentMetaDataReading> read, ImmutableArray<string> hiddenParameters)
    {
        if (id is null) return new() { Id = 0, Agents = [.. installed.Select(static id => new InstalledAgent(id))] };
        if (!installed.Contains(id))
            return Reject(ChangeRejectionKind.NotFound, "The agent is not installed on this node.");
        var (metaData, problem) = read(id);
        if (metaData is null) return Reject(ChangeRejectionKind.Conflict, $"The metadata cannot be read: {problem}");
        var parameters = metaData.Parameters.Where(parameter => !hiddenParameters.Contains(parameter.Name));
        return new()
        {
            Id = 0,
            Agent = new(id, metaData.ShortDescription, metaData.LongDescription, [.. parameters.Select(Describe)],
                [.. Operations.Select(name => TimesOf(metaData, name)).OfType<RecommendedTimes>()]),
        };
    }

    private static ParameterDescription Describe(AgentParameter parameter) =>
        new(parameter.Name, parameter.ShortDescription)
        {
            Description = parameter.LongDescription is "" ? null : parameter.LongDescription,
            IsRequired = parameter.IsRequired && string.IsNullOrEmpty(parameter.Default),
            IsDeprecated = parameter.IsDeprecated,
            Default = parameter.Default is "" ? null : parameter.Default,
            Choices = parameter.Kind == AgentParameterKind.Boolean ? ["true", "false"] : parameter.Choices,
        };

    private static RecommendedTimes? TimesOf(AgentMetaData metaData, string name) =>
        metaData.Actions.FirstOrDefault(action => action.Name == name && action.Depth == 0) is { } found
            ? new(name, (long?)metaData.AdvisedTimeout(name)?.TotalMilliseconds,
                name == "monitor" ? (long?)found.Interval?.TotalMilliseconds : null)
            : null;

    private ControlReply Respond(ControlRequest request) => request.Method switch
    {
        ControlMethod.ResourceAgents => ListOrDescribe(request.Agent, resourceAgents.Types, ReadResourceAgent, []),
        ControlMethod.FenceAgents =>
            ListOrDescribe(request.Agent, fenceAgents.List(), fenceAgents.Read, FenceDeviceCheck.OwnParameters),
        _ => request.Device is { } device ? Test(device)
            : new() { Id = 0, Error = "method 'testFenceDevice' requires the field 'device'" },
    };

    private AgentMetaDataReading ReadResourceAgent(string type)
    {
        var parts = type.Split(':', 3);
        return resourceAgents.Read(parts[1], parts[2]);
    }

    private ControlReply Test(FenceDeviceTest device)
    {
        var (results, errors) = tester.Run(device, active()?.Fencing?.Devices ?? []);
        return errors.IsEmpty ? new() { Id = 0, Power = results }
            : Reject(ChangeRejectionKind.Invalid, "The device was not tested, because it has errors.", errors);
    }
}
