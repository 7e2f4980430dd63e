using System.Xml.Linq;
using Ha.Core.Primitives;

namespace Ha.Policy.Tests;

/// <summary>
/// Changes a random cluster at random: leaves out elements and attributes, and puts values where others of the same
/// name stood. So come clusters that no generator has thought of.
/// </summary>
internal static class CibMutation
{
    private const int MaxChanges = 4;

    private static readonly string[] Names = ["id", "uname", "name"];

    private static readonly string[] Values =
    [
        "true", "false", "0", "1", "2", "-1", "100", "INFINITY", "-INFINITY", "30s", "Started", "Stopped", "stop",
        "block", "ignore", "fence", "restart", "nothing", "quorum",
    ];

    /// <summary>The changed cluster; equal arguments give equal clusters.</summary>
    public static string Apply(string cib, ulong seed)
    {
        var random = new SplitMix64(seed);
        var document = XDocument.Parse(cib);
        for (var left = random.Next(1, MaxChanges + 1); left > 0; left--)
        {
            var elements = document.Root!.Elements().SelectMany(static part => part.Descendants()).ToList();
            Change(elements[random.Next(0, elements.Count)], elements, random);
        }

        return document.ToString();
    }

    private static void Change(XElement element, List<XElement> elements, SplitMix64 random)
    {
        // What was reported is reported in full; only how it ended may be another way.
        var reported = element.Name == "lrm_rsc_op";
        var attributes = element.Attributes().Where(one => reported ? one.Name == "rc-code" || one.Name == "op-status"
            : element.Name != "lrm_resource" && !Names.Contains(one.Name.LocalName)).ToList();
        if (attributes.Count == 0 || random.Chance(30, 100))
        {
            element.Remove();
            return;
        }

        var attribute = attributes[random.Next(0, attributes.Count)];
        if (!reported && random.Chance(20, 100))
        {
            attribute.Remove();
            return;
        }

        var others = elements.Attributes(attribute.Name).Select(static one => one.Value).Distinct().ToList();
        attribute.Value = element.Name == "nvpair" && attribute.Name == "value" && random.Chance(50, 100)
            ? Values[random.Next(0, Values.Length)] : others[random.Next(0, others.Count)];
    }
}
