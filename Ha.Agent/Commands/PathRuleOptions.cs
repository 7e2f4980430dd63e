using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

internal sealed class PathRuleOptions : FieldOptions<PathRule>
{
    public PathRuleOptions()
    {
        AddFlag("public", "Inherit no allow list, credentials or client authorities",
            static (rule, value) => rule with { Public = value });
        AddPart(new AccessOptions(), static rule => rule.Access ?? new(),
            static (rule, access) => rule with { Access = access.IsEmpty() ? null : access });
        AddValue("client-ca", "FILE", "Require a client certificate from an authority in this PEM file",
            static (rule, file) => rule with { ClientAuthorities = Read(file) });
        AddValue("redirect-to", "URL", "Redirect to this URL or path, with the rest of the path and the query",
            static (rule, url) => url is null
                ? rule with { RedirectTo = null, RedirectStatus = null, RedirectExact = null }
                : rule with { RedirectTo = url });
        AddRedirectStatus(static (rule, value) => rule with { RedirectStatus = value });
        AddFlag("redirect-exact", "Append nothing to that URL", static (rule, on) => rule with { RedirectExact = on });
        AddList("server", "SERVER", $"Use this backend server: {ServiceOptions.ServerSyntax}",
            static (rule, values) => rule with { Servers = [.. values.Select(ServiceOptions.ParseServer)] });
        AddFlag("strip-path", "Remove the prefix from the requests to those servers",
            static (rule, value) => rule with { StripPath = value });
        AddValue("add-path", "PREFIX", "Put this prefix in place of the removed one",
            static (rule, value) => rule with { AddPath = value });
        AddValue("check-path", "PATH", "Check those servers by HTTP at this path. Default: the service's check",
            static (rule, value) => rule with { CheckPath = value });
    }
}
