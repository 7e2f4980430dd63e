using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>How the command line confirms the risks of a change.</summary>
public sealed class RiskPromptTests
{
    private static readonly RiskReview Review =
        new("4.0", [new(RiskKind.Public, "services/shop", "anyone", "shop.test", "Anyone can use shop.test.")]);

    private static readonly ControlReply Rejected = new()
    {
        Id = 0, Rejection = ChangeRejection.Of(Review), Review = Review,
        Answer = new(null, new(RejectionCode.Unconfirmed, RiskReview.Unconfirmed)),
    };

    [Theory]
    [InlineData("service remove shop")]
    [InlineData("config rollback 1.0 --force --no-wait")]
    public async Task Script_GetsTheRisksAndExitCode4_UnlessItSaysYes(string command)
    {
        await using var agent = new ScriptedAgent(Rejected, ScriptedAgent.Succeeded with { Answer = new("1", null) });

        var (code, _, error) = agent.Run(command, input: "echo y");

        Assert.Equal(ExitCode.Refused, code);
        Assert.Contains(Review.Risks[0].Text, error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, agent.Run($"{command} --yes").Code);
        Assert.Equal([null, new Confirmation()], agent.Requests.Select(static request => request.Confirmation));
    }

    [Theory]
    [InlineData("y", "4.0")]
    [InlineData("", null)]
    public void Terminal_ConfirmsOnlyTheReviewedVersion(string typed, string? confirmed)
    {
        using var errors = new StringWriter();
        using var terminal = new StringReader($"{typed}\n");

        Assert.Equal(confirmed, RiskPrompt.Ask(Review, errors, terminal)?.BaseVersion);
        Assert.Contains(Review.Risks[0].Text, $"{errors}", StringComparison.Ordinal);
    }
}
