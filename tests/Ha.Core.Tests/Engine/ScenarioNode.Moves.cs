using Ha.Core.Driver;

namespace Ha.Core.Tests.Engine;

internal sealed partial class ScenarioNode
{
    /// <summary>A port that no other host reaches on this node.</summary>
    public MovedPort? Blocked { get; set; }

    /// <summary>How long the test of a move to this node takes.</summary>
    public TimeSpan VerificationTime { get; set; }

    private void Verify(VerifyMove move) => cluster.At(cluster.Now + cluster[move.To].VerificationTime,
        () => Step(new MoveVerified(move.Number, cluster[move.To].Blocked)));
}
