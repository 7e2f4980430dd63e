using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;
using static Ha.Web.Model.ConfigurationTree;

namespace Ha.Web.Model;

/// <summary>The input for a resource or virtual IP. Operations are addressed by name: /operations/stop/timeout.
/// </summary>
public sealed class ResourceDraft(JsonObject? original) : ItemDraft(Resources, original)
{
    private const string Operations = "/operations";

    private readonly Dictionary<string, string> recommended = [];

    public override string Id => base.Id is "" && IsAddress && this["/parameters/address"] is { } address
        ? $"vip-{address.Replace(':', '-')}" : base.Id;

    public override string Subject =>
        IsAddress ? $"the virtual IP {this["/parameters/address"]}" : $"the resource {Id}";

    /// <summary>Where a new resource runs.</summary>
    public Attachment Attachment { get; set; } = Attachment.Alone;

    public string Type => Json.TextAt("/type") ?? "ocf:";

    /// <summary>The part of the type before the first colon.</summary>
    public string Class
    {
        get => Type.Split(':')[0];
        set => SetType($"{value}:{(value == "builtin" ? "haproxy" : "")}");
    }

    /// <summary>The part of the type after the class.</summary>
    public string? Agent
    {
        get => Type.Split(':', 2)[^1];
        set => SetType($"{Class}:{value?.Trim()}");
    }

    public bool TakesArguments => Class is "heartbeat" or "exec";

    public bool IsSafeWithoutFencing
    {
        get => (bool?)Json["safeWithoutFencing"] == true;
        set
        {
            if (value) Json["safeWithoutFencing"] = true;
            else Json.Remove("safeWithoutFencing");
        }
    }

    public bool UsesStorage => SharedStorage.IsAgent(Type);

    private bool IsAddress => IsVirtualIp(Json);

    public override string? this[string pointer]
    {
        get => pointer.Split('/') is ["", "operations", var name, var member]
            ? Operation(name).TextAt($"/{member}") : base[pointer];
        set
        {
            if (pointer.Split('/') is ["", "operations", var name, var member]) SetOperation(name, member, value);
            else base[pointer] = value;
        }
    }

    /// <summary>A virtual IP with the settings of <c>ha-agent setup</c>, which follows HAProxy.</summary>
    public static ResourceDraft NewVirtualIp(ConfigurationTree tree) => new(null)
    {
        ["/type"] = VirtualIpType,
        // The lease must fit the cluster's deadtime.
        ["/parameters/lease"] = tree.Items(Resources).Find(IsVirtualIp).TextAt("/parameters/lease"),
        ["/meta/multipleActive"] = "stopUnexpected",
        ["/operations/monitor/interval"] = "1s",
        ["/operations/monitor/timeout"] = "5s",
        Attachment = tree.Units().Find(static unit => unit.Resources.Exists(IsHaproxy)) is { } haproxy
            ? new(AttachmentKind.Follow, haproxy.Id) : Attachment.Alone,
    };

    /// <summary>Fills the empty times of a new resource with those that its agent recommends.</summary>
    public void Recommend(AgentDescription agent)
    {
        if (!IsNew || agent.Id != Type) return;
        foreach (var times in agent.Operations)
        {
            Suggest($"{Operations}/{times.Name}/timeout", times.TimeoutMs);
            Suggest($"{Operations}/{times.Name}/interval", times.IntervalMs);
        }
    }

    public override void ApplyTo(ConfigurationTree tree)
    {
        if (IsNew) Attachment.Apply(tree, Id, IsAddress);
        base.ApplyTo(tree);
    }

    public override void RemoveFrom(ConfigurationTree tree) => ConfigurationRemoval.RemoveResource(tree, Id);

    public override string FieldOf(string pointer, ConfigurationTree edited)
    {
        var local = base.FieldOf(pointer, edited);
        return local.Split('/') is ["", "operations", var number, var member] && int.TryParse(number, out var index)
            && Json.ItemsAt(Operations).ElementAtOrDefault(index) is { } operation
            && Operation(operation.TextAt("/name")) == operation
                ? $"{Operations}/{operation["name"]}/{member}" : local;
    }

    protected override JsonObject Build()
    {
        var item = base.Build();
        if (IsNew && !TakesArguments) item.Remove("arguments");
        return item;
    }

    private JsonObject? Operation(string? name) =>
        Json.ItemsAt(Operations).Find(operation => operation.TextAt("/name") == name);

    private void SetOperation(string name, string member, string? value)
    {
        if (Operation(name) is not { } operation) Json.AddItem(Operations, operation = new() { ["name"] = name });
        operation.Set($"/{member}", FormText.Optional(value));
        if (operation.Count == 1) Json.RemoveItems(Operations, candidate => candidate == operation);
    }

    private void SetType(string type)
    {
        var before = Class == "ocf" ? Type : Class;
        Json["type"] = type;
        SwitchParameters(before, Class == "ocf" ? Type : Class);
        foreach (var (pointer, value) in recommended)
        {
            if (this[pointer] == value) this[pointer] = null;
        }

        recommended.Clear();
    }

    private void Suggest(string pointer, long? milliseconds)
    {
        if (milliseconds is > 0 && this[pointer] is null)
            this[pointer] = recommended[pointer] = DurationText.Show(TimeSpan.FromMilliseconds(milliseconds.Value));
    }
}
