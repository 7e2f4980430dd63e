using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Turns a request into the next configuration, or rejects it.</summary>
internal sealed class ServicePlanner(ServiceHost host, ServiceGenerator files, ClusterFacts facts)
{
    /// <summary>
    /// A value that changes with a service. A hash of masked values would let a reader test guesses, so the
    /// configuration's version stands for them.
    /// </summary>
    public static string TagOf(ServiceDefinition service, ConfigurationVersion version) =>
        ConfigurationText.Hash(new ConfigurationDocument
        {
            Version = ServiceMasks.Secrets(service).Any() ? version : default, Services = [ServiceMasks.Hide(service)],
        })[..32];

    public static string? IdOf(ServiceRequest request) =>
        IsRemoval(request) ? request.Id : request.IsOfList() ? request.AccessList?.Id : request.Service?.Id;

    /// <summary>Plans an add, put or remove of a service or an access list.</summary>
    public EditPlan Plan(ServiceRequest request, ConfigurationDocument document)
    {
        if (request.Action == ServiceAction.ChangeAddress) return ChangeAddress(request, document);
        var (kind, section, all) = request.IsOfList()
            ? ("access list", "accessLists", document.AccessLists.Select(ServiceMasks.AsService))
            : ("service", "services", document.Services);
        if (IdOf(request) is not { } id) return Reject(ChangeRejectionKind.Invalid, $"the request names no {kind}");
        if (request.Limit?.Covers(id) == false)
            return Reject(ChangeRejectionKind.Forbidden, $"{kind} {id} is outside your limit");
        if (document.Conflicts.FirstOrDefault(unused => unused.Name == $"{section}/{id}") is { } disputed)
        {
            return Reject(ChangeRejectionKind.Conflict, $"{MergeMessages.MergeObjectLocked(disputed.Name)}; "
                + MergeMessages.MergeConflictRemedy(disputed.Node, disputed.InUse).Text);
        }

        var current = all.FirstOrDefault(service => service.Id == id);
        if (IsRemoval(request) && current is null)
        {
            return Reject(
                ChangeRejectionKind.NotFound, $"there is no {kind} {id}; see `ha-agent {kind.Replace(' ', '-')} list`");
        }

        if (request.Action is ServiceAction.Add or ServiceAction.AddAccess && current is not null)
        {
            return Reject(ChangeRejectionKind.Conflict,
                [new ProblemError("/id", $"{kind} {id} already exists; change it, or choose another name")]);
        }

        if (request.ExpectedTag is { } tag && (current is null || tag != TagOf(current, document.Version)))
        {
            return request is { Basis: { } basis, Service: { } edited, Restricted: false } && current is not null
                && ServiceMerge.Of(basis, edited, current) is { } merged
                ? Put(merged, current, document, request)
                : Reject(ChangeRejectionKind.Outdated,
                    $"{kind} {id} may have changed since you read it; read it again, and reapply your change");
        }

        if (request.IsOfList())
        {
            return request.Restricted
                ? Reject(ChangeRejectionKind.Forbidden, [RestrictedChanges.Denied("", "changing an access list")])
                : IsRemoval(request) ? RemoveList(id, document) : PutList(request.AccessList!, current, document);
        }

        if (!IsRemoval(request)) return Put(request.Service!, current, document, request);
        return request.Restricted && RestrictedChanges.HasRawLines(current!)
            ? Reject(ChangeRejectionKind.Forbidden, [RestrictedChanges.Denied("", "removing a service with raw lines")])
            : Validate(document with { Services = document.Services.Remove(current!) }, document);
    }

    public EditPlan Validate(ConfigurationDocument next, ConfigurationDocument present)
    {
        var proposed = Read(next, present);
        return proposed.Refusal is { } refusal ? Reject(ChangeRejectionKind.Invalid, refusal.Detail) : proposed;
    }

    private static bool IsRemoval(ServiceRequest request) =>
        request.Action is ServiceAction.Remove or ServiceAction.RemoveAccess;

