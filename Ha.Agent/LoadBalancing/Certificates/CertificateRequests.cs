using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Responds to users' requests with the list of certificates, or with a rollout. Thread-safe.</summary>
internal sealed class CertificateRequests(CertificateSources sources, CertificateStore store, Renewals renewals)
{
    // Requests that arrive before the first one is committed must propose the same key.
    private readonly Lazy<AcmeAccount> newAccount = new(AcmeAccount.Create, LazyThreadSafetyMode.PublicationOnly);

    private DateTimeOffset Now => sources.Clock.GetUtcNow();

    public ControlReply Respond(ControlRequest request, string actor)
    {
        var reply = new ControlReply { Id = request.Id };
        try
        {
            if (request.Certificates is not { } message || !Enum.IsDefined(message.Action))
                throw new CertificateException(ChangeRejectionKind.Invalid, "the request names no certificate action");
            if (message.Action == CertificateAction.List) return reply with { Certificates = List() };
            if (message.Action == CertificateAction.Preview)
                return reply with { CertificatePreview = Preview(message) };
            if (message.Action == CertificateAction.DnsProviders)
                return reply with { DnsProviders = LegoProviders.Describe(RequireLego(), message.Name) };
            var (edits, warnings) = Edit(message, isForced: request.Force == true);
            var result = sources.Submit(edits.ToChange(sources.Blobs, actor, message.Reason ?? "") with
            {
                IsRehearsed = request.Force != true,
            });
            return result.AddTo(reply, warnings);
        }
        catch (CertificateException rejected)
        {
            return reply with { Rejection = rejected.Rejection };
        }
        catch (Exception error) when (CertificateStore.IsStorageError(error))
        {
            var detail = CertificateMessages.CertificateStorageFailed(sources.Node, error.Message).Text;
            return reply with { Rejection = new() { Kind = ChangeRejectionKind.Unavailable, Detail = detail } };
        }
    }

    /// <summary>The change that orders a new certificate. One with that name and those names is used again.</summary>
    /// <exception cref="CertificateException">The settings are invalid, or the name is taken.</exception>
    public FileChange PlanOrder(NamedCertificate certificate, string actor)
    {
        var (inventory, name) = (store.ReadForChange(), SettingsValidation.Name(certificate.Name));
        var edits = new CertificateEdits(inventory);
        Create(inventory, edits, name, certificate.Settings, mayReplace: inventory.Find(name)?.Acme?.Names.ToHashSet()
            .SetEquals(SettingsValidation.Names(certificate.Settings.Names)) == true);
        return edits.ToChange(sources.Blobs, actor, $"Order certificate {name}");
    }

    private ImmutableArray<ManagedCertificate> List()
    {
        if (store.Read() is not { } inventory) return [];
        var (users, now) = (Users(), Now);
        return [.. inventory.All.Select(stored =>
        {
            var (facts, acme, problem) = (stored.Facts, stored.Acme, renewals.ProblemOf(stored));
            DateTimeOffset? next = acme is null ? null : RenewalSchedule.NextOrder(facts, acme, now);
            return new ManagedCertificate
            {
                Name = stored.Name, Source = stored.Source, State = stored.State(now, problem is not null),
                Path = stored.File.Path, Names = acme?.Names ?? facts.Names, Issuer = facts.Issuer,
                NotBefore = facts.NotBefore, NotAfter = facts.NotAfter, Fingerprint = facts.Fingerprint,
                LacksChain = facts.LacksIssuer,
                Services = [.. users[stored.Name]], IsDashboard = inventory.Dashboard?.Name == stored.Name,
                Acme = acme is null ? null : acme.Settings with { DnsCredentials = [], EabMacKey = null },
                IsOrdering = next <= now, NextOrder = next, Problem = problem,
            };
        })];
    }

