using System.Runtime.InteropServices;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Tokens;

/// <summary>
/// Owns the <see cref="TokenState"/> of the API token and the fencing token: applies changes of this node's files,
/// stores the result and replicates it.
/// </summary>
internal sealed class TokenStore : RecordReplicator<TokenRecord>
{
    private readonly Lock gate = new();
    private readonly TokenFiles files;
    private readonly ILogger log;
    private readonly Dictionary<string, string> faults = new(StringComparer.Ordinal);
    private volatile TokenState state = TokenState.Empty;
    private TokenState stored = TokenState.Empty;

    /// <param name="log">Must never receive a token.</param>
    /// <exception cref="InvalidDataException">There is a token file that must not or cannot be used.</exception>
    public TokenStore(ApiOptions options, AgentClient agent, TimeProvider clock, ILogger<TokenStore> log)
        : base(agent, PeerTopics.ClusterTokens, clock)
    {
        (files, this.log) = (new(options), log);
        if (options.TokenFile is null && !files.HasIssued(TokenScope.Api))
        {
            var token = Secrets.NewToken();
            // The token first: without it, the hash would admit no one.
            OwnerOnly.WriteFile(files.FirstTokenPath, Encoding.ASCII.GetBytes(token + "\n"));
            files.Write(TokenScope.Api, token, new(TokenScope.Api.Actor, Secrets.HashOf(token), clock.GetUtcNow()));
            log.TokenCreated(files.FirstTokenPath);
        }

        _ = files.ReadLocal(TokenScope.Api); // an unusable token stops the start
        Try(files.StatePath, () => state = stored = files.ReadState(), HeldUp);
        Refresh();
    }

    /// <summary>The scope of the valid token with this hash; null when there is none.</summary>
    public TokenScope? ScopeOf(string hash) => TokenScope.All.FirstOrDefault(scope =>
        CryptographicOperations.FixedTimeEquals(
            MemoryMarshal.AsBytes(hash.AsSpan()), MemoryMarshal.AsBytes(state.Accepted(scope.Name).AsSpan())));

    /// <summary>The same for a request, whose token may have been issued a moment ago.</summary>
    public TokenScope? Authenticate(string hash)
    {
        if (ScopeOf(hash) is { } scope) return scope;
        Refresh();
        return ScopeOf(hash);
    }

    /// <summary>Applies a renewal that was made on another node; true when its token is the valid one.</summary>
    public bool Apply(TokenRecord renewal)
    {
        lock (gate)
        {
            if (Commit(state.Renew(renewal.Id, renewal.Sha256, renewal.Stamp))) Announce();
            return state.Accepted(renewal.Id) == renewal.Sha256;
        }
    }

    /// <summary>Reads this node's files. The last token stays valid while a file is unusable.</summary>
    public void Refresh()
    {
        lock (gate)
        {
            var (next, now) = (state, Clock.GetUtcNow().ToMicroseconds());
            foreach (var scope in TokenScope.All)
            {
                // First the renewal: it has the time of the command, which may have run long before this start.
                Try(scope.HashFile, () => next = files.ReadIssued(scope) is { ForCluster: true } issued
                    ? next.Renew(scope.Name, issued.Sha256, issued.CreatedAt.ToMicroseconds()) : next,
                    log.TokenUnreadable);
                Try(scope.Name, () => next = next.WithLocal(scope.Name, files.ReadLocal(scope), now),
                    log.TokenUnreadable);
                if (next.Local.GetValueOrDefault(scope.Name) is { } local && local != next.Accepted(scope.Name)
                    && local != state.Local.GetValueOrDefault(scope.Name)) log.TokenStale(scope.Name);
            }

            if (Commit(next)) Announce();
        }
    }

    protected override Replica<TokenRecord> Read()
    {
        var present = state;
        return new([.. present.Renewed.Values], [.. present.Replaced]);
    }

    protected override bool Merge(Replica<TokenRecord> theirs)
    {
        lock (gate) return Commit(state.Merge(theirs));
    }

    protected override void HeldUp(string reason) => log.TokensNotStored(files.StatePath, reason);

    // A change applies even if the disk is full; each refresh retries the write.
    private bool Commit(TokenState next)
    {
        var before = state;
        state = next;
        if (TokenScope.All.Any(scope => before.Accepted(scope.Name) is { } old && old != next.Accepted(scope.Name)))
            log.TokenReplaced();
        if (before.Accepted(TokenScope.Api.Name) is { } first && first != next.Accepted(TokenScope.Api.Name))
            Try(files.FirstTokenPath, () => File.Delete(files.FirstTokenPath), HeldUp);
        if (next != stored)
        {
            Try(files.StatePath, () =>
            {
                files.WriteState(next);
                stored = next;
            }, HeldUp);
        }

        return next != before;
    }

    // Reports a fault once, not at each refresh.
    private void Try(string subject, Action access, Action<string> report)
    {
        try
        {
            access();
            faults.Remove(subject);
        }
        catch (Exception error) when (TokenFiles.IsFault(error))
        {
            if (faults.GetValueOrDefault(subject) != error.Message) report(error.Message);
            faults[subject] = error.Message;
        }
    }
}
