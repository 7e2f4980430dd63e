namespace Ha.Agent.Commands;

/// <summary>Tables and sections of a command's output. Each is separated from earlier text by an empty line.</summary>
internal static class TextLayout
{
    public static StringBuilder AppendTable(this StringBuilder text, string[] header, IEnumerable<string[]> body)
    {
        string[][] rows = [header, .. body];
        int[] widths = [.. Enumerable.Range(0, header.Length).Select(column => rows.Max(row => row[column].Length))];
        if (text.Length > 0) text.AppendLine();
        foreach (var row in rows)
            text.AppendLine(string.Join("  ", row.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd());
        return text;
    }

    /// <summary>Appends a heading and its indented lines, unless there are none.</summary>
    public static StringBuilder AppendSection(this StringBuilder text, string heading, IEnumerable<string> body)
    {
        var lines = body.ToList();
        if (lines.Count > 0) text.AppendLine().AppendLine($"{heading}:");
        foreach (var line in lines) text.AppendLine($"  {line.ReplaceLineEndings(" / ")}");
        return text;
    }
}