    private EditPlan ChangeAddress(ServiceRequest request, ConfigurationDocument document)
    {
        if (request.Restricted)
            return Reject(ChangeRejectionKind.Forbidden, [RestrictedChanges.Denied("", "changing a virtual IP")]);
        if (HostPort.OfAddress(request.Address?.From, 1)?.Host is not { } from
            || ServiceAddresses.ServicesOn(document, from).FirstOrDefault() is not { } service)
            return Invalid("/from", "no service listens on this address; choose the virtual IP of a service");
        if (HostPort.OfAddress(request.Address!.To, 1)?.Host is not { } to || to == from)
            return Invalid("/to", "enter another IP address, without a prefix or port");
        if (!document.Conflicts.IsEmpty)
            return Reject(ChangeRejectionKind.Conflict, "the configuration has conflicts; resolve them first");

        var (topology, change) = (new ServiceTopology(document), request.Address with { From = from, To = to });
        var next = document with
            { Services = [.. document.Services.Select(one => ServiceAddresses.Change(one, change))] };
        if (!topology.VirtualIps.ContainsKey(to))
        {
            if (CheckNewAddress(to, next) is { } problem) return Invalid("/to", problem);
            next = ServiceAddresses.Add(next, topology.HaproxyOf(service)!, to);
        }

        var proposed = Read(next, document);
        var found = proposed.Reading.Document is { } valid ? files.Check(valid, document) : proposed.Reading.Findings;
        return Errors(found, "/to") is [var error, ..] ? Invalid("/to", error.Detail) : proposed;

        static EditPlan Invalid(string pointer, string detail) =>
            Reject(ChangeRejectionKind.Invalid, [new ProblemError(pointer, detail)]);
    }

    private EditPlan RemoveList(string id, ConfigurationDocument document) =>
        document.Services.Concat(OpenConflicts.Services(document))
            .FirstOrDefault(service => AccessRules.Uses(service, id)) is { } user
            ? Reject(ChangeRejectionKind.Conflict, $"service {user.Id} uses the access list {id}; change it first")
            : Validate(document with { AccessLists = document.AccessLists.RemoveAll(list => list.Id == id) }, document);

    private EditPlan PutList(AccessList submitted, ServiceDefinition? current, ConfigurationDocument document)
    {
        var settings = PastedValues.Convert(ServiceMasks.AsService(submitted));
        if (ServicePasswords.FindErrors(settings).ToList() is [var unusable, ..])
            return Reject(ChangeRejectionKind.Invalid, [unusable with { Pointer = $"/access{unusable.Pointer}" }]);
        var list = submitted with
        {
            Access = AccessRules.Of(ServiceMasks.Restore(ServicePasswords.Hash(settings, current), current)),
        };
        var index = document.AccessLists.TakeWhile(other => other.Id != list.Id).Count();
        var lists = document.AccessLists.RemoveAll(other => other.Id == list.Id).Insert(index, list);
        var proposed = Read(document with { AccessLists = lists }, document);
        var findings = proposed.Reading.Document is { } next ? files.Check(next, document) : proposed.Reading.Findings;
        return Errors(findings, $"/accessLists/{index}") is [_, ..] errors
            ? Reject(ChangeRejectionKind.Invalid, errors) : proposed;
    }

