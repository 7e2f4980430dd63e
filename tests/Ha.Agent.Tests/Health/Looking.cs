using System.Collections.Immutable;
using Ha.Agent.Checks;
using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Health;

/// <summary>Short ways to look once.</summary>
internal static class Looking
{
    /// <summary>Longer than anything takes on a busy machine.</summary>
    public static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    /// <summary>For looks whose time shall be over.</summary>
    public static readonly TimeSpan Short = TimeSpan.FromMilliseconds(300);

    public static CheckAttempt At(CheckKind kind, TimeSpan timeout, params (string Name, string Value)[] parameters) =>
        new(Check(kind, timeout, parameters), static _ => { });

    public static CheckAttempt At(CheckKind kind, params (string Name, string Value)[] parameters) =>
        At(kind, WaitTimeout, parameters);

    public static CheckDefinition Check(
        CheckKind kind, TimeSpan timeout, params (string Name, string Value)[] parameters) => new()
        {
            Id = "tested",
            Kind = kind,
            Timeout = timeout,
            Parameters = parameters.ToImmutableSortedDictionary(
                static one => one.Name, static one => one.Value, StringComparer.Ordinal),
        };

    public static void Good(string text, CheckFinding found) => Assert.Equal((true, text), (found.IsGood, found.Text));

    public static void Good(Message result, CheckFinding found) => Good(result.Text, found);

    public static void Bad(Message result, CheckFinding found) =>
        Assert.Equal((false, result.Text), (found.IsGood, found.Text));

    public static void Bad(string part, CheckFinding found)
    {
        Assert.False(found.IsGood, found.Text);
        Assert.Contains(part, found.Text, StringComparison.Ordinal);
    }

    /// <summary>Looks as the agent does: what is thrown is what was found.</summary>
    public static CheckFinding Once(ICheckKind kind, CheckAttempt probe)
    {
        using var end = new ManualResetEventSlim();
        var found = default(CheckFinding);
        using var checks = new HealthChecks(_ => kind, completed =>
        {
            found = new CheckFinding(completed.IsGood, completed.Output);
            end.Set();
        });
        checks.Run(new Ha.Core.Driver.RunCheck { Number = 1, Check = probe.Check });
        Assert.True(end.Wait(WaitTimeout + WaitTimeout), "the look does not end");
        return found;
    }
}
