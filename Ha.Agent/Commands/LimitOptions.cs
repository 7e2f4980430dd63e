using System.CommandLine;
using System.CommandLine.Parsing;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;

namespace Ha.Agent.Commands;

/// <summary>The options that limit a user or a token to some services.</summary>
internal sealed class LimitOptions
{
    private readonly Option<string[]> services =
        Valued<string[]>("--service", "NAME", "Limit it to these services, such as shop or 'shop-*'; repeatable");

    private readonly Option<string[]> hosts = Valued<string[]>(
        "--host", "NAME", "Let it give those services these host names, such as '*.shop.example.com'; repeatable");

    private readonly Option<bool> unlimited = Flag("--unlimited", "Remove the limit");

    public LimitOptions() =>
        unlimited.Validators.Add(result => Excludes((CommandResult)result.Parent!, unlimited, services, hosts));

    public Option[] OfAdd => [services, hosts];

    public Option[] OfSet => [services, hosts, unlimited];

    /// <summary>The limit to request; null if the command line leaves it alone.</summary>
    public ServiceLimit? Read(ParseResult line, ServiceLimit? stored = null)
    {
        if (line.GetValue(unlimited)) return ServiceLimit.Removal;

        var (named, names) = (Given(line, services), Given(line, hosts));
        return (named ?? names) is null ? null
            : new() { Services = named ?? stored?.Services ?? [], Hosts = names ?? stored?.Hosts ?? [] };
    }

    private static ImmutableArray<string>? Given(ParseResult line, Option<string[]> option) =>
        line.GetValue(option) is [_, ..] values ? [.. values] : null;
}
