using Ha.Core.Catalog;
using Ha.Core.ClusterConfiguration;
using Ha.Core.ClusterConfiguration.Documents;
using Ha.Core.ClusterConfiguration.Reading;
using Ha.Core.ClusterConfiguration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Effects;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Heartbeat;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Membership;
using Ha.Core.Messages;
using Ha.Core.Text;
using Ha.Core.Time;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Replicates the configuration: the newest version among the members wins, and each member fetches it from a peer. In
/// a conflict all members use the version that the coordinator chooses and retain their own, until an operator submits
/// one or the files match.
/// </summary>
internal sealed class ConfigurationReplication(EngineOptions options, EngineStep step, PeerTable peers, EventLog events,
    MessageReader reader, RunningConfiguration running, LocalResourceSet local, ViewAgreement views,
    IntentStore intents, NodeChecks checks, QuorumWatch quorum, KnownCluster cluster,
    CommandTracker book, FencingDriver fencing, DocumentExchange documents, ConfigurationConflicts conflicts,
    DirectiveComparison directives, ContentChoice choice)
{
    /// <summary>After this time without progress, a transfer fails or is reported.</summary>
    public static readonly TimeSpan FetchTimeout = TimeSpan.FromSeconds(10);

    private bool isDue;
    private ConfigurationFetch? fetch;
    private ReadOnlyMemory<byte> documentText;

    /// <summary>The versions that were active on this node.</summary>
    public ConfigurationHistory History { get; private set; } = options.History;

    /// <summary>The newer configuration that this node cannot run; null when there is none.</summary>
    public ConfigurationRefusal? Refusal { get; private set; }

    /// <summary>
    /// The content of another node that is run here while the configurations differ; null when this node runs its own.
    /// </summary>
    public BorrowedConfiguration? Borrowed { get; private set; }

    /// <summary>
    /// A document that an operator gave to this node, which the coordinator fetches; null when there is none.
    /// </summary>
    public GivenDocument? Given { get; set; }

    /// <summary>What this node has itself, and can send.</summary>
    public ConfigurationOffer OwnOffer => History.Offer() ?? OfferOf(Borrowed?.Own ?? running.Active);

    /// <summary>Who made it.</summary>
    public ConfigurationOrigin? Origin => History.Current is { } current
        ? new(current.Actor, current.At, current.Reason) : null;

    /// <summary>When a document is asked for again.</summary>
    public MonotonicTime NextDeadline => MonotonicTime.Min(
        fetch?.AskAgain ?? MonotonicTime.Never, book.Awaited?.Fetch.AskAgain ?? MonotonicTime.Never);

    private ReadOnlyMemory<byte> DocumentText
    {
        get
        {
            if (documentText.IsEmpty && History.Current is { } current)
                documentText = ConfigurationText.Write(current.Document);
            return documentText;
        }
    }

    /// <summary>Other nodes act together: they may run something else.</summary>
    public void BeginView()
    {
        choice.Forget();
        isDue = true;
    }

    /// <summary>A report of a peer has come.</summary>
    public void HearReport() => isDue = true;

    /// <summary>Fetches the newest configuration of the members when it is not the one here.</summary>
    public void Agree()
    {
        if (!isDue) return;
        isDue = false;
        if (views.Current is null)
        {
            fetch = null;
            return;
        }

        var known = MemberOffers();
        var newest = known.MaxBy(one => one.Offer.Version);
        conflicts.Evaluate(known, newest);
        directives.Compare();
        Follow(conflicts.Current is null
            ? new HeldContent(newest.Node, newest.Offer) : choice.Find(Borrowed?.Offer ?? OwnOffer));
    }

    /// <summary>What each member has itself. Of equal versions the coordinator's comes first.</summary>
    public List<(string Node, ConfigurationOffer Offer)> MemberOffers()
    {
        var known = new List<(string Node, ConfigurationOffer Offer)>();
        foreach (var member in views.Current!.Members.OrderByDescending(member =>
            member.Node == views.Current.Coordinator))
        {
            var report = peers.Find(member.Node)?.Report;
            var offer = member.Node == peers.LocalIndex ? OwnOffer : report?.Own ?? report?.Configuration;
            if (offer is not null) known.Add((peers.NameOf(member.Node), offer));
        }

        // A borrowed configuration still applies after its node has left.
        if (Borrowed is not null && known.TrueForAll(one => one.Node != Borrowed.From))
            known.Add((Borrowed.From, Borrowed.Offer));

        return known;
    }

    /// <summary>Makes a configuration the active one.</summary>
    /// <param name="document">The document.</param>
    /// <param name="proposed">What its reader made of it, whatever version it had then.</param>
    /// <param name="origin">Who made it.</param>
    /// <param name="ancestors">Versions before it, as far as they are not kept here.</param>
    public void Adopt(ConfigurationDocument document, ProposedConfiguration proposed, ConfigurationOrigin origin,
        ImmutableArray<ConfigurationAncestor> ancestors)
    {
        var before = running.Active.Version;
        origin = origin with { Actor = OneLine.Of(origin.Actor), Reason = OneLine.Of(origin.Reason) };
        // Serializing a large document again would delay heartbeats.
        documentText = proposed.Reading.Document!.Version == document.Version ? proposed.Text
            : ConfigurationText.WithVersion(proposed.Text.Span, document.Version);
        History = History.Adopt(document, origin.Actor, origin.At, origin.Reason, ancestors, documentText.Span);
        Given = null;
        Borrowed = null;
        var active = proposed.Reading.Active! with { Version = document.Version, Hash = History.Current!.Hash };
        Run(active, ReplicationMessages.ReplicationAppliedCause(active.Version.ToString()));
        events.Emit(EventKind.ConfigurationAdopted, EventSeverity.Info, options.LocalNode,
            ReplicationMessages.ReplicationApplied(
                options.LocalNode, active.Version.ToString(), before.ToString(), origin.Actor, origin.Reason));
    }

    /// <summary>Requests missing chunks again.</summary>
    public void RepeatFetches()
    {
        if (step.At < NextDeadline) return;
        if (fetch is { } wanted && step.At >= wanted.AskAgain)
        {
            if (step.At - wanted.Progress > FetchTimeout
                && events.MayComplain(EventKind.ConfigurationRefused, wanted.Peer, out var more))
            {
                events.Warn(EventKind.ConfigurationRefused, wanted.Peer,
                    ReplicationMessages.ReplicationStalled(wanted.Peer, wanted.Version.ToString(), more));
            }

            documents.Ask(wanted);
        }
    }

    /// <summary>A member asks for pieces of a document.</summary>
    public void AnswerFetch(Peer from, in HeartbeatMessage message)
    {
        if (!reader.TryRead(message, EngineJson.Default.ConfigurationRequest, from, out var request)
            || request.Missing.IsDefault) return;
        var (version, hash, asked) = Given is { } given && given.Hash == request.Hash
            ? (given.Version, given.Hash, given.Text)
            : Borrowed is { } other && other.Offer.Hash == request.Hash
            ? (other.Offer.Version, other.Offer.Hash, other.Text)
            : (OwnOffer.Version, OwnOffer.Hash, DocumentText);
        if (!asked.IsEmpty) documents.Answer(from, request, version, hash, asked);
    }

    /// <summary>
    /// A piece of a document has come: of the configuration, or of one that an operator gave to a member.
    /// </summary>
    public void ReceiveChunk(Peer from, in HeartbeatMessage message)
    {
        if (documents.ReadChunk(from, message) is not { } chunk) return;
        var isConfiguration = fetch?.Awaits(from.Name, chunk) == true;
        var wanted = isConfiguration ? fetch : book.Awaited?.Fetch;
        if (wanted?.Awaits(from.Name, chunk) != true || documents.Take(wanted, chunk) is not { } text) return;
        var heldBefore = isConfiguration || book.Awaited!.Message.Command.Kind == CommandKind.RollBack;
        documents.Read(wanted, text, heldBefore, History.Current?.Document);
    }

    /// <summary>A document has been read.</summary>
    /// <returns>False when it is not the one that is fetched: another was wanted meanwhile, or an operator gave
    /// it.</returns>
    public bool Take(DocumentRead read)
    {
        if (fetch is not { } wanted || wanted.Reading != read.Number) return false;
        fetch = null;
        TakeDocument(wanted, read.Proposed);
        return true;
    }

    private void Follow(HeldContent? wanted)
    {
        if (wanted is not { Offer: var offer } || RunsFor(offer)
            || (Refusal is not null && Refusal.Version == offer.Version && Refusal.Hash == offer.Hash))
        {
            fetch = null;
            return;
        }

        if (Borrowed is { } returned && ConfigurationChoice.IsSame(OwnOffer, offer))
        {
            fetch = null;
            Borrowed = null;
            Run(returned.Own, ReplicationMessages.ReplicationRestoredCause(options.LocalNode));
            return;
        }

        if (fetch is not null && fetch.Version == offer.Version && fetch.Hash == offer.Hash
            && FindPeer(views.Current!, fetch.Peer) is not null) return;
        if (FindPeer(views.Current!, wanted.Node) is null) return;
        fetch = new ConfigurationFetch(wanted.Node, offer.Version, offer.Hash, step.At);
        documents.Ask(fetch);
    }

    private Peer? FindPeer(MembershipView among, string name) =>
        peers.FirstOrDefault(peer => peer.Name == name && among.Contains(peer.Member));

    // A borrowed configuration is adopted permanently once the conflict has ended.
    private bool RunsFor(ConfigurationOffer offer) => (Borrowed is null || conflicts.Current is not null)
        && ConfigurationChoice.IsSame(OfferOf(running.Active), offer);

    private static ConfigurationOffer OfferOf(ActiveConfiguration active) => new(active.Version, active.Hash, []);

    // A configuration is applied completely or not at all.
    private void TakeDocument(ConfigurationFetch fetched, ProposedConfiguration proposed)
    {
        var (reading, version, hash) = (proposed.Reading, fetched.Version, fetched.Hash);
        var from = peers.First(peer => peer.Name == fetched.Peer);
        var why = reading.Document is null ? ProposedConfiguration.FirstErrors(reading)
            : reading.Document.Version != version || reading.Active!.Hash != hash
                ? ReplicationMessages.ReplicationIncompatible(options.LocalNode).Text : null;
        if (why is not null)
        {
            Refusal = new ConfigurationRefusal(version, hash, why);
            step.Report();
            events.Emit(EventKind.ConfigurationRefused, EventSeverity.Error, options.LocalNode,
                ReplicationMessages.ReplicationRejected(
                    options.LocalNode, version.ToString(), from.Name, running.Active.Version.ToString(), why));
            return;
        }

        if (conflicts.Current is not null || version <= OwnOffer.Version)
        {
            Borrow(from, reading, proposed.Text);
            return;
        }

        var origin = from.Report?.Origin ?? new ConfigurationOrigin(from.Name, step.Now.Wall, "");
        Adopt(reading.Document!, proposed, origin, from.Report?.Configuration?.Ancestors ?? []);
    }

    private void Borrow(Peer from, ConfigurationReading reading, ReadOnlyMemory<byte> text)
    {
        var (document, active) = (reading.Document!, reading.Active!);
        var offer = from.Report?.Configuration is { } sent && ConfigurationChoice.IsSame(sent, OfferOf(active))
            ? sent : OfferOf(active);
        var difference = History.Current is { } own
            ? BorrowedConfiguration.Describe(options.LocalNode, own.Document, from.Name, document, conflicts.IsOfFiles)
            : ReplicationMessages.ReplicationBorrowed(options.LocalNode, from.Name, document.Version.ToString());
        Borrowed = new BorrowedConfiguration(from.Name, offer, text, Borrowed?.Own ?? running.Active, difference.Text);
        Run(active, ReplicationMessages.ReplicationBorrowedCause(from.Name));
        events.Warn(EventKind.FilesDiffer, "configuration", difference);
    }

    private void Run(ActiveConfiguration active, TransitionCause cause)
    {
        running.Active = active;
        Refusal = null;
        quorum.Configure();
        fencing.Configure();
        foreach (var peer in peers)
        {
            if (peer.Report is { } report && cluster.RunsTheSame(report)) fencing.JudgeProtection(peer, report.Safety);
        }

        local.Adopt(active.Groups, active.Model.Options.StopOrphanResources, step.At, step.Effects);
        intents.LeaveAlone();
        local.DropPendingOrders();
        checks.Configure();
        step.Effects.Add(new StoreConfiguration(History) { Active = active });
        step.Cause = cause;
        step.ReportDue = step.DecisionDue = isDue = true;
        step.Show();
    }
}
