using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Ha.Core.Policy.History;
using Ha.Core.Policy.Rules;
using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>Computes the digests by which nodes record the parameters of an operation.</summary>
internal static class ParameterDigests
{
    private const string DefaultTimeout = "20s";

    /// <summary>The effective parameters of a start or monitor on a node.</summary>
    public static SortedDictionary<string, string> Parameters(
        WorkingCluster cluster, Instance resource, NodeView node, string operation, long intervalMs)
    {
        var settings = new OperationSettings(cluster, resource, operation, intervalMs);
        var context = cluster.Context(node);
        var values = AttributeSets.Resolve(resource.Model.Parameters, context);
        for (var level = resource.Parent; level is not null; level = level.Parent)
        {
            foreach (var (name, value) in AttributeSets.Resolve(level.Model.Parameters, context))
                values.TryAdd(name, value);
        }

        foreach (var (name, value) in Own(settings, context)) values.TryAdd(name, value);

        foreach (var name in values.Keys.Where(name => name.StartsWith("CRM_meta_", StringComparison.Ordinal)
            || name == "crm_feature_set").ToList()) values.Remove(name);
        // A monitor's timeout is part of its digest.
        if (intervalMs > 0)
            values["CRM_meta_timeout"] = $"{Values.Duration(settings.Timeout ?? DefaultTimeout) ?? 20_000}";
        return values;
    }

    public static bool HasOwn(WorkingCluster cluster, Instance resource, NodeView node, string operation) =>
        Own(new OperationSettings(cluster, resource, operation, intervalMs: 0), cluster.Context(node)).Count > 0;

    /// <summary>Whether the parameters have changed since the last failure, which clears the failures.</summary>
    public static bool HaveFailuresEnded(WorkingCluster cluster, Instance resource, NodeView node) =>
        resource.Model.Digest is null && cluster.Model.History.Any(history => history.NodeId == node.Model.Id
            && history.Resource == resource.ReportedName && history.Operations.Any(record =>
                record is { IsLastFailure: true, Name: "start" or "monitor", Digest: { } digest }
                && digest != Of(Parameters(cluster, resource, node, record.Name, record.IntervalMs))));

    /// <summary>Hashes the parameters as a line of XML, as nodes do.</summary>
    [SuppressMessage("Security", "CA5351", Justification = "Compared with what nodes recorded; protects nothing.")]
    public static string Of(SortedDictionary<string, string> parameters)
    {
        var text = new StringBuilder(" <parameters");
        foreach (var (name, value) in parameters)
            text.Append(' ').Append(name).Append("=\"").Append(Escape(value)).Append('"');
        text.Append("/>\n");
        return Convert.ToHexStringLower(MD5.HashData(Encoding.UTF8.GetBytes(text.ToString())));
    }

    private static SortedDictionary<string, string> Own(OperationSettings settings, RuleContext context) =>
        AttributeSets.Resolve(settings.Configured?.Parameters ?? [], context);

    private static string Escape(string value) => value.Replace("&", "&amp;").Replace("<", "&lt;").Replace(">", "&gt;")
        .Replace("\"", "&quot;").Replace("\t", "&#9;").Replace("\n", "&#10;").Replace("\r", "&#13;");
}
