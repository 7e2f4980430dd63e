using System.Security.Cryptography;

namespace Ha.Core.Configuration;

/// <summary>Resolves meta attributes in order of precedence: resource, group, clone, defaults.</summary>
internal sealed class EffectiveMeta
{
    private readonly List<ResourceMeta> chain = [];
    private readonly ConfiguredOptions options;
    private readonly bool restarts;

    public EffectiveMeta(DocumentIndex index, string resource)
    {
        var document = index.Document;
        options = document.Options ?? new ConfiguredOptions();
        var configured = index.Resource(resource);
        Add(configured?.Meta);
        var group = index.GroupOf(resource);
        Add(group?.Meta);
        Add((index.CloneOf(resource) ?? (group is null ? null : index.CloneOf(group.Id)))?.Meta);
        Add(document.ResourceDefaults);
        restarts = IsRestart(document.OperationDefaults?.OnFail) && (configured?.Operations ?? [])
            .All(operation => operation.Name == OperationName.Stop || IsRestart(operation.OnFail));
    }

    public int Stickiness => chain.Find(meta => meta.Stickiness is not null)?.Stickiness
        ?? options.Failback switch { true => Score.Stay, false => Score.Infinity, null => 0 };

    /// <summary>Whether a resource active on several nodes keeps running on its assigned one.</summary>
    public bool KeepsOne => chain.Find(meta => meta.MultipleActive is not null)?.MultipleActive
        == MultipleActivePolicy.StopUnexpected;

    public TimeSpan? FailbackDelay => chain.Find(meta => meta.FailbackDelay is not null)?.FailbackDelay;

    public bool IsDisabled => chain.Find(meta => meta.TargetRole is not null)?.TargetRole == ResourceTarget.Stopped;

    /// <summary>Adds the meta attributes that the resource's node needs.</summary>
    public ResourceDefinition Complete(ResourceDefinition definition) => definition with
    {
        FailureTimeout = chain.Find(meta => meta.FailureTimeout is not null)?.FailureTimeout ?? TimeSpan.Zero,
        StartFailureIsFatal = options.StartFailureIsFatal ?? true,
        MigrationThreshold = chain.Find(meta => meta.MigrationThreshold is not null)?.MigrationThreshold
            ?? Score.Infinity,
        Restarts = restarts,
        TriesAgain = restarts
            && chain.Find(meta => meta.WhenNoNodeIsLeft is not null)?.WhenNoNodeIsLeft != LastResort.Wait,
        IsManaged = (chain.Find(meta => meta.IsManaged is not null)?.IsManaged ?? true) && !InMaintenance,
        InMaintenance = InMaintenance,
    };

    private bool InMaintenance =>
        chain.Find(meta => meta.Maintenance is not null)?.Maintenance == true || options.MaintenanceMode == true;

    /// <summary>Covers the settings whose change needs a restart: agent, parameters and arguments.</summary>
    public static string Digest(ConfiguredResource resource)
    {
        var text = new StringBuilder(resource.Type).Append('\n');
        foreach (var (name, value) in resource.Parameters)
            text.Append(name).Append('=').Append(value.Length).Append(':').Append(value).Append('\n');
        foreach (var argument in resource.Arguments) text.Append(argument.Length).Append(':').Append(argument);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ToString())).AsSpan(0, 8));
    }

    private static bool IsRestart(FailurePolicy? policy) => policy is null or FailurePolicy.Restart;

    private void Add(ResourceMeta? meta)
    {
        if (meta is not null) chain.Add(meta);
    }
}
