namespace Ha.Web.Model;

/// <summary>The input of a form that edits a part of the cluster configuration.</summary>
public abstract class ConfigurationDraft
{
    /// <summary>A noun phrase, such as "the health check uplink".</summary>
    public abstract string Subject { get; }

    /// <summary>The part of the configuration that the form was filled from; null for a new item.</summary>
    public abstract object? Basis { get; }

    /// <summary>The page that the form returns to.</summary>
    public virtual string NextPage => "configuration";

    /// <summary>An error in input that is not a part of the configuration; null if there is none.</summary>
    public virtual ProblemError? InputError => null;

    /// <summary>Writes the input into a configuration, which may be newer than the one that the form shows.</summary>
    public abstract void ApplyTo(ConfigurationTree tree);

    /// <summary>Whether the part that this form edits differs between two configurations.</summary>
    public abstract bool DiffersBetween(ConfigurationTree earlier, ConfigurationTree later);

    /// <summary>Converts a pointer into the edited configuration to the pointer of a field, if there is one.</summary>
    public virtual string FieldOf(string pointer, ConfigurationTree edited) => pointer;
}

/// <summary>A copy of one item of a list. Members without a field in the form stay as they are.</summary>
/// <param name="list">The pointer of the list.</param>
/// <param name="original">The item; null adds one.</param>
public abstract class ItemDraft(string list, JsonObject? original) : ConfigurationDraft
{
    private readonly Dictionary<string, JsonNode?> parametersByType = [];

    public bool IsNew => original is null;

    public override object? Basis => original;

    public virtual string Id => Json.TextAt("/id") ?? "";

    public List<string> ParameterNames => Json.NamesAt("/parameters");

    /// <summary>The arguments, one per line.</summary>
    public string? Arguments
    {
        get => string.Join('\n', Json.TextsAt("/arguments"));
        set
        {
            if (value != Arguments) Json.SetTexts("/arguments", FormText.Lines(value));
        }
    }

    protected JsonObject Json { get; } = original?.DeepClone().AsObject() ?? [];

    /// <summary>The text of a field. An empty one removes the member, so that its default applies.</summary>
    public virtual string? this[string pointer]
    {
        get => Json.TextAt(pointer);
        set => Json.Set(pointer, string.IsNullOrEmpty(value) ? null : value);
    }

    /// <summary>Whether the stored item has a member.</summary>
    public bool Had(string pointer) => original.At(pointer) is not null;

    /// <summary>Removes the item, and the references to it.</summary>
    public abstract void RemoveFrom(ConfigurationTree tree);

    public override void ApplyTo(ConfigurationTree tree)
    {
        var item = Build();
        item["id"] = Id;
        // A new item with a taken id is added all the same, so that the validation reports the id.
        if (!IsNew && tree.Find(list, Id) is { } stored) stored.Parent!.AsArray()[stored.GetElementIndex()] = item;
        else tree.Root.AddItem(list, item);
    }

    public override bool DiffersBetween(ConfigurationTree earlier, ConfigurationTree later) =>
        !JsonNode.DeepEquals(earlier.Find(list, Id), later.Find(list, Id));

    public override string FieldOf(string pointer, ConfigurationTree edited)
    {
        var own = $"{list}/{edited.Items(list).FindLastIndex(item => ConfigurationTree.IdOf(item) == Id)}";
        return pointer.StartsWith($"{own}/", StringComparison.Ordinal) ? pointer[own.Length..] : pointer;
    }

    protected virtual JsonObject Build() => Json.DeepClone().AsObject();

    /// <summary>Sets the parameters of one type aside, and restores those that were entered for another.</summary>
    protected void SwitchParameters(string? from, string? to)
    {
        parametersByType[from ?? ""] = Json["parameters"]?.DeepClone();
        Json.Set("/parameters", parametersByType.GetValueOrDefault(to ?? "")?.DeepClone());
    }
}
