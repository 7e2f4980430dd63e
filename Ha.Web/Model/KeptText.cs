namespace Ha.Web.Model;

/// <summary>The text of an editor, as the browser may store it or as it was restored from there.</summary>
/// <param name="Text">Null if nothing of it is kept.</param>
/// <param name="Masked">The places whose secret input is missing, such as "line 7".</param>
public sealed record KeptText(string? Text, ImmutableArray<string> Masked);
