using System.Globalization;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench [KIND] [--runs N] [--minutes N] [--out FILE] [--shield]</c>.</summary>
internal static class BenchmarkCommand
{
    private const string Usual = "compare";
    private const string Installed = "installed";

    private static readonly OrderedDictionary<string, Action<Size, Results>> Kinds = new()
    {
        [Usual] = (size, results) => CompareBenchmark.Run(size.Runs(), size.Minutes(10), results),
        [Installed] = (size, results) => InstalledBenchmark.Run(size.Runs(), size.Minutes(1), results),
        ["loss"] = (size, results) => InstalledBenchmark.RunWithLoss(size.Minutes(60), results),
        ["majority"] = (size, results) => MajorityBenchmark.Run(size.Runs(5), results),
        ["routed"] = (size, results) => RoutedBenchmark.RunBgp(size.Runs(5), results),
        ["cloud"] = (size, results) => RoutedBenchmark.RunCloud(size.Runs(5), results),
        ["load"] = (size, results) => LoadBenchmark.Run(size.Runs(5), results),
        ["clients"] = (size, results) => ClientsBenchmark.Run(size.Runs(5), results),
        ["scale"] = (size, results) => ScaleBenchmark.Run(size.Runs(5), results),
        ["services"] = (size, results) => ServicesBenchmark.Run(size.Runs(5), results),
        ["forward"] = (size, results) => ForwardBenchmark.Run(size.Runs(5), results),
        ["saturation"] = (size, results) => EnduranceBenchmark.Saturate(size.Minutes(10), results),
        ["endurance"] = (size, results) => EnduranceBenchmark.Soak(size.Minutes(120), results),
        ["reloads"] = (_, results) => ReloadBenchmark.Run(results),
        ["request-log"] = (size, results) => RequestLogBenchmark.Run(size.Runs(), results),
        ["hold"] = (size, results) => HoldBenchmark.RunWithMonitors(size.Minutes(10), resources: 200, results),
        ["lease"] = (size, results) => LeaseBenchmark.Run(size.Runs(5), results),
        ["heal"] = (size, results) => HealBenchmark.Run(size.Runs(20), results),
        ["dark"] = (size, results) => DarkBenchmark.Run(size.Runs(), results),
        ["fencing"] = (size, results) => FencingBenchmark.Run(size.Runs(50), results),
        ["monitors"] = (size, results) => MonitorBenchmark.Run(size.Minutes(1), resources: 200, results),
        ["transitions"] = (size, results) => TransitionSoak.Run(size.Runs(1000), results),
        ["soak"] = (size, results) => InteropSoak.Run(size.Minutes(10), results),
    };

    internal static int Run(ReadOnlySpan<string> arguments)
    {
        var shielded = arguments is [.., "--shield"];
        if (shielded) arguments = arguments[..^1];
        var isNamed = arguments is [[not '-', ..], ..];
        var kind = isNamed ? arguments[0] : Usual;
        if (!Kinds.TryGetValue(kind, out var measure)
            || !TryOptions(isNamed ? arguments[1..] : arguments, out var size, out var file))
        {
            Console.Error.WriteLine($"usage: ./bench.sh [{string.Join('|', Kinds.Keys)}] "
                + "[--runs N] [--minutes N] [--out FILE] [--shield]");
            return 2;
        }

        using var share = shielded ? new CpuShare() : null;
        var results = new Results();
        try
        {
            measure(size, results);
        }
        finally
        {
            // Half an hour of figures is not lost because the last lab did not come up.
            var tables = results.Markdown
                + (kind is Usual or Installed or "majority" or "load" or "clients" or "forward"
                    ? "\n\n" + results.SideBySide : "");
            Console.WriteLine(tables);
            if (file is not null) File.WriteAllText(file, tables + "\n");
        }

        return 0;
    }

    private static bool TryOptions(ReadOnlySpan<string> arguments, out Size size, out string? file)
    {
        (size, file) = (default, null);
        var (runs, minutes) = (0, 0.0);
        for (var i = 0; i < arguments.Length; i += 2)
        {
            var value = i + 1 < arguments.Length ? arguments[i + 1] : "";
            var understood = arguments[i] switch
            {
                "--runs" => int.TryParse(value, out runs) && runs > 0,
                "--minutes" => double.TryParse(value, CultureInfo.InvariantCulture, out minutes) && minutes > 0,
                "--out" => (file = value) != "",
                _ => false,
            };
            if (!understood) return false;
        }

        size = new Size(runs, minutes);
        return true;
    }

    /// <summary>What the command line says; 0: nothing.</summary>
    private readonly struct Size(int runs, double minutes)
    {
        public int Runs(int usual = 11) => runs > 0 ? runs : usual;

        public TimeSpan Minutes(double usual) => TimeSpan.FromMinutes(minutes > 0 ? minutes : usual);
    }
}
