using Ha.Api.Access.Tokens;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Access.Security;

/// <summary>Finds the holder of a bearer token: a session, a named API token or one of the cluster's own.</summary>
internal sealed class TokenHolders(TokenStore tokens, UserStore users, Sessions sessions, TimeProvider clock)
{
    /// <summary>The holder at this moment; null if the token is not valid.</summary>
    public TokenHolder? Of(string token) => Find(token, tokens.ScopeOf);

    /// <summary>The same for a request, whose token may have been written to this node's file a moment ago.</summary>
    public TokenHolder? Authenticate(string token) => Find(token, tokens.Authenticate);

    private TokenHolder? Find(string token, Func<string, TokenScope?> scopeOf)
    {
        if (Sessions.IsSessionToken(token)) return sessions.HolderOf(token);
        var hash = Secrets.HashOf(token);
        if (users.WithTokenHash(hash) is { } named)
        {
            return named.ExpiresAt <= clock.GetUtcNow().ToMicroseconds() ? null
                : new(named.Name, named.RightsOf()) { Limit = named.Limit };
        }
        return scopeOf(hash) is { } scope
            ? new(scope.Actor, scope == TokenScope.Fencing ? Rights.All : Rights.OfFirstToken) : null;
    }
}
