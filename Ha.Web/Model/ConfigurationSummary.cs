using static Ha.Web.Model.ConfigurationTree;

namespace Ha.Web.Model;

/// <summary>The everyday parts of a configuration, as rows of text.</summary>
public sealed class ConfigurationSummary
{
    public ConfigurationSummary(ConfigurationTree tree)
    {
        var units = tree.Units();
        var byId = units.SelectMany(static unit => unit.Ids.Select(id => (id, unit)))
            .ToLookup(static entry => entry.id, static entry => entry.unit);
        // A negative score keeps resources apart.
        var leaders = tree.Items(Colocations)
            .Where(static colocation => colocation.TextAt("/score") is not (['-', ..] or "0"))
            .ToLookup(static item => item.TextAt("/resource"), static item => item.TextAt("/with"));
        var resources = units.SelectMany(unit => unit.Resources.Select(resource => (resource, place: Place(unit))))
            .ToLookup(static entry => IsVirtualIp(entry.resource));

        VirtualIps = [.. resources[true].Select(static entry => VirtualIp(entry.resource, entry.place))];
        OtherResources = [.. resources[false].Select(static entry => new ConfigurationRow(IdOf(entry.resource),
            IdOf(entry.resource), entry.resource.TextAt("/type") ?? "", Parameters(entry.resource), entry.place))];
        HealthChecks = [.. tree.Items(Checks).Select(check => new ConfigurationRow(
            IdOf(check), IdOf(check), check.TextAt("/type") ?? "", Parameters(check), Effect(check)))];
        FenceDevices = [.. tree.Items(Devices).Select(static device => new ConfigurationRow(IdOf(device), IdOf(device),
            device.TextAt("/agent") ?? "", Parameters(device), FormText.Join(device.NamesAt("/plugs"))))];
        Witnesses = tree.Witness?.TextAt("/address") is not { } address ? []
            : [new("witness", address, "", tree.Witness.TextAt("/lease") ?? "Default", "In a network partition")];
        Placements = [.. units.Where(static unit => !unit.IsClone).Select(unit => new ConfigurationRow(
            unit.Id, unit.Title, unit.Id == unit.Title ? "" : unit.Id, unit.PreferredNode ?? "", Place(unit)))];

        string TitleOf(string id) => byId[id].FirstOrDefault()?.Title ?? id;

        string Place(PlacementUnit unit) => unit.IsClone ? "On every node"
            : unit.Ids.SelectMany(id => leaders[id]).FirstOrDefault() is { } leader ? $"With {TitleOf(leader)}"
            : unit.IsGroup ? $"In a group of {unit.Resources.Count}" : "On one node";

        string Effect(JsonObject check) => check.TextAt("/effect/group") is { } group ? $"Moves {TitleOf(group)}"
            : check.TextAt("/effect/attribute") is { } attribute ? $"Sets the attribute {attribute}" : "Raises events";
    }

    public List<ConfigurationRow> VirtualIps { get; }

    public List<ConfigurationRow> OtherResources { get; }

    public List<ConfigurationRow> HealthChecks { get; }

    public List<ConfigurationRow> FenceDevices { get; }

    public List<ConfigurationRow> Witnesses { get; }

    public List<ConfigurationRow> Placements { get; }

    private static ConfigurationRow VirtualIp(JsonObject resource, string place) => new(IdOf(resource),
        resource.TextAt("/parameters/address") + (resource.TextAt("/parameters/prefix") is { } bits ? $"/{bits}" : ""),
        IdOf(resource), Parameters(resource, "address", "prefix"), place);

    private static string Parameters(JsonObject item, params string[] except)
    {
        const int MaxLength = 120;
        var text = string.Join(' ', item.NamesAt("/parameters").Except(except)
            .Select(name => $"{name}={item.TextAt($"/parameters/{name}")}").Concat(item.TextsAt("/arguments")));
        return text.Length > MaxLength ? $"{text[..MaxLength]}…" : text;
    }
}

/// <summary>One item in the summary of a configuration.</summary>
/// <param name="Subtitle">Its type or id.</param>
/// <param name="Relation">Where it runs, or what it acts on.</param>
public sealed record ConfigurationRow(string Id, string Title, string Subtitle, string Settings, string Relation);
