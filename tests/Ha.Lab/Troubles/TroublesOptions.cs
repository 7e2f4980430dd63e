using System.Globalization;
using System.Security.Cryptography;
using Ha.Core.Primitives;
using Ha.Lab.Topologies;

namespace Ha.Lab.Troubles;

/// <summary>What the ring was asked for.</summary>
/// <param name="Seed">Equal seeds give equal troubles in equal order.</param>
/// <param name="First">Number of the first trouble.</param>
/// <param name="Minutes">None begins after this time.</param>
/// <param name="Count">How many at most.</param>
/// <param name="Kinds">What may happen.</param>
/// <param name="Labs">How many clusters side by side.</param>
internal sealed record TroublesOptions(
    ulong Seed, int First, double Minutes, int Count, IReadOnlyList<TroubleKind> Kinds, int Labs)
{
    private const double DefaultMinutes = 15;

    /// <summary>File for a table of what was seen, as in docs/internals/fault-injection.md; null: none.</summary>
    internal string? Table { get; private init; }

    /// <summary>Whether the lab is to have most of the processor.</summary>
    internal bool Shielded { get; private init; }

    /// <summary>The topology of every cluster; null: the seed chooses.</summary>
    internal Topology? Topology { get; private init; }

    /// <summary>The faults of the cluster with several services, which has only the plain topology.</summary>
    internal IReadOnlyList<SiteFault> SiteKinds
    {
        get => Topology is null ? field : [];
        private init;
    } = SiteFaults.All;

    /// <summary>The clusters on which the guarantees are tried instead of the other faults; empty: none.</summary>
    internal IReadOnlyList<ClusterShape> Shapes { get; private init; } = [];

    /// <summary>Whether <see cref="Shapes"/> get the overlapping faults of <see cref="MajorityFaults"/>.</summary>
    internal bool IsMajority { get; private init; }

    /// <summary>The fault of <see cref="SiteKinds"/> with that number, and the source of its choices.</summary>
    internal (SiteFault Fault, SplitMix64 Random) DrawSite(int number) =>
        (number % 3 == 0 && SiteKinds.Contains(SiteFaults.Overlap) ? SiteFaults.Overlap
            : Trouble.Deal(SiteKinds, Seed, 7, number - 1 - (number / 3)), Trouble.From(Seed, 8, number));

    /// <summary>The options that run one fault of <see cref="SiteKinds"/> again.</summary>
    internal string ReproducingSite(int number) =>
        $"--seed {Seed}/{number} --count 1 --only {DrawSite(number).Fault.Name}";

    /// <summary>The fault with that number.</summary>
    internal Trouble Draw(int number)
    {
        var trouble = Trouble.Draw(Kinds, Seed, number);
        return trouble with { Topology = Topology ?? trouble.Topology };
    }

    /// <summary>The options that run one fault of this run again.</summary>
    internal string Reproducing(Trouble trouble)
    {
        // The list of kinds decides which of them a number gets.
        var only = Kinds.Count == TroubleKinds.All.Count ? ""
            : " --only " + string.Join(',', Kinds.Select(kind => kind.Name));
        return $"--seed {trouble.Id} --count 1{only} --topology {trouble.Topology.Name}";
    }

    /// <summary>Reads a command line; null when it is wrong.</summary>
    internal static TroublesOptions? Read(ReadOnlySpan<string> arguments)
    {
        var options = new TroublesOptions((ulong)RandomNumberGenerator.GetInt32(1, 1_000_000), 1, DefaultMinutes,
            int.MaxValue, TroubleKinds.All, 1) { Shielded = arguments is [.., "--shield"] };
        if (options.Shielded) arguments = arguments[..^1];
        for (var i = 0; i < arguments.Length; i += 2)
        {
            if (i + 1 == arguments.Length || options.With(arguments[i], arguments[i + 1]) is not { } more) return null;
            options = more;
        }
        return options.Kinds.Count + options.SiteKinds.Count > 0 ? options : null;
    }

    private TroublesOptions? With(string option, string value)
    {
        switch (option)
        {
            case "--seed" when value.Split('/') is { Length: 1 or 2 } parts && ulong.TryParse(parts[0], out var seed):
                var first = 1;
                return parts.Length == 1 || (int.TryParse(parts[1], out first) && first > 0)
                    ? this with { Seed = seed, First = first } : null;
            case "--minutes" when double.TryParse(value, CultureInfo.InvariantCulture, out var minutes) && minutes > 0:
                return this with { Minutes = minutes };
            case "--count" when int.TryParse(value, out var count) && count > 0:
                return this with { Count = count };
            case "--labs" when int.TryParse(value, out var labs) && labs is >= 1 and <= 4:
                return this with { Labs = labs };
            case "--table" when value.Length > 0:
                return this with { Table = value };
            case "--topology" when Topology.Named(value) is { } topology:
                return this with { Topology = topology };
            case "--majority" when value.Split(',').All(static name => name is "witness" or "three"):
                return (this with { IsMajority = true }).With("--guarantees", value);
            case "--guarantees":
                var wanted = value.Split(',');
                var shapes = GuaranteePlan.Shapes.Where(shape => wanted.Contains($"{shape}".ToLowerInvariant()));
                return value == "all" ? this with { Shapes = GuaranteePlan.Shapes }
                    : shapes.Distinct().Count() == wanted.Length ? this with { Shapes = [.. shapes] } : null;
            case "--only":
                var names = value.Split(',');
                var kinds = TroubleKinds.All.Where(kind => names.Contains(kind.Name)).ToList();
                var sites = SiteFaults.All.Where(kind => names.Contains(kind.Name)).ToList();
                return value == "services" ? this with { Kinds = [] }
                    : kinds.Count + sites.Count == names.Length ? this with { Kinds = kinds, SiteKinds = sites } : null;
            default:
                return null;
        }
    }
}
