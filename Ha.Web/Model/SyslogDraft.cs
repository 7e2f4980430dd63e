using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Web.Model;

/// <summary>The input for the option that forwards the request log.</summary>
public sealed class SyslogDraft(ConfigurationTree original) : ConfigurationDraft
{
    public const string Field = $"/options/{SyslogTarget.Option}";

    /// <summary>Empty if nothing is forwarded.</summary>
    public string? Server { get; set; } = original.Root.TextAt(Field);

    public override string Subject => "the forwarding of the request log";

    public override object? Basis { get; } = original.Root.TextAt(Field) ?? "";

    public override string NextPage => "services/log";

    public override void ApplyTo(ConfigurationTree tree) => tree.Root.Set(Field, FormText.Optional(Server));

    public override bool DiffersBetween(ConfigurationTree earlier, ConfigurationTree later) =>
        earlier.Root.TextAt(Field) != later.Root.TextAt(Field);
}