    private CertificatePreview Preview(CertificateRequestMessage message)
    {
        var (edits, ofReplacement) = Edit(message with { Action = CertificateAction.Put, Batch = [] });
        var name = SettingsValidation.Name(message.Name);
        var warning = message.Settings switch
        {
            { Source: CertificateSource.Acme, Acme: { Challenge: AcmeChallenge.Dns, DnsProvider: { } provider } }
                when sources.FindLego() is { } lego && !LegoProviders.IsUsable(lego, provider) =>
                CertificateMessages.CertificateProviderMissing(sources.Node, provider),
            { Source: CertificateSource.Upload } when edits.FactsOf(name).LacksIssuer && !IsInUse() =>
                CertificateMessages.CertificateLacksChain(),
            _ => null,
        };
        return new(warning is null ? ofReplacement : ofReplacement.Add($"{warning.Text}."));

        // The warnings of a replacement include its chain.
        bool IsInUse() => edits.ReplacesPem(name) && sources.Services().Any(one => one.Certificates.Contains(name));
    }

    private string Uploaded(CertificateSettings? settings) => settings switch
    {
        { Pkcs12: null or [] } and ({ Pem.Length: > 0 } or { Der.Length: > 0 }) =>
            CertificateBundle.FromPem(settings.Pem ?? "", settings.Password, Now, settings.Der ?? []),
        { Pem: null or "", Der: null or [], Pkcs12: { Length: > 0 } file } =>
            CertificateBundle.FromPkcs12(file, settings.Password, Now),
        _ => throw new CertificateException(
            "/pem", "an upload needs the certificate and its key as PEM or DER, or else one PKCS#12 file"),
    };

    private string RequireLego() => sources.FindLego() ?? throw new CertificateException(ChangeRejectionKind.Conflict,
        $"{CertificateMessages.CertificateClientMissing(sources.Node)}; "
        + CertificateMessages.CertificateClientRemedy().Text);

    private ILookup<string, string> Users() => sources.Services().Concat(sources.UnusedServices())
        .SelectMany(static service => service.Certificates.Select(name => (Name: name, service.Id))).Distinct()
        .ToLookup(static use => use.Name, static use => use.Id);

    private (CertificateEdits Edits, ImmutableArray<string> Warnings) Edit(
        CertificateRequestMessage message, bool isForced = false)
    {
        var inventory = store.ReadForChange();
        var edits = new CertificateEdits(inventory, isForced);
        var mayReplace = message.Action == CertificateAction.Put;
        switch (message.Action)
        {
            case CertificateAction.Add or CertificateAction.Put when message.Batch.IsEmpty:
                Create(inventory, edits, SettingsValidation.Name(message.Name), message.Settings, mayReplace);
                break;
            case CertificateAction.Add or CertificateAction.Put:
                CreateAll(inventory, edits, message.Batch, mayReplace);
                break;
            case CertificateAction.Renew:
                Renew(edits, Existing());
                break;
            case CertificateAction.Remove:
                Remove(inventory, edits, Existing().Name);
                break;
            case CertificateAction.UseForDashboard:
                edits.SetDashboard(message.Name is null ? null : Existing().Name);
                break;
        }

        var replaced = new CertificateReplacements(inventory, edits, sources.Services());
        return replaced.Errors.FirstOrDefault() is { } error
            ? throw new CertificateException(ChangeRejectionKind.Conflict, error) : (edits, [.. replaced.Warnings]);

        StoredCertificate Existing() => inventory.Find(SettingsValidation.Name(message.Name))
            ?? throw new CertificateException(ChangeRejectionKind.NotFound, $"there is no certificate {message.Name}");
    }

