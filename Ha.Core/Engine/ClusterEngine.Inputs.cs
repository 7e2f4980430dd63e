namespace Ha.Core.Engine;

// Passes each input to the components that it concerns.
public sealed partial class ClusterEngine
{
    private void Handle(ClusterInput input) => _ = input switch
    {
        PacketReceived packet => HandlePacket(packet),
        TimeAdvanced => HandleTime(),
        LoadSampled load => HandleLoad(load),
        ResourceInput ofResource => executor.Handle(ofResource),
        FencingInput ofFencing => fencing.Handle(ofFencing),
        SendSideMessage side => Handled.By(transport.Send, side),
        OwnAddressFound => Handled.By(membership.NoteOwnAddress),
        MediumChanged medium => Handled.By(membership.ChangeMedium, medium),
        ProbeAnswered response => Handled.By(membership.Note, response),
        ProbeWithheld => Handled.By(membership.NoteWithheldProbe),
        AddressServed served => Handled.By(membership.Served.Note, served),
        RequestsFailed failed => Handled.By(membership.Served.Note, failed),
        SightingsChanged seen => Handled.By(membership.Sightings.Note, seen),
        WitnessVoted vote => Handled.By(controller.Lease.Note, vote),
        GateChanged gate => Handled.By(controller.Lease.Note, gate),
        MoveVerified verified => Handled.By(controller.Commands.Note, verified),
        ServerChangeObserved observed => Handled.By(controller.Placement.Servers.Note, observed),
        OperatorCommanded commanded => Handled.By(commands.Respond, commanded),
        ConfigurationTried tried => Handled.By(configuration.Changes.Take, tried),
        ShutdownRequested shutdown => Handled.By(lifecycle.Stop, shutdown.HostStaysUp),
        StallExpected pause => Handled.By(Expect, pause),
        LoopStalled stall => Handled.By(BeginStall, stall),
        StallDrained => Handled.By(EndStall),
        DocumentRead read => Handled.By(Take, read),
        VrrpElected elected => Handled.By(Note, elected),
        ShellReported report => Handled.By(Note, report),
        ConditionSeen condition => Handled.By(Note, condition),
    };

    private Handled HandlePacket(PacketReceived packet)
    {
        Receive(packet);
        if (transport.Identity.Address.IsReached) membership.NoteOwnAddress();
        return default;
    }

    private Handled HandleTime()
    {
        if (!step.IsStalled) AdvanceTime();
        return default;
    }

    private Handled HandleLoad(LoadSampled load)
    {
        transport.Sender.SetLoad(load.LoadAverage.Span);
        return default;
    }

    private void Expect(StallExpected pause)
    {
        membership.Stalls.Expect(pause);
        if (pause == StallExpected.Restart) controller.Lease.ExpectRestart();
    }

    private void BeginStall(LoopStalled stall)
    {
        membership.Note(stall);
        fencing.DiscountStall(stall.Gap);
        executor.DiscountStall();
        recall.Note(stall);
    }

    private void EndStall()
    {
        if (fencing.EvaluateStall(membership.Stalls.End()) is { } loss) controller.Release(loss);
        membership.SendHeartbeat();
    }

    private void Take(DocumentRead read)
    {
        if (configuration.Take(read) is { } ready) commands.Begin(ready.OperationId, ready.Command, ready.RequestedAt);
    }

    private void Note(VrrpElected elected)
    {
        membership.Note(elected);
        controller.Note(elected);
    }

    private void Note(ShellReported report)
    {
        stepDown.NoteConflict(report);
        recall.Note(report);
        transport.Events.Emit(report.Kind, report.Severity, report.Subject, report.Message, data: report.Data);
    }

    private void Note(ConditionSeen condition)
    {
        if (executor.NoteCondition(condition)) controller.NoteLink(isBack: condition.WaitsFor.IsNone);
    }

    private void Receive(PacketReceived packet)
    {
        if (transport.Receive(packet, out var message) is not { Peer: var peer } arrival) return;
        if (arrival.Generation != peer.Generation)
        {
            membership.BeginGeneration(arrival, message);
            controller.NoteRestart(peer);
        }

        if (message.Type.SequenceEqual(MessageTypes.Lease))
        {
            controller.Lease.Receive(peer, message);
            return;
        }

        if (!transport.TryDeliver(arrival, ref message)) return;
        var type = message.Type;
        if (type.SequenceEqual(MessageTypes.Status))
        {
            if (membership.ReceiveHeartbeat(arrival, message)) fencing.NoteHeartbeat(peer, message);
        }
        else if (type.SequenceEqual(MessageTypes.ShutdownDone))
        {
            if (membership.ReceiveLeave(peer)) fencing.NoteLeave(peer, message);
        }
        else if (type.SequenceEqual(ClusterMessageTypes.View))
        {
            if (membership.ReceiveView(peer, message) is { } change) BeginView(change);
        }
        else if (type.SequenceEqual(ClusterMessageTypes.ViewAck))
        {
            if (membership.ReceiveAcknowledgement(peer, message) is not { } change) return;
            BeginView(change);
            membership.Commit();
        }
        else if (type.SequenceEqual(ClusterMessageTypes.Report)) reports.Receive(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ReportChanges)) reports.ReceiveChanges(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.Order)) controller.ReceiveActions(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.Command)) commands.Receive(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ConfigurationChunk)) configuration.ReceiveChunk(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ConfigurationRequest))
            configuration.ReceiveRequest(peer, message);
        else controller.Sharing.Receive(peer, message);
    }
}
