namespace Ha.Web.Model;

/// <summary>The input for the options that schedule backups.</summary>
public sealed class BackupScheduleDraft(ConfigurationTree original) : ConfigurationDraft
{
    public const string IntervalField = "/options/backupInterval", RetentionField = "/options/backupRetention";
    public const string PassphraseField = "/options/backupCopy/passphrase", RepeatedField = $"{PassphraseField}/again";
    public const string CommandField = "/options/backupCopy/command";

    /// <summary>Empty if no backups are written.</summary>
    public string Interval { get; set; } = original.Root.TextAt(IntervalField) ?? "";

    public string? Retention { get; set; } = original.Root.TextAt(RetentionField);

    /// <summary>A stored one is a mask, which keeps it.</summary>
    public string? Passphrase { get; set; } = original.Root.TextAt(PassphraseField);

    public string? Repeated { get; set; }

    public string? Command { get; set; } = original.Root.TextAt(CommandField);

    public override ProblemError? InputError =>
        Passphrase is null or "" or Core.Model.SecretParameters.Hidden || Passphrase == Repeated ? null
            : new(RepeatedField, "The passphrases differ.");

    public override string Subject => "the backup schedule";

    public override object? Basis { get; } = ValuesOf(original);

    public override string NextPage => SettingsPlan.Page;

    public override void ApplyTo(ConfigurationTree tree)
    {
        tree.Root.Set(IntervalField, FormText.Optional(Interval));
        // The validation reports a text that is no number.
        tree.Root.Set(RetentionField, int.TryParse(Retention, out var count) ? count : FormText.Optional(Retention));
        tree.Root.Set(PassphraseField, string.IsNullOrEmpty(Passphrase) ? null : Passphrase);
        tree.Root.Set(CommandField, FormText.Optional(Command));
    }

    public override bool DiffersBetween(ConfigurationTree earlier, ConfigurationTree later) =>
        ValuesOf(earlier) != ValuesOf(later);

    private static string ValuesOf(ConfigurationTree tree) =>
        $"{tree.Root.TextAt(IntervalField)} {tree.Root.TextAt(RetentionField)} {tree.Root.TextAt(CommandField)}";
}