    private void CreateAll(
        CertificateInventory inventory, CertificateEdits edits, ImmutableArray<NamedCertificate> batch, bool mayReplace)
    {
        if (batch.Length > CertificateRequestMessage.MaxBatch)
        {
            throw new CertificateException(ChangeRejectionKind.TooLarge,
                $"one request can create at most {CertificateRequestMessage.MaxBatch} certificates");
        }

        HashSet<string> seen = [];
        foreach (var entry in batch)
        {
            try
            {
                var name = SettingsValidation.Name(entry?.Name);
                if (!seen.Add(name)) throw new CertificateException("/name", "the name is used twice");
                Create(inventory, edits, name, entry?.Settings, mayReplace);
            }
            catch (CertificateException rejected)
            {
                throw new CertificateException(rejected.Rejection.Kind, $"{entry?.Name}: {rejected.Message}");
            }
        }
    }

    /// <summary>Adds the edits that give a certificate these settings.</summary>
    public void Create(CertificateInventory inventory, CertificateEdits edits, string name,
        CertificateSettings? settings, bool mayReplace)
    {
        if (!mayReplace && inventory.Find(name) is not null)
        {
            throw new CertificateException(
                ChangeRejectionKind.Conflict, $"certificate {name} already exists; replace it, or use another name");
        }

        if (settings?.Source == CertificateSource.Acme)
        {
            CreateAcme(inventory, edits, name, settings);
            return;
        }

        if (IsDescribedBy(inventory.Find(name), settings)) return;

        edits.SetRecord(name, null);
        edits.SetPem(name, settings?.Source != CertificateSource.SelfSigned ? Uploaded(settings)
            : SelfSignedCertificate.CreateFile(SettingsValidation.Names(settings.Names), Now, isPlaceholder: false));
    }

    // Clients may have pinned a self-signed certificate, so only a renewal or other names replace it.
    private static bool IsDescribedBy(StoredCertificate? stored, CertificateSettings? settings) =>
        settings is { Pem: null, Der: null, Pkcs12: null } && stored?.Source == settings.Source
        && stored.Facts.Names.ToHashSet().SetEquals(
            settings.Source == CertificateSource.Upload ? settings.Names : SettingsValidation.Names(settings.Names));

    private void CreateAcme(
        CertificateInventory inventory, CertificateEdits edits, string name, CertificateSettings settings)
    {
        var existing = inventory.Find(name);
        var names = SettingsValidation.Names(settings.Names);
        var acme = SettingsValidation.Acme(
            KnownAccounts.Complete(settings.Acme, name, names, inventory), names, existing?.Acme?.Settings);
        RequireLego();
        // Automation repeats its requests, and authorities limit duplicate certificates.
        if (existing?.Acme is { Failures: 0 } record
            && record.ToJson() == (record with { Names = names, Settings = acme }).ToJson()) return;

        if (inventory.Account is null) edits.SetAccount(newAccount.Value);
        edits.SetRecord(name, new AcmeRecord(Guid.NewGuid(), names, acme) { IsRequested = true });
        // A real certificate stays in service until its successor is issued.
        if (existing is null || existing.Facts.IsPlaceholder)
            edits.SetPem(name, SelfSignedCertificate.CreateFile(names, Now, isPlaceholder: true));
    }

    private void Renew(CertificateEdits edits, StoredCertificate stored)
    {
        if (stored.Source == CertificateSource.Upload)
        {
            throw new CertificateException(ChangeRejectionKind.Conflict,
                $"certificate {stored.Name} was uploaded, so the cluster cannot renew it; replace it with a new one");
        }

        if (stored.Acme is { } record) edits.SetRecord(stored.Name, record with { IsRequested = true });
        else edits.SetPem(stored.Name, SelfSignedCertificate.CreateFile(stored.Facts.Names, Now, isPlaceholder: false));
    }

    private void Remove(CertificateInventory inventory, CertificateEdits edits, string name)
    {
        var users = Users()[name].Select(static id => $"service {id}").ToList();
        if (inventory.Dashboard?.Name == name) users.Add("the dashboard");
        if (users.Count > 0)
        {
            throw new CertificateException(ChangeRejectionKind.Conflict,
                $"certificate {name} is used by {string.Join(", ", users)}; select another one there first");
        }

        edits.SetPem(name, null);
        edits.SetRecord(name, null);
    }
}
