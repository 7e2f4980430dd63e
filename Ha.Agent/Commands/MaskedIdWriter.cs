using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Masking;

namespace Ha.Agent.Commands;

/// <summary>Masks the arguments in ids from <c>haresources</c>, such as <c>db::root::PASSWORD</c>.</summary>
internal sealed class MaskedIdWriter(TextWriter inner) : TextWriter
{
    private readonly StringBuilder pending = new();

    public override Encoding Encoding => inner.Encoding;

    /// <summary>A command that prints ids, and masks them unless it has <c>--secrets</c>.</summary>
    public static Command Report(
        string name, string description, Func<AgentPaths, ParseResult, int> run, params Symbol[] symbols) =>
        Verbs.Verb(name, description, (paths, line) =>
        {
            if (line.GetValue(Verbs.WithSecrets)) return run(paths, line);
            var plain = Console.Out;
            using var masked = new MaskedIdWriter(plain);
            Console.SetOut(masked);
            try
            {
                return run(paths, line);
            }
            finally
            {
                masked.Flush();
                Console.SetOut(plain);
            }
        }, [.. symbols, Verbs.WithSecrets]);

    public override void Write(char value)
    {
        pending.Append(value);
        if (value == '\n') Flush();
    }

    public override void Flush()
    {
        // In JSON, a quotation mark ends the id.
        inner.Write(string.Join('"', pending.ToString().Split('"').Select(ScriptIds.MaskUnknown)));
        pending.Clear();
        inner.Flush();
    }
}
