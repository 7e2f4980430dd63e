using System.Reflection;
using Ha.Core.Catalog;
using Ha.Web.Model;

namespace Ha.Web.Tests;

public sealed class DashboardRemedyTests
{
    // These concern the host itself: its units, its log and its files.
    private static readonly string[] NeedAShell =
    [
        "remedyCheckAgent", "remedyCheckNode", "remedyRestoreHeartbeats", "remedyStartAgent",
        "remedyAlignClusterFiles", "remedyInspectSilentAgent", "remedyStartAgents", "remedyEndNodeMaintenance",
    ];

    [Fact]
    public void RemedyThatNamesACommand_IsALink_UnlessItNeedsAShell()
    {
        var remedies = typeof(RemedyMessages).GetMethods(BindingFlags.Public | BindingFlags.Static)
            .Select(static entry => (Message)entry.Invoke(null, [.. entry.GetParameters().Select(static parameter =>
                parameter.ParameterType == typeof(string) ? (object)"x" : new[] { "x" })])!);

        Assert.Equal(NeedAShell, remedies.Where(static remedy => remedy.Text.Contains("ha-agent")
            && DashboardRemedy.Of(new(VerdictLevel.Down, "x", "x", remedy.Text) { RemedyCode = remedy.Code }) is null)
            .Select(static remedy => remedy.Code));
    }
}
