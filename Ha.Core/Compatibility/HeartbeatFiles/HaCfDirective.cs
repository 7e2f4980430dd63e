namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>How one directive of ha.cf is parsed and applied.</summary>
/// <param name="Name">Case-sensitive.</param>
/// <param name="Problem">The warning for a directive that has no effect.</param>
/// <param name="Advice">The remedy in that warning.</param>
/// <param name="Apply">Validates and stores a value. Called once per value.</param>
internal sealed record HaCfDirective(
    string Name,
    ArgumentForm Form,
    Repetition Repeat,
    DirectiveSupport Standing,
    string Problem,
    string Advice,
    Action<HaCfDraft, DirectiveValue> Apply);

/// <param name="Line">Line in the file, from 1.</param>
/// <param name="Text">One word, or the whole rest of the line.</param>
internal readonly record struct DirectiveValue(int Line, string Name, string Text)
{
    public string[] Tokens() => Text.Split([' ', '\t', '\r', '\f'], StringSplitOptions.RemoveEmptyEntries);
}

internal enum ArgumentForm
{
    /// <summary>Each word is a value of its own.</summary>
    EachWord = 0,

    WholeLine = 1,
}

/// <summary>What a second value of the same directive means.</summary>
internal enum Repetition
{
    LastWins = 0,

    /// <summary>All values count.</summary>
    List = 1,

    /// <summary>A second value is an error.</summary>
    Once = 2,
}

internal enum DirectiveSupport
{
    ActedOn = 0,

    /// <summary>Validated and reported in one warning, because HaAppliance has no such component.</summary>
    NoEffect = 1,
}
