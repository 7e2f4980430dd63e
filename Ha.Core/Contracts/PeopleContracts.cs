namespace Ha.Core.Contracts;

/// <summary>What somebody with a token may do. Each right stands for itself; reading belongs to all of them.</summary>
public enum Right
{
    /// <summary>See everything but people, the record of what they did, and where alerts go.</summary>
    Read = 0,

    /// <summary>Move groups, standby, maintenance, servers behind HAProxy.</summary>
    Operate = 1,

    /// <summary>Switch nodes off, and say that one is off.</summary>
    Fence = 2,

    /// <summary>Change the cluster configuration and where alerts go: as good as root on every node.</summary>
    Configure = 3,

    /// <summary>Give tokens and rights to others, and read the record of what was done.</summary>
    Administer = 4,
}

/// <summary>Who asks, and what they may do.</summary>
/// <param name="Name">As it stands in events and in the record of what was done.</param>
/// <param name="Rights">What this token may do.</param>
public sealed record Caller(string Name, ImmutableArray<Right> Rights);

/// <summary>A dashboard session that its user has ended.</summary>
/// <param name="Session">Id of the session.</param>
public sealed record SignOut(string Session);

/// <summary>What an administrator says of a person or program: body of POST and PUT.</summary>
public sealed record PersonSettings
{
    /// <summary>1 to 64 letters, digits, spaces and <c>.@_-</c>; no two have the same.</summary>
    public required string Name { get; init; }

    /// <summary>
    /// What they may do besides reading; nobody gives a right that they do not have. Null: only read.
    /// </summary>
    public ImmutableArray<Right>? Rights { get; init; }
}

/// <summary>Somebody with a token of their own: a person or a program.</summary>
public sealed record Person
{
    /// <summary>Its id.</summary>
    public required string Id { get; init; }

    /// <summary>As it stands in events and in the record of what was done.</summary>
    public required string Name { get; init; }

    /// <summary>What they may do.</summary>
    public required ImmutableArray<Right> Rights { get; init; }

    /// <summary>When they got their present token, UTC.</summary>
    public required DateTimeOffset TokenSince { get; init; }

    /// <summary>Only in the answer that made it: nobody can read it again.</summary>
    public string? Token { get; init; }
}

/// <summary>Something that somebody did, or tried to do.</summary>
public sealed record AuditEntry
{
    /// <summary>Its number on this node; grows.</summary>
    public required long Id { get; init; }

    /// <summary>When, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Who: the name of the token.</summary>
    public required string Actor { get; init; }

    /// <summary>The address that the request came from.</summary>
    public required string From { get; init; }

    /// <summary>For whom a dashboard asked, as it says: the address of the browser. Null: nobody else.</summary>
    public string? For { get; init; }

    /// <summary>What was asked for, in words.</summary>
    public required string What { get; init; }

    /// <summary>Why, as the person said; null: no reason was given.</summary>
    public string? Reason { get; init; }

    /// <summary>Method and path of the request.</summary>
    public required string Request { get; init; }

    /// <summary>Status of the answer: 2xx was accepted, 403 was not allowed.</summary>
    public required int Status { get; init; }
}
