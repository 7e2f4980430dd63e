using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// Records which nodes have been members under the secret of an unattended setup. The secret stays in user data and
/// inventories, so it admits each node only once.
/// </summary>
internal sealed class SpentSecrets(string stateDirectory, SetupSecret secret)
{
    private readonly string path = Path.Join(stateDirectory, "setup-secrets");

    public bool IsSpentFor(string node) => Lines().Contains(secret.Fingerprint(node));

    public void Spend(IEnumerable<string> nodes)
    {
        var known = Lines();
        if (nodes.Select(secret.Fingerprint).Except(known).ToList() is not [_, ..] added) return;
        StateFile.Replace(path, Encoding.ASCII.GetBytes(string.Join('\n', known.Concat(added))), PrivateFile.Mode);
    }

    private string[] Lines() => File.Exists(path) ? File.ReadAllLines(path) : [];
}
