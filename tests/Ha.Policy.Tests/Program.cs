using System.Globalization;
using Ha.Core.Tests.Policy.Random;
using Ha.Policy.Tests;

const string Help =
    """
    Plans random clusters with Pacemaker's scheduler (crm_simulate) and with the policy engine, and compares.

      --cases N --from SEED   compare N clusters, the first with this seed (1)
      --show SEED             one cluster, both plans side by side, and the reasons
      --plain                 without what few clusters have
      --changed               each changed at random in up to four places: what no generator thinks of
      --file CIB...           clusters of your own, each a file
      --sides                 (before --file) with both plans of each that differs
      --cib SEED              the cluster of a seed as a CIB, for crm_simulate by hand

    Exit codes: 0 all equal (--cases: 99 of 100), 1 they differ, 2 the command line is wrong.
    """;

ulong? Value(string name)
{
    var at = Array.IndexOf(args, name);
    return at >= 0 && at + 1 < args.Length
        && ulong.TryParse(args[at + 1], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        ? number : null;
}

// The test runner starts this program too, with options of its own.
if (args is [var first, ..] && !first.StartsWith("--", StringComparison.Ordinal))
    return await Xunit.Runner.InProc.SystemConsole.ConsoleRunner.Run(args);

var wide = !args.Contains("--plain");
Func<ulong, PolicyCase> run = args.Contains("--changed") ? PolicyCase.RunChanged : seed => PolicyCase.Run(seed, wide);
if (Value("--cib") is { } written)
{
    Console.Out.WriteLine(args.Contains("--changed") ? run(written).Cib : RandomCib.Text(written, wide));
    return 0;
}

if (args.Contains("--file"))
{
    var differing = 0;
    foreach (var file in args.SkipWhile(static arg => arg != "--file").Skip(1))
    {
        var one = PolicyCase.Of(File.ReadAllText(file));
        if (one is { HasEqualActions: true }) continue;
        differing++;
        Console.Out.WriteLine($"{file}: {one?.Difference() ?? "rejected by Pacemaker"}");
        if (one is not null && args.Contains("--sides")) Console.Out.WriteLine(Report.SideBySide(one));
    }

    return differing == 0 ? 0 : 1;
}

if (Value("--show") is { } shown)
{
    var one = run(shown);
    Console.Out.WriteLine(one.Cib);
    Console.Out.WriteLine(Report.SideBySide(one));
    return one.HasEqualActions ? 0 : 1;
}

if (Value("--cases") is { } count and > 0 and <= 10_000_000)
{
    var cases = PolicyCase.RunAll(Value("--from") ?? 1, (int)count, run);
    Console.Out.WriteLine(Report.Summary(cases, max: 500));
    return cases.Count(one => one.HasEqualActions) >= cases.Length * 99L / 100 ? 0 : 1;
}

Console.Error.WriteLine(Help);
return 2;
