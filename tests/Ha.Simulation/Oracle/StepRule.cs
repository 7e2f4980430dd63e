using System.Globalization;
using System.Text;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine.Controller;
using Ha.Core.Protocol.Packets;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>What the effects of one step must look like, whatever happens.</summary>
public sealed class StepRule(ClusterRecords cluster, HandsOffRule handsOff, ConfigurationRule configuration,
    ConfirmationRule confirmations) : SafetyRule(cluster)
{
    /// <summary>
    /// More events than this in a minute of one life, for each node of the cluster, fill disks instead of telling a
    /// story. What operations, transitions and groups tell is not among them: no packet causes it.
    /// </summary>
    public const int EventsPerMinuteLimit = 120;

    /// <summary>The most of all kinds: resources that fail as fast as they can be restarted are told singly.</summary>
    public const int AllEventsPerMinuteLimit = 2 * EventsPerMinuteLimit;

    private const int WireCheckEvery = 64;
    private readonly WireCheck wire = new(cluster.Profile.Keys(other: false), cluster.Profile.InnerAuth);
    private readonly WireCheck otherWire = new(cluster.Profile.Keys(other: true), cluster.Profile.InnerAuth);
    private long datagramsSeen;

    /// <summary>One step is done; its effects are looked at before they are carried out.</summary>
    /// <param name="now">World time.</param>
    /// <param name="node">Whose step.</param>
    /// <param name="input">What the step was given.</param>
    /// <param name="effects">What it asked for.</param>
    /// <param name="replayed">True when the input was an intruder's packet of an older life of its sender.</param>
    public void StepDone(long now, int node, ClusterInput input, EffectList effects, bool replayed)
    {
        if (effects.Count == 0 && input is not OperatorCommanded) return;
        var responses = 0;
        var events = 0;
        var datagrams = 0;
        foreach (var effect in effects.Items)
        {
            if (Nodes[node].HaltSeen) Fail("halt is last", now, $"{Name(node)} has effects after its halt");
            switch (effect)
            {
                case RespondToCommand response:
                    responses++;
                    CheckAnswer(now, node, input, response);
                    break;
                case Halt:
                    Nodes[node].HaltSeen = true;
                    break;
                case AppendEvent append:
                    events++;
                    CheckEvent(now, node, append.Event);
                    break;
                case SendDatagram send:
                    if (!IsLaterPiece(send.Datagram.Span)) datagrams++;
                    CheckDatagram(now, node, send);
                    break;
                case RunOperation run when replayed:
                    Fail("S6 replay", now,
                        $"{Name(node)} runs {run.Kind} of {run.Resource.Id} because of a replayed packet");
                    break;
            }
        }

        // Its own event about the replay goes to the peers' journals; nothing else may follow from it.
        if (replayed && datagrams > events)
            Fail("S6 replay", now, $"{Name(node)} answers a replayed packet of an older life"
                + string.Concat(effects.Items.ToArray().Select(effect => effect switch
                {
                    SendDatagram send => $", sends {TypeOf(send)}",
                    AppendEvent append => $", tells {append.Event.Kind}",
                    _ => "",
                })));
        var expected = input is OperatorCommanded ? 1 : 0;
        if (responses != expected)
            Fail("answers", now,
                $"{Name(node)} gave {responses} answers to {input.GetType().Name}, expected {expected}");
    }

    private static string TypeOf(SendDatagram send)
    {
        var text = send.Datagram.Span;
        var type = text[(text.IndexOf("(0)t="u8) + 5)..];
        return Encoding.ASCII.GetString(type[..Math.Max(0, type.IndexOf((byte)','))]);
    }

    private void CheckAnswer(long now, int node, ClusterInput input, RespondToCommand response)
    {
        if (input is OperatorCommanded commanded && commanded.Ticket != response.Ticket)
            Fail("answers", now, $"{Name(node)} answers ticket {response.Ticket}, asked was {commanded.Ticket}");
        if ((response.Answer.OperationId is null) == (response.Answer.Rejection is null))
            Fail("answers", now, $"{Name(node)}'s answer is neither or both of accepted and refused");
        if (response.Answer.Rejection is { Detail.Length: 0 } refused)
            Fail("answers", now, $"{Name(node)} refuses with {refused.Code} without saying what to do");
        if (input is OperatorCommanded { Command.Document: { } document } && response.Answer.OperationId is not null
            && !configuration.IsWritten(ConfigurationText.Read(document.Span)))
            Fail("S5 mistaken document", now, $"{Name(node)} accepts a configuration with mistakes");
        if (input is OperatorCommanded { Command: var command } && response.Answer.OperationId is not null
            && !OperatorModel.IsWellFormed(command, Profile))
        {
            Fail("answers", now, $"{Name(node)} accepts a malformed {command.Kind} command");
        }
    }

    /// <summary>A node ends; what its last step asked for before that, as another configuration, is done.</summary>
    public void Halts(long now, int node, Halt halt)
    {
        var books = Nodes[node];
        if (!books.ShutdownAsked)
            Fail("halt unasked", now, $"{Name(node)} halts though nobody asked it to: {halt.Detail}");

        Coverage.Reach(halt.Clean ? CoverageMark.HolderLeftCleanly : CoverageMark.LeftUnclean);
        if (!halt.Clean) return;
        for (var resource = 0; resource < Places.Length; resource++)
        {
            if (books.UnderWay[resource] is { } kind and (OperationKind.Start or OperationKind.Stop))
                Fail("halt clean", now, $"{Name(node)} halts during {kind} of {Places[resource].Id}");
            if (!books.MayBeActive[resource] || Profile.Lies || handsOff.IsLeftAlone(Places[resource].Group)) continue;
            Fail("halt clean", now,
                $"{Name(node)} says it left cleanly, but {Places[resource].Id} may be active there");
        }
    }

    private void CheckEvent(long now, int node, ClusterEvent happened)
    {
        var books = Nodes[node];
        if (happened.Sentence.Length == 0 || happened.Subject.Length == 0)
            Fail("events", now, $"{Name(node)}: event {happened.Kind} without sentence or subject");
        // What its peers tell it is their volume.
        if (happened.Node != Name(node)) return;
        Coverage.Saw(happened.Kind);
        CheckEventNumber(now, node, happened);
        if (happened.Kind == EventKind.AuthorityLost) books.GivesUp = true;
        if (happened.Kind == EventKind.ViewInstalled)
            books.Members = happened.Data["members"].Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);
        if (happened.Kind == EventKind.TransitionStarted)
        {
            books.DecidesAlone = happened.Data.ContainsKey(ServiceGuard.WithoutNodes);
            // A view does not prove that the reports of its members have arrived; a plan for all of them does.
            foreach (var member in books.DecidesAlone ? [] : books.Members) books.PlannedWithAt[member] = now;
        }

        if (happened.Kind == EventKind.ConfigurationConflict)
        {
            configuration.ConflictReported(now);
            Coverage.Reach(CoverageMark.ConflictReported);
        }

        if (happened.Kind == EventKind.FencingNeedsAttention) confirmations.NoteAttention(now, node, happened);
        CountEvent(now, node, happened.Kind);
    }

    // The more resources there are, the more of them fail together and are started again.
    private int EventsOfAllLimit => AllEventsPerMinuteLimit * Nodes.Length * Math.Max(6, Places.Length) / 6;

    private void CountEvent(long now, int node, EventKind kind)
    {
        var books = Nodes[node];
        var minute = now / Micros.Minute;
        if (minute != books.MinuteOfEvents)
            (books.MinuteOfEvents, books.EventsInMinute, books.AllEventsInMinute) = (minute, 0, 0);
        books.AllEventsInMinute++;
        if (!(kind is >= EventKind.TransitionStarted and <= EventKind.ResourceProbed)) books.EventsInMinute++;
        if (books.EventsInMinute <= EventsPerMinuteLimit * Nodes.Length
            && books.AllEventsInMinute <= EventsOfAllLimit) return;
        Fail("S13 event volume", now,
            $"{Name(node)} wrote {books.AllEventsInMinute} events in a minute, {books.EventsInMinute} of them not of "
            + $"its operations, last {kind}");
    }

    private void CheckEventNumber(long now, int node, ClusterEvent happened)
    {
        var slash = happened.Id.LastIndexOf('/');
        var own = $"{Name(node)}/{Nodes[node].Generation}";
        if (slash < 0 || !happened.Id.AsSpan(0, slash).SequenceEqual(own)
            || !long.TryParse(
                happened.Id.AsSpan(slash + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            throw Broken("events", now, $"event id {happened.Id} is not {own}/number");
        }

        if (number <= Nodes[node].LastEventNumber)
            Fail("events", now, $"event {happened.Id} after number {Nodes[node].LastEventNumber}");
        Nodes[node].LastEventNumber = number;
    }

    // A long message is several datagrams: the first counts.
    private static bool IsLaterPiece(ReadOnlySpan<byte> datagram)
    {
        var field = "(0)pi="u8;
        var at = datagram.IndexOf(field);
        return at >= 0 && datagram[at + field.Length] != (byte)'0';
    }

    // Only views and requests for reports may be readable.
    private static bool IsClearText(ReadOnlySpan<byte> datagram)
    {
        var field = "(0)t=ha_"u8;
        if (datagram.IndexOf(field) is not (>= 0 and var at)) return false;
        var type = datagram[(at + field.Length)..];
        return !type.StartsWith("enc_"u8) && !type.StartsWith("ses_"u8) && !type.StartsWith("view"u8)
            && !type.StartsWith("ask,"u8);
    }

    private void CheckDatagram(long now, int node, SendDatagram send)
    {
        var bytes = send.Datagram.Span;
        if (send.MediaMask == 0 || send.MediaMask >= 1UL << Profile.Media)
            Fail("datagram", now, $"{Name(node)} sends over media {send.MediaMask:x}, there are {Profile.Media}");
        if (bytes.Length is 0 or > 65_507) Fail("datagram", now, $"{Name(node)} sends {bytes.Length} bytes");
        if (Profile.Method != AuthenticationMethod.Crc && IsClearText(bytes))
            Fail("datagram", now, $"{Name(node)} sends a message in clear text although all nodes can decrypt");
        // Taking every packet apart once more would cost more than the engine's own work.
        if (++datagramsSeen % WireCheckEvery == 0 && wire.FindFault(bytes) is { } fault
            && otherWire.FindFault(bytes) is not null)
        {
            Fail("datagram", now, $"{Name(node)} sends {bytes.Length} bytes: {fault}");
        }

        var at = bytes.IndexOf("(0)hg="u8);
        if (at < 0) return;
        var text = bytes[(at + 6)..];
        var comma = text.IndexOf((byte)',');
        if (comma < 0 || !uint.TryParse(text[..comma], NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var hg)
            || hg != Nodes[node].Generation)
        {
            Fail("S6 generation", now, $"{Name(node)} sends a generation that is not {Nodes[node].Generation:x}");
        }
    }
}
