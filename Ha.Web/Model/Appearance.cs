namespace Ha.Web.Model;

/// <summary>The color, shape and label of a state, so that none of them has to be understood alone.</summary>
/// <param name="Meaning">One sentence that explains the label.</param>
public sealed record Appearance(Tone Tone, Shape Shape, string Text, string Meaning)
{
    public string ToneClass => Tone switch
    {
        Tone.Good => "tone-good",
        Tone.Neutral => "tone-neutral",
        Tone.Busy => "tone-busy",
        Tone.Warning => "tone-warning",
        Tone.Bad => "tone-bad",
        Tone.Unknown => "tone-unknown",
    };
}

/// <summary>Colour families. Unknown is never drawn in the colours of good or bad.</summary>
public enum Tone
{
    Good,
    Neutral,
    Busy,
    Warning,
    Bad,
    Unknown,
}

/// <summary>Status icons, distinguishable without color.</summary>
public enum Shape
{
    /// <summary>● running, healthy.</summary>
    Disc,

    /// <summary>○ intentionally idle.</summary>
    Ring,

    /// <summary>◐ in progress.</summary>
    Half,

    /// <summary>▲ degraded.</summary>
    Triangle,

    /// <summary>■ failed.</summary>
    Square,

    /// <summary>◇ unknown.</summary>
    Diamond,

    /// <summary>✕ cancelled, or in conflict.</summary>
    Cross,

    /// <summary>✓ done.</summary>
    Check,

    /// <summary>ⓘ informational.</summary>
    Dot,
}
