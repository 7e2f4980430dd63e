using System.Numerics;

namespace Ha.Core.Engine.Controller;

/// <summary>This node's requests for one lease, their votes, and the gate that a majority opens.</summary>
internal sealed class LeaseBallot(EngineStep step, NodeTable nodes, LeaseChannel channel)
{
    private readonly SetGate ask = new(GateOrder.Ask), renew = new(GateOrder.Renew), free = new(GateOrder.Free);
    private readonly AskWitness witness = new();
    private ulong firstSerial;
    private ulong granted;

    /// <summary>The last request.</summary>
    public LeaseMessage Request { get; private set; }

    public ImmutableArray<string> Addresses { get; set; } = [];

    public MonotonicTime SentAt { get; private set; } = MonotonicTime.LongAgo;

    public MonotonicTime OpenUntil { get; private set; } = MonotonicTime.LongAgo;

    public MonotonicTime RespondedAt { get; private set; } = MonotonicTime.LongAgo;

    public MonotonicTime RefusedAt { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>The voters that have responded to the last request in time.</summary>
    public ulong Prompt { get; private set; }

    public bool IsOpen => step.At < OpenUntil;

    /// <summary>Whether the last request has a majority. The votes for a withdrawal never expire.</summary>
    public bool HasMajority => BitOperations.PopCount(granted) >= channel.Needed;

    /// <summary>Whether a voter has responded to one of the last two requests.</summary>
    public bool HasContact => step.At - RespondedAt < Request.Times.Interval * 3 / 2;

    private bool OpensGate => Request.Verb is LeaseVerb.Hold or LeaseVerb.Take;

    /// <param name="isClosed">Arms the gate again, because its table may have been replaced.</param>
    public void Send(LeaseMessage request, bool isClosed)
    {
        request = request with { Requester = channel.LocalKey, Serial = channel.NextSerial() };
        if (request.Verb != LeaseVerb.Withdraw || Request.Verb != LeaseVerb.Withdraw)
            (firstSerial, granted) = (request.Serial, 0);
        (Request, SentAt, Prompt) = (request, step.At, 0);
        if (isClosed) Order(renew, nonce: 0);
        if (OpensGate) Order(ask, unchecked((uint)request.Serial));
        if (request is { Verb: LeaseVerb.Hold } && OpenUntil == MonotonicTime.LongAgo) Open();
        if (!nodes.LacksAddress) channel.Request(request, witness);
    }

    /// <returns>False if it responds to no request of this generation.</returns>
    public bool Note(int voter, in LeaseMessage response)
    {
        if (response.Serial > Request.Serial || response.Serial >> 32 != Request.Serial >> 32) return false;
        RespondedAt = step.At;
        if (response.Serial < firstSerial) return true;
        var isPrompt = response.Serial == Request.Serial && step.At - SentAt < Request.Times.Interval;
        if (isPrompt) Prompt |= NodeTable.Bit(voter);
        if (response.Verb == LeaseVerb.Refused)
        {
            RefusedAt = step.At;
        }
        else if (!HasMajority && (isPrompt || !OpensGate))
        {
            granted |= NodeTable.Bit(voter);
            if (HasMajority && OpensGate) Open();
        }

        return true;
    }

    /// <summary>Ignores the votes that are still on their way.</summary>
    public void Abandon() => (firstSerial, granted) = (ulong.MaxValue, 0);

    public void Free()
    {
        Order(free, nonce: 0);
        (Addresses, OpenUntil) = ([], MonotonicTime.LongAgo);
    }

    // An owner's first request needs no vote: no voter knows of its offer yet.
    private void Open()
    {
        OpenUntil = step.At + Request.Times.Gate;
        Order(renew, unchecked((uint)Request.Serial));
    }

    private void Order(SetGate order, uint nonce)
    {
        if (Addresses.IsEmpty) return;
        (order.Addresses, order.Nonce) = (Addresses, nonce);
        step.Effects.Add(order);
    }
}
