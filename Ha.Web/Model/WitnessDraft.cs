using System.Security.Cryptography;
using Ha.Core.Configuration;

namespace Ha.Web.Model;

/// <summary>The input for the witness. A new witness gets a new key, from which its join command is derived.</summary>
/// <param name="original">The configured witness; null adds one.</param>
public sealed class WitnessDraft(JsonObject? original) : ItemDraft(WitnessSetup.Field, original)
{
    private readonly byte[] key = RandomNumberGenerator.GetBytes(WitnessSetup.KeyLength);

    public override string Subject => "the witness";

    public string JoinCommand(IEnumerable<string> nodes) => WitnessSetup.JoinCommand(nodes, key);

    public override void ApplyTo(ConfigurationTree tree)
    {
        var witness = Build();
        if (IsNew) witness["sharedKey"] = Convert.ToHexStringLower(key);
        tree.Root.Set(WitnessSetup.Field, witness);
    }

    public override void RemoveFrom(ConfigurationTree tree) => tree.Root.Set(WitnessSetup.Field, null);

    public override bool DiffersBetween(ConfigurationTree earlier, ConfigurationTree later) =>
        !JsonNode.DeepEquals(earlier.Witness, later.Witness);

    // An error of the whole witness, such as a missing response, belongs to its address.
    public override string FieldOf(string pointer, ConfigurationTree edited) =>
        pointer == WitnessSetup.Field ? "/address"
        : pointer.StartsWith($"{WitnessSetup.Field}/", StringComparison.Ordinal) ? pointer[WitnessSetup.Field.Length..]
        : pointer;
}
