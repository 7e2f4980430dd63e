using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model.Safety;

namespace Ha.Core.Tests.Engine;

/// <content>What the agent would do: each effect is carried out, and whatever can fail answers with an input.</content>
internal sealed partial class ScenarioNode
{
    private void Execute(ClusterEffect effect, List<OperationCompleted> followUps)
    {
        if (effect is AppendEvent appended) Appended(appended.Event);
        switch (effect)
        {
            case SendDatagram send:
                Carried.Add(TypeOf(send.Datagram.Span));
                cluster.Deliver(Machine, send.Datagram.ToArray());
                break;
            case RunOperation run:
                Perform(run, followUps);
                break;
            case RunCheck probe:
                Inspect(probe);
                break;
            case ProbeHost { Aim: ProbeAim.Neighbour }:
                NeighbourProbes++;
                if (!HasNeighbour) break;
                cluster.At(cluster.Now + TimeSpan.FromMicroseconds(300),
                    () => Step(new ProbeAnswered(ProbeAim.Neighbour)));
                break;
            case ProbeHost when WithholdsProbes:
                cluster.At(cluster.Now + TimeSpan.FromMicroseconds(100), () => Step(new ProbeWithheld()));
                break;
            case ProbeHost probe:
                HostProbes++;
                if (Runs(probe.Resource) || !AnswersProbes) break;
                if (cluster.Names.Select(other => cluster[other]).FirstOrDefault(
                    other => other != this && other.AnswersProbes && other.Runs(probe.Resource)) is { } owner)
                {
                    cluster.At(cluster.Now + TimeSpan.FromMilliseconds(1),
                        () => Step(new ProbeAnswered(owner.Runs(ScenarioCluster.Proxy) ? probe.Aim : ProbeAim.Host)));
                }

                break;
            case ProbeAddresses:
                foreach (var peer in cluster.Names.Select(other => cluster[other])
                    .Where(other => other != this && other.ServesWithoutHeartbeats))
                {
                    foreach (var address in peer.running.ToList())
                    {
                        cluster.At(cluster.Now + TimeSpan.FromMilliseconds(1),
                            () => Step(new AddressServed(address, peer.Name)));
                    }
                }

                break;
            case AppendEvent append when append.Event.Node == Name:
                Events.Add(append.Event);
                cluster.Transcript.AppendLine($"{cluster.Now} {Machine} {append.Event.Kind}: {append.Event.Sentence}");
                if (append.Event.Data.TryGetValue("plan", out var plan)) cluster.Transcript.Append(plan);
                break;
            case AppendEvent append:
                EventsOfOthers.Add(append.Event);
                break;
            case SideMessageReceived received:
                Heard.Add($"{received.Peer} {received.Topic}: {received.Text}");
                break;
            case RespondToCommand response:
                LastAnswer = response.Answer;
                break;
            case RenewAuthority renewal:
                AuthorityUntil = renewal.Until;
                break;
            case StoreCession cession:
                if (IsDiskFull) break;
                HasCededGrant = cession.HasCeded;
                if (cession.HasCeded) cluster.At(cluster.Now, () => Step(new CessionStored()));
                break;
            case VerifyMove move:
                Verify(move);
                break;
            case RememberOwnAddress own:
                StoredAddress = own.Address;
                break;
            case RememberFullView:
                seenFullView = true;
                break;
            case GuardAddresses guard:
                Guarded = guard.Resources;
                break;
            case FenceNode fence:
                Fencings.Add(fence);
                Fence(fence);
                break;
            case QueryArbiter request:
                var requested = (engine, incarnation);
                Uplink = request.Uplink;
                var problem = cluster.ArbiterProblem(Name);
                var grant = problem is null ? cluster.Arbiter(Name, request.Want) : ArbiterGrant.Unknown;
                var holder = cluster.Names.FirstOrDefault(one => grant != ArbiterGrant.Unknown
                    && one == Name == (grant == ArbiterGrant.Mine));
                cluster.At(cluster.Now + TimeSpan.FromMilliseconds(2), () =>
                {
                    if ((engine, incarnation) == requested)
                    {
                        Step(new ArbiterResponded
                        {
                            Number = request.Number, Grant = grant, Lease = Lease, Epoch = 1, Problem = problem,
                            Holder = holder,
                            IsClaimed = grant == ArbiterGrant.Mine && Uplink == Uplink.Lost
                                && cluster.Names.Any(name => cluster[name].Uplink == Uplink.Works),
                        });
                    }
                });
                break;
            case SetGate { Order: GateOrder.Free } when cluster.Voter is not null:
                cluster.At(cluster.Now, () => Step(new GateChanged(new(LeaseTimes.MinDelay))));
                break;
            case AskWitness ask when cluster.Voter?.Vote(ask.Request, context: 1, cluster.Now) is { } vote:
                cluster.At(cluster.Now + TimeSpan.FromMilliseconds(1), () => Step(new WitnessVoted(vote)));
                break;
            case SetGate or AskWitness:
                break;
            case ReadDocument document:
                var reader = (engine, incarnation);
                cluster.At(cluster.Now + TimeSpan.FromMilliseconds(20), () =>
                {
                    if ((engine, incarnation) == reader) Step(document.Read());
                });
                break;
            case StoreConfiguration store:
                History = store.History;
                break;
            case StoreIntents store:
                Intents = store.Intents;
                break;
            case ApplyServerIntents apply:
                Applied.Add((cluster.Now, apply.Resource, apply.Intents));
                break;
            case Halt halt:
                Halted = halt;
                engine = null;
                incarnation++;
                break;
            default:
                throw new InvalidOperationException(effect.GetType().Name);
        }
    }

