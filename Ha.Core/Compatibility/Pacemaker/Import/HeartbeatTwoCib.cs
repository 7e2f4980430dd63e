using System.Xml.Linq;

namespace Ha.Core.Compatibility.Pacemaker.Import;

/// <summary>Converts CIBs of Heartbeat 2 (before Pacemaker 1.0) to the current names and structure.</summary>
internal static class HeartbeatTwoCib
{
    private static readonly string[] Resources = ["primitive", "group", "clone", "master"];

    /// <summary>The attributes that identify a resource; all others become meta attributes.</summary>
    private static readonly string[] OfResources = ["id", "class", "provider", "type", "description", "template"];

    private static readonly string[] MetaAmongParameters =
    [
        "resource_stickiness", "allow_migrate", "globally_unique", "target_role", "clone_max", "clone_node_max",
        "master_max", "master_node_max",
    ];

    private static readonly string[] Renamed =
        ["boolean_op", "on_fail", "score_attribute", "start_delay", "node_attribute"];

    /// <summary>Rewrites a Heartbeat 2 CIB in place; returns false for any other CIB.</summary>
    public static bool Modernize(XElement root)
    {
        var configuration = CibDocument.Section(root, "configuration");
        if (root.Attribute("cib_feature_revision") is null && !configuration.Descendants("attributes").Any())
            return false;
        foreach (var wrapper in configuration.Descendants("attributes").ToList())
        {
            foreach (var pair in wrapper.Elements().ToList())
            {
                pair.Remove();
                wrapper.AddBeforeSelf(pair);
            }

            wrapper.Remove();
        }

        foreach (var element in configuration.Descendants().ToList())
        {
            if (element.Name.LocalName == "master_slave") element.Name = "master";
            foreach (var name in Renamed) Rename(element, name, name.Replace('_', '-'));
            if (element.Attribute("score") is { } score) score.Value = score.Value.Split('.')[0].ToUpperInvariant();
            if (Resources.Contains(element.Name.LocalName)) Resource(element);
            else if (element.Name.LocalName == "op") Operation(element);
            else if (element.Name.LocalName is "rsc_order" or "rsc_colocation") Constraint(element);
            else if (element.Name.LocalName == "nvpair" && element.Parent!.Name.LocalName
                is "meta_attributes" or "cluster_property_set") Hyphens(element);
        }

        return true;
    }

    private static void Resource(XElement element)
    {
        if ((string?)element.Attribute("class") is not "ocf") element.Attribute("provider")?.Remove();
        var meta = new XElement("meta_attributes");
        foreach (var attribute in element.Attributes().Where(other => !OfResources.Contains(other.Name.LocalName))
            .ToList())
        {
            meta.Add(new XElement("nvpair", new XAttribute("name", attribute.Name.LocalName.Replace('_', '-')),
                new XAttribute("value", attribute.Value)));
            attribute.Remove();
        }

        foreach (var pair in element.Elements("instance_attributes").Elements("nvpair")
            .Where(child => MetaAmongParameters.Contains((string?)child.Attribute("name"))).ToList())
        {
            pair.Remove();
            Hyphens(pair);
            meta.Add(pair);
        }

        if (meta.HasElements) element.Add(meta);
    }

    private static void Operation(XElement element)
    {
        Rename(element, "prereq", "requires");
        if (element.Attribute("disabled") is not { } disabled) return;
        element.SetAttributeValue("enabled", disabled.Value.Contains("true", StringComparison.OrdinalIgnoreCase)
            ? "false" : "true");
        disabled.Remove();
    }

    // By default, "from" comes after "to".
    private static void Constraint(XElement element)
    {
        if (element.Attribute("from") is null) return;
        if (element.Name.LocalName == "rsc_colocation")
        {
            Rename(element, "from", "rsc");
            Rename(element, "to", "with-rsc");
            Role(element, "from_role", "rsc-role");
            Role(element, "to_role", "with-rsc-role");
            element.Attribute("symmetrical")?.Remove();
            return;
        }

        var isBefore = (string?)element.Attribute("type") == "before";
        var action = (string?)element.Attribute("action");
        var other = (string?)element.Attribute("to_action") ?? action;
        element.SetAttributeValue("first-action", isBefore ? action : other);
        element.SetAttributeValue("then-action", isBefore ? (string?)element.Attribute("to_action") : action);
        Rename(element, "from", isBefore ? "first" : "then");
        Rename(element, "to", isBefore ? "then" : "first");
        foreach (var name in (string[])["type", "action", "to_action"]) element.Attribute(name)?.Remove();
    }

    private static void Role(XElement element, string old, string name)
    {
        if (element.Attribute(old) is not { Value.Length: > 0 } role) return;
        element.SetAttributeValue(name, char.ToUpperInvariant(role.Value[0]) + role.Value[1..].ToLowerInvariant());
        role.Remove();
    }

    private static void Hyphens(XElement pair)
    {
        if (pair.Attribute("name") is not { } name) return;
        name.Value = name.Value == "transition_idle_timeout" ? "cluster-delay" : name.Value.Replace('_', '-');
    }

    private static void Rename(XElement element, string old, string name)
    {
        if (element.Attribute(old) is not { } attribute) return;
        element.SetAttributeValue(name, attribute.Value);
        attribute.Remove();
    }
}
