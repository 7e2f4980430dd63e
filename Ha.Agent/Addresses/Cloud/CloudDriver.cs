using Ha.Agent.Addresses.Providers;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Cloud;

/// <param name="Holder">After a read, the instance that has the address; empty if none has.</param>
/// <param name="Error">Why the call has failed, without secrets; null if it has not.</param>
internal readonly record struct CloudResult(string Holder, string? Error = null);

/// <summary>Runs one call of a cloud address's driver, which is a script or this executable.</summary>
/// <param name="agent">The path of this executable.</param>
internal sealed class CloudDriver(ProgramRun programs, string node, string agent)
{
    private const int MaxErrorLength = 400;

    /// <param name="started">Receives the process, so that another thread can kill it.</param>
    public CloudResult Run(ResourceDefinition resource, CloudCall call, Action<ChildProcess> started)
    {
        var parameters = resource.Parameters;
        if (CloudParameters.InstanceOf(parameters, node) is not { } instance)
            return new("", CloudMessages.CloudInstanceMissing(node).Text);
        try
        {
            var script = parameters.GetValueOrDefault(CloudParameters.Path);
            var end = Execute(resource, call, instance, script, started);
            if (end is { Failure: not null } or { Code: not 0 })
                return Failure(end.Failure?.Output ?? (script is null ? end.Output : end.Description), resource);
            var holder = call == CloudCall.Assign ? "" : end.Response.Trim();
            return holder.Any(char.IsWhiteSpace) ? new("", CloudMessages.CloudHolderInvalid(script ?? agent).Text)
                : new(SecretParameters.Hide(holder, parameters));
        }
        catch (IOException lack)
        {
            return Failure(lack.Message, resource);
        }
    }

    private static CloudResult Failure(string error, ResourceDefinition resource)
    {
        var line = OutputText.OneLine(SecretParameters.Hide(error, resource.Parameters)).TrimEnd('.');
        return new("", line.Length > MaxErrorLength ? line[..MaxErrorLength] + "…" : line);
    }

    private ProgramEnd Execute(
        ResourceDefinition resource, CloudCall call, string instance, string? script, Action<ChildProcess> started)
    {
        var settings = resource.Parameters.Add(CloudParameters.Instance, instance);
        if (call == CloudCall.Verify) settings = settings.Add(ProviderProgram.Verify, "true");
        using var input = ProgramInput.Of(string.Concat(settings.Select(static pair => $"{pair.Key}={pair.Value}\n")));
        var (action, limit) = call == CloudCall.Assign
            ? (ProviderProgram.Assign, resource.StartTimeout) : (ProviderProgram.Read, resource.ProbeTimeout);
        string[] environment =
        [
            $"PATH={ScriptEnvironment.SearchPath}", "LANG=C", "HOME=/root",
            $"HA_ADDRESS={settings[CloudParameters.Address]}", $"HA_INSTANCE={instance}",
        ];
        return programs.Run(new(OperationKind.Probe, limit, started), script ?? agent,
            script is null ? [ProviderProgram.Verb, action] : [action], environment, action, apart: true, input: input);
    }
}
