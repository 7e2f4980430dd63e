using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Rollouts;

public sealed class RecentRolloutsTests
{
    [Fact]
    public void SkippedConfiguration_HasTheOutcomeOfTheNext_UnlessThatUndidIt()
    {
        var (skipped, next) = (new ConfigurationVersion(2, 0), new ConfigurationVersion(3, 0));
        var rollouts = new RecentRollouts();
        rollouts.Update(
            new() { Id = RecentRollouts.IdOf("web", next), Set = "web", State = RolloutState.Succeeded }, default);

        Assert.Equal(RolloutState.Succeeded, rollouts.Find("web", skipped)?.State);
        Assert.Null(rollouts.Find("web", skipped, undoing: next));
    }
}
