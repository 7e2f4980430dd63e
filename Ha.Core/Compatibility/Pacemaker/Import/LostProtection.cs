using System.Xml;
using System.Xml.Linq;

namespace Ha.Core.Compatibility.Pacemaker.Import;

/// <summary>
/// Data safeguards of the CIB that cannot be imported, such as a file system that may run only where its DRBD is
/// primary. The resource would still run, so these are reported first.
/// </summary>
internal sealed class LostProtection
{
    private readonly List<string> all = [];

    /// <param name="kept">The imported resources that the skipped constraint refers to.</param>
    public void ConstraintSkipped(XElement constraint, IEnumerable<string> kept)
    {
        var name = constraint.Name.LocalName;
        if (name is not ("rsc_colocation" or "rsc_order" or "rsc_ticket") || !IsMandatory(constraint)) return;
        var dependent = (string?)constraint.Attribute("then") ?? (string?)constraint.Attribute("rsc");
        var bound = string.Join(", ", kept.Distinct().Where(one => dependent is null || one == dependent));
        if (bound.Length == 0) return;
        var line = ((IXmlLineInfo)constraint).HasLineInfo() ? $", line {((IXmlLineInfo)constraint).LineNumber}" : "";
        all.Add($"{bound} would run without a mandatory constraint "
            + $"({name} '{(string?)constraint.Attribute("id")}'{line}) that allows it {Condition(constraint)}");
    }

    public void NoFencing() => all.Add("fencing would be disabled because none of the CIB's fence devices could be "
        + "imported, so both nodes could write to shared data at the same time");

    /// <summary>A fence device cannot protect the data as it did in the CIB.</summary>
    public void UnusableDevice(string problem) => all.Add($"fence device {problem}");

    public ImmutableArray<string> ToImmutable() => [.. all];

    private static string Condition(XElement constraint) => constraint.Name.LocalName switch
    {
        "rsc_ticket" => "only while this site holds the ticket",
        "rsc_colocation" => $"only where {Other(constraint, "with-rsc")} is{Role(constraint)}",
        _ => $"only after {Other(constraint, "first")} is {(string?)constraint.Attribute("first-action") switch
        {
            "promote" => "promoted",
            "demote" => "demoted",
            "stop" => "stopped",
            _ => "started",
        }}",
    };

    private static string Other(XElement constraint, string attribute) =>
        (string?)constraint.Attribute(attribute) is { } id ? $"'{id}'" : "another resource in the constraint";

    private static string Role(XElement constraint) => constraint.DescendantsAndSelf().Attributes()
        .Any(attribute => attribute.Name.LocalName is "with-rsc-role" or "role"
            && attribute.Value is "Master" or "Promoted")
        ? " promoted (primary)" : " running";

    private static bool IsMandatory(XElement constraint)
    {
        if ((string?)constraint.Attribute("kind") is { } kind) return kind == "Mandatory";
        var score = (string?)constraint.Attribute("score")
            ?? constraint.Elements().Attributes("score").FirstOrDefault()?.Value;
        return score is null ? constraint.Name.LocalName != "rsc_colocation" : Score.TryParse(score) >= Score.Infinity;
    }
}
