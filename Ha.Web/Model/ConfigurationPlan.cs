using System.Text;
using Ha.Core.Configuration.Documents;
using Ha.Core.Masking;

namespace Ha.Web.Model;

/// <summary>The actions on cluster configurations, with their effects on services.</summary>
public static class ConfigurationPlan
{
    public const string Path = "api/v1/configuration";

    private const string Restarts = "Services whose parameters change are restarted.";

    /// <summary>Validates and simulates a configuration.</summary>
    public static ChangeRequest Check(ConfigurationTree edited, bool force) =>
        new(HttpMethod.Post, force ? Url.Of($"{Path}/check", ("force", "true")) : $"{Path}/check", edited.Root);

    /// <param name="verb">"Add", "Change" or "Apply".</param>
    /// <param name="subject">The item that the user edited.</param>
    /// <param name="effects">The edited configuration and its simulation.</param>
    /// <param name="tag">The ETag of the configuration that it is based on.</param>
    public static ChangePlan Apply(string verb, string subject, ConfigurationEffects effects, string tag) => new(
        $"{verb} {subject}?", "Apply", "Configuration applied",
        new(HttpMethod.Put, Path, effects.After.Root) { IfMatch = tag })
    {
        Effects = [.. effects.Describe()],
        Warnings = [.. effects.Warn()],
        Review = effects.Check.BaseVersion is { } version ? new(version, effects.Check.Risks) : null,
        Settings = effects.Check.Differences,
        IsDestructive = effects.IsDisruptive,
        HasForm = true,
        Evidence = EvidenceOf(effects),
    };

    /// <summary>Applies a removal. Without force, the cluster refuses to stop a group that is omitted.</summary>
    public static ChangePlan Remove(string subject, ConfigurationEffects effects, string tag, bool force)
    {
        var plan = Apply("Remove", subject, effects, tag);
        return plan with
        {
            Confirm = "Remove", IsDestructive = true,
            Request = plan.Request with { Path = force ? Url.Of(Path, ("force", "true")) : Path },
        };
    }

    public static CommandPlan RollBack(ConfigurationView version, ImmutableArray<ConfigurationDifference> differences,
        ResourceChanges changes, RiskReview? review = null)
    {
        var plan = new CommandPlan(
            $"Roll back to version {version.Version}?",
            $"Roll back to {version.Version}",
            [$"The configuration by {version.Actor} is restored as a new version.", .. changes.Describe(), Restarts],
            $"Rolled back to version {version.Version}.",
            (reason, _) => ClusterCommand.RollBack(version.Version, reason))
        {
            Settings = differences, Review = review,
        };
        return plan with
        {
            Forced = plan with
            {
                Confirm = "Force rollback", IsDisruptive = true,
                Request = (reason, _) => ClusterCommand.RollBack(version.Version, reason, force: true),
            },
        };
    }

    /// <summary>Ends the conflict of one object.</summary>
    public static CommandPlan Resolve(ObjectConflict conflict, string node) => new(
        $"Keep {conflict.Name} as {node} has it?",
        "Keep this version",
        [
            node == conflict.InUse ? "No service is interrupted, because the cluster already uses this version."
                : $"It replaces the version of {conflict.InUse} on all nodes. {Restarts}",
            $"The other versions of {conflict.Name} are discarded. Nothing else changes.",
        ],
        $"Kept {conflict.Name} of {node}.",
        (reason, _) => ClusterCommand.Resolve(conflict.Name, node, reason));

    /// <summary>Ends a divergence that cannot be merged, by submitting one node's configuration through that node.
    /// </summary>
    public static CommandPlan Keep(NodeConfiguration kept, ClusterSnapshot cluster)
    {
        var document = new DocumentText(Encoding.UTF8.GetBytes(kept.Document.GetRawText()), kept.Tag);
        ImmutableArray<string> impact = cluster.OverriddenNodes.Contains(kept.Node)
            ? [.. ResourceChanges.Of(cluster, kept.Document).Describe(), Restarts]
            : ["No service is interrupted, because the cluster already uses this version."];
        return new CommandPlan(
            $"Keep version {kept.Origin.Version} of {kept.Node}?",
            "Keep this version",
            [
                "The configuration is applied to all nodes as a new version.",
                .. impact,
                "Changes that exist only in another node's version are discarded.",
            ],
            $"Conflict resolved with the configuration of {kept.Node}.",
            (reason, _) => ClusterCommand.Configure(document, reason) with { Api = kept.Api });
    }

    // The configuration as the API will return it, whatever its version.
    private static Evidence? EvidenceOf(ConfigurationEffects effects)
    {
        JsonObject document;
        try
        {
            var edited = ConfigurationText.Read(Encoding.UTF8.GetBytes(effects.After.Root.ToJsonString()));
            document = JsonNode.Parse(ConfigurationText.Write(edited))!.AsObject();
        }
        catch (JsonException)
        {
            return null; // it has settings of a newer release
        }

        foreach (var (section, _) in effects.Before.Root) document.TryAdd(section, null);
        document.Remove("version");
        foreach (var value in ConfiguredValue.In(document).Where(static value => value.IsSecret))
            value.Set(SafeValues.Mask);
        return new(Path, "", document);
    }
}
