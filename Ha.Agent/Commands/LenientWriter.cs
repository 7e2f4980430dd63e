namespace Ha.Agent.Commands;

/// <summary>Ignores write errors, so that a closed terminal or a full disk cannot end the process.</summary>
internal sealed class LenientWriter(TextWriter inner) : TextWriter
{
    public override Encoding Encoding => inner.Encoding;

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value)
    {
        try
        {
            inner.Write(value);
        }
        catch (IOException)
        {
            // There is nowhere to report this; the log may have the text.
        }
    }

    public override void WriteLine(string? value) => Write(value + "\n");
}
