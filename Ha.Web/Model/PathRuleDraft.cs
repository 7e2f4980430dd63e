using static Ha.Web.Model.FormText;

namespace Ha.Web.Model;

public enum PathAccess
{
    Inherited,
    Added,
    Own,
    Public,
}

public enum PathTarget
{
    Inherited,
    Servers,
    Redirect,
}

/// <summary>A path rule in the service form.</summary>
public sealed class PathRuleDraft(PathRule rule)
{
    public string? Path { get; set; } = rule.Path;
    public PathAccess Kind { get; set; } = rule is { Access: null, ClientAuthorities: null }
        ? rule.Public == true ? PathAccess.Public : PathAccess.Inherited
        : rule.Public == true ? PathAccess.Own : PathAccess.Added;
    public AccessDraft Access { get; } = new(rule.Access ?? new());
    public string? ClientAuthorities { get; set; } = rule.ClientAuthorities;
    public PathTarget Target { get; set; } = rule.RedirectTo is not null ? PathTarget.Redirect
        : rule.Servers.IsEmpty ? PathTarget.Inherited : PathTarget.Servers;
    public RedirectDraft Redirect { get; } = new(rule.RedirectTo, rule.RedirectStatus, rule.RedirectExact);
    public List<ServerDraft> Servers { get; } =
        [.. rule.Servers.DefaultIfEmpty().Select(static server => new ServerDraft(server))];
    public bool StripPath { get; set; } = rule.StripPath ?? false;
    public string? AddPath { get; set; } = rule.AddPath;
    public string? CheckPath { get; set; } = rule.CheckPath;

    public bool HasAccess => Kind is PathAccess.Added or PathAccess.Own;

    public PathRule ToRule(string pointer, List<ProblemError> errors)
    {
        var (url, status, isExact) = Target == PathTarget.Redirect ? Redirect.ToFields(pointer, errors) : default;
        var result = new PathRule
        {
            Path = Required(Path, $"{pointer}/path", errors),
            Public = Kind is PathAccess.Own or PathAccess.Public ? true : null,
            Access = HasAccess && Access.IsSet ? Access.ToRule($"{pointer}/access", errors) : null,
            ClientAuthorities = HasAccess && Optional(ClientAuthorities) is not null ? ClientAuthorities : null,
            RedirectTo = url, RedirectStatus = status, RedirectExact = isExact,
        };
        if (HasAccess && result is { Access: null, ClientAuthorities: null })
            errors.Add(new($"{pointer}/public", "Enter who may use this path, or choose another access."));
        return Target != PathTarget.Servers ? result : result with
        {
            Servers = [.. Servers.Select((row, index) => row.ToServer($"{pointer}/servers/{index}", errors))],
            StripPath = StripPath ? true : null, CheckPath = Optional(CheckPath),
            AddPath = StripPath ? Optional(AddPath) : null,
        };
    }
}
