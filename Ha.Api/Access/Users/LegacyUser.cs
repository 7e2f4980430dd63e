using System.Text.Json.Serialization;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>The users as the release db4ea691 stores and sends them. That release rejects unknown fields.</summary>
/// <param name="People">The users, removed ones included.</param>
/// <param name="Asks">Whether a receiver with a different list replies with it.</param>
internal sealed record LegacyUsers(ImmutableArray<LegacyUser> People, bool Asks = false);

/// <summary>One user of that release.</summary>
/// <param name="Rights">Names of the permissions, separated by commas.</param>
/// <param name="Sha256">Hash of the token; empty for a removed user.</param>
/// <param name="TokenSince">When the token was created, microseconds since 1970.</param>
/// <param name="ChangedAt">Stamp of the last change; that release keeps the record with the greater one.</param>
internal sealed record LegacyUser(string Id, string Name, string Rights, string Sha256, long TokenSince, long ChangedAt)
{
    [JsonIgnore]
    public bool IsRemoved => Sha256.Length == 0;

    public bool Has(Right right) => Rights.Split(',').Contains(right.ToString());

    public bool Differs(LegacyUser other) => (Name, Rights, Sha256) != (other.Name, other.Rights, other.Sha256);
}