    private EditPlan Put(
        ServiceDefinition submitted, ServiceDefinition? current, ConfigurationDocument document, ServiceRequest request)
    {
        if (submitted.PathRules.Contains(null!))
            return Reject(ChangeRejectionKind.Invalid, [new ProblemError("/pathRules", "a rule is null; remove it")]);
        submitted = PastedValues.Convert(submitted);
        if (ServicePasswords.FindErrors(submitted).ToImmutableArray() is [_, ..] unusable)
            return Reject(ChangeRejectionKind.Invalid, unusable);
        // An unchanged hash would confirm a restricted user's guess.
        submitted = ServicePasswords.Hash(submitted, request.Restricted ? null : current);
        if (Errors(ConfigurationReader.CheckService(submitted), "") is [_, ..] invalid)
            return Reject(ChangeRejectionKind.Invalid, invalid);
        var topology = new ServiceTopology(document);
        var created = ServiceListener.Of(submitted).DistinctBy(static listener => listener.Address.Host)
            .Where(listener => !topology.VirtualIps.ContainsKey(listener.Address.Host)).ToList();
        if (request.Restricted && FindPrivileged(submitted, document, topology, created) is [_, ..] denied)
            return Reject(ChangeRejectionKind.Forbidden, denied);
        if (request.Limit is { } limit && new LimitedChanges(limit, document, files.CertificatesOf(topology))
            .Find(submitted).ToImmutableArray() is [_, ..] beyond)
            return Reject(ChangeRejectionKind.Forbidden, beyond);

        var service = ServiceMasks.Restore(submitted, current);
        var index = current is null ? document.Services.Length : document.Services.IndexOf(current);
        var others = current is null ? document.Services : document.Services.RemoveAt(index);
        var next = document with { Services = others.Insert(index, service) };
        if (topology.HaproxyOf(service) is { } haproxy)
        {
            foreach (var listener in created)
            {
                if (CheckNewAddress(listener.Address.Host, next) is { } problem)
                    return Reject(ChangeRejectionKind.Invalid, [new ProblemError(listener.Field, problem)]);
                next = ServiceAddresses.Add(next, haproxy, listener.Address.Host);
            }
        }

        var proposed = Read(next, document);
        if (proposed.Reading.Document is not { } valid)
        {
            // A conflict is reported at the later service, so the submitted one goes last.
            var findings = Read(next with { Services = others.Add(service) }, document).Reading.Findings;
            return Reject(ChangeRejectionKind.Invalid, Errors(findings, $"/services/{others.Length}"));
        }

        return Errors(files.Check(valid, document), $"/services/{index}") is [_, ..] conflicts
            ? Reject(ChangeRejectionKind.Invalid, conflicts) : proposed;
    }

    private ImmutableArray<ProblemError> FindPrivileged(ServiceDefinition submitted, ConfigurationDocument document,
        ServiceTopology topology, List<ServiceListener> onNewAddresses)
    {
        var addresses = host.NodeAddresses().Select(static address => address.ToString())
            .Concat(topology.VirtualIps.Keys).ToHashSet();
        return
        [
            .. new RestrictedChanges(document.Services, addresses).Find(submitted),
            .. onNewAddresses.Select(static added => RestrictedChanges.Denied(added.Field, "creating a virtual IP")),
        ];
    }

    /// <summary>Why an address cannot become a virtual IP; null if it can.</summary>
    public string? CheckNewAddress(string address, ConfigurationDocument document) =>
        document.Services.SelectMany(ServiceBackend.ServersIn)
            .Any(entry => HostPort.Parse(entry.Server.Address).Host == address)
            ? $"{address} belongs to a backend server; use a virtual IP or a free address"
            : host.CheckNewAddress(IPAddress.Parse(address));

    private ProposedConfiguration Read(ConfigurationDocument next, ConfigurationDocument present) =>
        ProposedConfiguration.ReadEdit(ConfigurationText.Write(next), facts, present);

    // An error elsewhere in the configuration is reported for the service as a whole.
    private static ImmutableArray<ProblemError> Errors(IEnumerable<DocumentFinding> findings, string service) =>
    [
        .. findings.Where(static finding => finding.Severity == FindingSeverity.Error).Select(finding =>
            finding.Within(service) is { } own
                ? new ProblemError(own.Pointer, $"{own.Problem}; {own.Advice}") : new("", finding.ToString())),
    ];

    private static EditPlan Reject(ChangeRejectionKind kind, string detail) =>
        new ChangeRejection { Kind = kind, Detail = detail };

    private static EditPlan Reject(ChangeRejectionKind kind, ImmutableArray<ProblemError> errors) => new ChangeRejection
    {
        Kind = kind, Errors = errors,
        Detail = errors is [var only] ? only.Detail : $"the change has {errors.Length} errors; nothing was changed",
    };
}
