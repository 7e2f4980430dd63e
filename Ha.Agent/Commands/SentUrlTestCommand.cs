using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary><c>service test --send</c> (docs/operating/request-log.md).</summary>
internal static class SentUrlTestCommand
{
    /// <summary>Prints one line for each request; the result is the exit code.</summary>
    public static int Run(RolloutClient client, UrlTest test)
    {
        using var agent = ControlClient.Connect(client.RuntimeDirectory);
        var sent = RolloutClient.Accepted(agent.Request(new(ControlMethod.SendUrlTest) { UrlTest = test })).SentUrlTest
            ?? throw new RequestFailedException("the agent's response has no observations");
        client.Print(sent, HaJson.Default.SentUrlTest, TextOf);
        return sent.IsServed ? ExitCode.Done : ExitCode.Failed;
    }

    private static string TextOf(SentUrlTest sent) => sent.Observations.IsEmpty
        ? UrlTestMessages.UrlNotServed(RequestLogMessages.RequestStopped(RequestRule.NoListener)).Text + "\n"
        : new StringBuilder().AppendTable(["THROUGH", "RESULT", "DETAILS"], sent.Observations.Select(
            static seen => new[] { seen.DescribeWay(), ValueText.Of(seen.Sight), seen.Describe() })).ToString();
}