    // A device works in half a second, or says that it does not.
    private void Fence(FenceNode fence)
    {
        var request = (engine, incarnation);
        cluster.At(cluster.Now + TimeSpan.FromMilliseconds(500), () =>
        {
            var outcome = cluster.FenceFate(Name, fence);
            if (outcome == FenceOutcome.Succeeded && !cluster.DevicesLie) cluster[fence.Target].PowerOff();
            if ((engine, incarnation) != request) return;
            Step(new FenceCompleted
            {
                Number = fence.Number, Outcome = outcome, Output = "", Duration = TimeSpan.FromMilliseconds(500),
            });
        });
    }

    private void Inspect(RunCheck probe)
    {
        Looks.Add((cluster.Now, probe.Check.Id));
        var startedIn = incarnation;
        var took = TimeSpan.FromMilliseconds(5);
        cluster.At(cluster.Now + took, () =>
        {
            if (incarnation != startedIn) return;
            var trouble = Trouble(probe);
            Step(new CheckCompleted
            {
                Number = probe.Number, IsGood = trouble is null, Output = trouble ?? "ok", Duration = took,
                IsConclusive = IsTroubleConclusive(), SparesConnections = TroubleSparesConnections(),
            });
        });
    }

    private void Perform(RunOperation run, List<OperationCompleted> followUps)
    {
        Operations.Add((cluster.Now, $"{run.Kind} {run.Resource.Id}"));
        if (run.Counterpart is { } other) Counterparts.Add($"{run.Kind} {run.Resource.Id}: {other}");
        Carried.Add($"{run.Kind} {run.Resource.Id}");
        var leavesClients = Clients > 0 && run is { Kind: OperationKind.Stop, Counterpart: not null };
        var inline = run.Resource.IsVip && !leavesClients;
        var fate = Fate(run);
        var took = inline
            ? TimeSpan.Zero
            : Takes(run) is { } request ? request
            : fate == OperationOutcome.TimedOut ? run.Timeout : TimeSpan.FromMilliseconds(20);
        if (inline)
        {
            followUps.Add(Conclude(run, fate, took));
            return;
        }

        var startedIn = incarnation;
        cluster.At(cluster.Now + took, () =>
        {
            var done = Conclude(run, fate, took);
            if (incarnation != startedIn) return;
            if (leavesClients) Serves(run.Resource.Id, Clients);
            Step(done);
        });
    }

    private OperationCompleted Conclude(RunOperation run, OperationOutcome? fate, TimeSpan took)
    {
        if (Lacks(run) is { } missing)
        {
            return new OperationCompleted
            {
                Number = run.Number, Outcome = OperationOutcome.Failed, Output = "",
                Duration = took, WaitsFor = missing,
            };
        }

        var outcome = fate ?? OperationOutcome.Succeeded;
        if (outcome == OperationOutcome.Succeeded)
        {
            // An OCF agent may keep its state under the id of the resource.
            if (run.FormerId.Length > 0 && run.Resource.Class != "ocf" && running.Remove(run.FormerId))
                running.Add(run.Resource.Id);
            if (run.Kind == OperationKind.Start) running.Add(run.Resource.Id);
            if (run.Kind == OperationKind.Stop) running.Remove(run.Resource.Id);
            if (run.Kind is OperationKind.Probe or OperationKind.Monitor && !running.Contains(run.Resource.Id))
                outcome = OperationOutcome.NotRunning;
        }

        return new OperationCompleted { Number = run.Number, Outcome = outcome, Output = "", Duration = took };
    }
}
