using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>Tries the present and the proposed servers of a change from this node. Blocks.</summary>
internal sealed class ServerRehearsal(CheckTrial checks, LocalHaproxy haproxy)
{
    /// <summary>The evidence that two trials in a row agree on, so that one lost packet rejects nothing.</summary>
    public IEnumerable<string> FindWorse(IEnumerable<ServerTrial> trials) =>
        Try([.. Try([.. trials]).Select(static failed => failed.Trial)]).Select(static failed => failed.Evidence);

    private List<(ServerTrial Trial, string Evidence)> Try(List<ServerTrial> trials)
    {
        if (trials.Count == 0) return [];
        var all = trials.SelectMany(static trial => trial.Checks).ToList();
        var context = new RenderContext("", static name => name, "")
        {
            SystemAuthorities = ServiceGenerator.FindSystemAuthorities(),
        };
        var results = checks.RunAll(haproxy, all, context,
            early => trials.TrueForAll(trial => trial.IsBeyondDoubt(check => early[IndexOf(check)])));
        return
        [
            .. from trial in trials
            let evidence = trial.Judge(check => results[IndexOf(check)])
            where evidence is not null
            select (trial, evidence.Text),
        ];

        int IndexOf(ServiceDefinition check) => all.FindIndex(other => ReferenceEquals(other, check));
    }
}
