namespace Ha.Agent.Linux.Programs;

internal static class OutputText
{
    /// <summary>Joins the lines for an event, dropping empty lines and control characters.</summary>
    public static string OneLine(string text) => string.Join("; ", text
        .Split(['\n', '\r'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        .Select(static line => string.Concat(line.Select(static c => char.IsControl(c) ? ' ' : c))));
}
