using Ha.Core.Model;

namespace Ha.Web.Model;

public sealed class HealthCheckDraft(JsonObject? original) : ItemDraft(ConfigurationTree.Checks, original)
{
    public override string Subject => $"the health check {Id}";

    public string Type
    {
        get => Json.TextAt("/type") ?? "http";
        set
        {
            SwitchParameters(Type, value);
            Json["type"] = value;
        }
    }

    /// <summary>The parameters of the type; empty for a type of a newer version.</summary>
    public ImmutableArray<CheckParameter> Parameters =>
        Enum.TryParse<CheckKind>(Type, ignoreCase: true, out var kind) ? CheckParameters.Of(kind) : [];

    public override string? this[string pointer]
    {
        get => pointer == "/nodes" ? FormText.Join(Json.TextsAt(pointer)) : base[pointer];
        set
        {
            if (pointer == "/nodes") Json.SetTexts(pointer, FormText.Items(value));
            else if (pointer is "/rise" or "/fall" && int.TryParse(value, out var number)) Json.Set(pointer, number);
            else base[pointer] = value;
        }
    }

    public override void RemoveFrom(ConfigurationTree tree) => ConfigurationRemoval.RemoveCheck(tree, Id);

    protected override JsonObject Build()
    {
        var item = base.Build();
        item["type"] = Type;
        if (Type != "exec") item.Remove("arguments");
        return item;
    }
}
