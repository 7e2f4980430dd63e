using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Configuration;

/// <summary>Keeps this node's configuration history, and fetches and adopts the configurations of peers.</summary>
internal sealed class ConfigurationReplication(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    RunningConfiguration running, DocumentExchange documents, ConfigurationConflicts conflicts,
    ConfigurationActivation activation)
{
    /// <summary>After this time without progress, a transfer fails or is reported.</summary>
    public static readonly TimeSpan FetchTimeout = TimeSpan.FromSeconds(10);

    private ConfigurationFetch? fetch;

    // What the peer said of the fetched version. By the end of the transfer, its report may describe a later one.
    private (ConfigurationOffer Offer, ConfigurationOrigin? Origin) announced;
    private ReadOnlyMemory<byte> documentText;
    private ConfigurationOffer? ownOffer;
    private ConfigurationVersion shared = ConfigurationVersion.None;

    public ConfigurationHistory History { get; private set; } = options.History;

    /// <summary>The newer configuration that this node cannot run; null when there is none.</summary>
    public ConfigurationRefusal? Refusal { get; private set; }

    /// <summary>Another node's configuration that this node runs during a conflict.</summary>
    public BorrowedConfiguration? Borrowed { get; private set; }

    /// <summary>A document that was submitted to this node, for the coordinator to fetch.</summary>
    public SubmittedDocument? Given { get; set; }

    public ConfigurationOffer OwnOffer =>
        (ownOffer ??= History.Offer(shared)) ?? OfferOf(Borrowed?.Own ?? running.Active);

    public ConfigurationOrigin? Origin => History.Current is { } current
        ? new(current.Actor, current.At, current.Reason) : null;

    public MonotonicTime NextDeadline => fetch?.RetryAt ?? MonotonicTime.Never;

    private ReadOnlyMemory<byte> DocumentText
    {
        get
        {
            if (documentText.IsEmpty && History.Current is { } current)
                documentText = ConfigurationText.Write(current.Document);
            return documentText;
        }
    }

    /// <summary>Each member's own version. Among equal versions, the coordinator's comes first.</summary>
    public List<(string Node, ConfigurationOffer Offer)> MemberOffers()
    {
        var known = new List<(string Node, ConfigurationOffer Offer)>();
        foreach (var member in nodes.AgreedView.Members.OrderByDescending(member =>
            member.Node == nodes.AgreedView.Coordinator))
        {
            var report = nodes.Find(member.Node)?.Report;
            var offer = member.Node == nodes.LocalIndex ? OwnOffer : report?.Own ?? report?.Configuration;
            if (offer is not null) known.Add((nodes.NameOf(member.Node), offer));
        }

        // A borrowed configuration still applies after its node has left.
        if (Borrowed is not null && known.TrueForAll(one => one.Node != Borrowed.From))
            known.Add((Borrowed.From, Borrowed.Offer));

        return known;
    }

    /// <summary>Shortens this node's offer once every node has its version.</summary>
    public void NoteShared(List<(string Node, ConfigurationOffer Offer)> known)
    {
        if (known.Count == nodes.Names.Length && shared != OwnOffer.Version
            && known.TrueForAll(one => ConfigurationChoice.IsSame(one.Offer, OwnOffer)))
            (shared, ownOffer) = (OwnOffer.Version, null);
    }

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
        ownOffer = null;
        Given = null;
        Borrowed = null;
        var active = proposed.Reading.Active! with { Version = document.Version, Hash = History.Current!.Hash };
        Run(active, ReplicationMessages.ReplicationAppliedCause(active.Version.ToString()));
        events.Emit(EventKind.ConfigurationAdopted, EventSeverity.Info, nodes.LocalName,
            ReplicationMessages.ReplicationApplied(
                nodes.LocalName, active.Version.ToString(), before.ToString(), origin.Actor, origin.Reason));
    }

    /// <summary>The active configuration, to return to later; null if this node has no document.</summary>
    public ProposedConfiguration? AsProposal() =>
        History.Current is { } current ? new(new(current.Document, running.Active, []), DocumentText) : null;

    public void RepeatFetches()
    {
        if (fetch is { } wanted && step.At >= wanted.RetryAt)
        {
            if (step.At - wanted.Progress > FetchTimeout
                && events.MayRepeat(EventKind.ConfigurationRefused, wanted.Peer, out var more))
            {
                events.Warn(EventKind.ConfigurationRefused, wanted.Peer,
                    ReplicationMessages.ReplicationStalled(wanted.Peer, wanted.Version.ToString(), more));
            }

            documents.SendRequest(wanted);
        }
    }

    public void ServeFetch(Peer from, ConfigurationRequest request)
    {
        if (request.Missing.IsDefault) return;
        var (version, hash, requested) = Given is { } given && given.Hash == request.Hash
            ? (given.Version, given.Hash, given.Text)
            : Borrowed is { } other && other.Offer.Hash == request.Hash
            ? (other.Offer.Version, other.Offer.Hash, other.Text)
            : (OwnOffer.Version, OwnOffer.Hash, DocumentText);
        if (!requested.IsEmpty) documents.Serve(from, request, version, hash, requested);
    }

    /// <returns>False if it is not the document that is being fetched.</returns>
    public bool Take(DocumentRead read)
    {
        if (fetch is not { } wanted || wanted.Reading != read.Number) return false;
        fetch = null;
        TakeDocument(wanted, read.Proposed);
        return true;
    }

    /// <returns>False if the chunk does not belong to the configuration that is being fetched.</returns>
    public bool Take(Peer from, ConfigurationChunk chunk)
    {
        if (fetch is not { } wanted || !wanted.Awaits(from.Name, chunk)) return false;
        if (documents.Take(wanted, chunk) is { } text)
            documents.Read(wanted, text, heldBefore: true, History.Current?.Document);
        return true;
    }

    /// <summary>Fetches a configuration unless this node runs it or has rejected it. Null cancels a transfer.</summary>
    public void Follow(HeldContent? wanted)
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
            Run(returned.Own, ReplicationMessages.ReplicationRestoredCause(nodes.LocalName));
            return;
        }

        if (fetch is not null && fetch.Version == offer.Version && fetch.Hash == offer.Hash
            && FindPeer(nodes.AgreedView, fetch.Peer) is not null) return;
        if (FindPeer(nodes.AgreedView, wanted.Node) is not { } holder) return;
        announced = (offer, holder.Report?.Origin);
        fetch = new ConfigurationFetch(wanted.Node, offer.Version, offer.Hash, step.At);
        documents.SendRequest(fetch);
    }

    private Peer? FindPeer(MembershipView among, string name) =>
        nodes.Peers.FirstOrDefault(peer => peer.Name == name && among.Contains(peer.Member));

    // A borrowed configuration is adopted permanently once the conflict has ended.
    private bool RunsFor(ConfigurationOffer offer) => (Borrowed is null || conflicts.Current is not null)
        && ConfigurationChoice.IsSame(OfferOf(running.Active), offer);

    private static ConfigurationOffer OfferOf(ActiveConfiguration active) => new(active.Version, active.Hash, []);

    // A configuration is applied completely or not at all.
    private void TakeDocument(ConfigurationFetch fetched, ProposedConfiguration proposed)
    {
        var (reading, version, hash) = (proposed.Reading, fetched.Version, fetched.Hash);
        var from = nodes.Peers.First(peer => peer.Name == fetched.Peer);
        var why = reading.Document is null ? ProposedConfiguration.FirstErrors(reading)
            : reading.Document.Version != version || reading.Active!.Hash != hash
                ? ReplicationMessages.ReplicationIncompatible(nodes.LocalName).Text : null;
        if (why is not null)
        {
            Refusal = new ConfigurationRefusal(version, hash, why);
            step.RequestReport();
            events.Emit(EventKind.ConfigurationRefused, EventSeverity.Error, nodes.LocalName,
                ReplicationMessages.ReplicationRejected(
                    nodes.LocalName, version.ToString(), from.Name, running.Active.Version.ToString(), why));
            return;
        }

        // A merge of two sides is adopted by both, even while a third one differs.
        var isSuccessor = announced.Offer.Ancestors.Contains(new(OwnOffer.Version, OwnOffer.Hash));
        if ((conflicts.Current is not null && !isSuccessor) || version <= OwnOffer.Version)
        {
            Borrow(from, reading, proposed.Text);
            return;
        }

        var origin = announced.Origin ?? new ConfigurationOrigin(from.Name, step.Now.Wall, "");
        Adopt(reading.Document!, proposed, origin, announced.Offer.Ancestors);
    }

    private void Borrow(Peer from, ConfigurationReading reading, ReadOnlyMemory<byte> text)
    {
        var (document, active, offer) = (reading.Document!, reading.Active!, announced.Offer);
        var difference = History.Current is { } own
            ? BorrowedConfiguration.Describe(nodes.LocalName, own.Document, from.Name, document, conflicts.IsOfFiles)
            : ReplicationMessages.ReplicationBorrowed(nodes.LocalName, from.Name, document.Version.ToString());
        Borrowed = new BorrowedConfiguration(from.Name, offer, text, Borrowed?.Own ?? running.Active, difference.Text);
        Run(active, ReplicationMessages.ReplicationBorrowedCause(from.Name),
            History.Current is null ? null : new(nodes.LocalName, History, from.Name, document, offer));
        events.Warn(EventKind.FilesDiffer, "configuration", difference);
    }

    private void Run(ActiveConfiguration active, TransitionCause cause, ConfigurationSides? sides = null)
    {
        Refusal = null;
        activation.Activate(active, History, cause, sides);
    }
}
