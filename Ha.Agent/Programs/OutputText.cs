namespace Ha.Agent.Programs;

/// <summary>What programs print, for events.</summary>
internal static class OutputText
{
    /// <summary>Its lines one after the other, without empty ones and control characters.</summary>
    public static string OneLine(string text) => string.Join("; ", text
        .Split(['\n', '\r'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        .Select(static line => string.Concat(line.Select(static c => char.IsControl(c) ? ' ' : c))));
}
