using System.Xml;
using System.Xml.Linq;

namespace Ha.Core.Compatibility.Pacemaker.Import;

public enum CibImportOutcome
{
    /// <summary>It is part of the imported configuration.</summary>
    Translated,

    /// <summary>It matches the default, so the imported configuration omits it.</summary>
    EqualByDefault,

    /// <summary>It has no equivalent and was skipped.</summary>
    NotSupported,
}

/// <param name="Line">Line of the file, from 1; 0 when it concerns the file as a whole.</param>
/// <param name="Element">The element, for example <c>nvpair 'priority'</c>.</param>
/// <param name="Message">Where the element was imported to, or why it was skipped.</param>
public sealed record CibImportLine(int Line, CibImportOutcome Outcome, string Element, string Message);

/// <summary>Collects the outcome of each element. The first outcome reported for an element wins.</summary>
internal sealed class CibImportReport
{
    /// <summary>Elements that have no settings of their own.</summary>
    private static readonly string[] Containers =
    [
        "cib", "configuration", "crm_config", "cluster_property_set", "nodes", "resources", "constraints",
        "rsc_defaults", "op_defaults", "operations", "meta_attributes", "instance_attributes", "fencing-topology",
        "tags", "resource_set", "alerts", "acls",
    ];

    private readonly Dictionary<XElement, CibImportLine> lines = [];

    public void Translated(XElement element, string message) => Add(element, CibImportOutcome.Translated, message);

    public void EqualByDefault(XElement element, string message) =>
        Add(element, CibImportOutcome.EqualByDefault, message);

    public void NotSupported(XElement element, string message) => Add(element, CibImportOutcome.NotSupported, message);

    /// <summary>Skips an element and its descendants.</summary>
    public void NotSupportedAll(XElement element, string message)
    {
        foreach (var inner in element.DescendantsAndSelf()) NotSupported(inner, message);
    }

    /// <summary>The lines in file order. An element without a reported outcome is unknown.</summary>
    public ImmutableArray<CibImportLine> Finish(XElement configuration)
    {
        foreach (var element in configuration.Descendants())
        {
            if (!Containers.Contains(element.Name.LocalName)) NotSupported(element, "unknown element");
        }

        return [.. lines.Values.OrderBy(line => line.Line)];
    }

    private void Add(XElement element, CibImportOutcome outcome, string message) =>
        lines.TryAdd(element, new CibImportLine(
            ((IXmlLineInfo)element).HasLineInfo() ? ((IXmlLineInfo)element).LineNumber : 0, outcome,
            Describe(element), message));

    private static string Describe(XElement element)
    {
        var name = (string?)element.Attribute("name") ?? (string?)element.Attribute("id")
            ?? (string?)element.Attribute("id-ref");
        return name is null ? element.Name.LocalName
            : $"{element.Name.LocalName} '{FileFindings.Printable(name)}'";
    }
}
