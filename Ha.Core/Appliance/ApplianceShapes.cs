using Ha.Core.Configuration.Reading;
using static Ha.Core.Configuration.Reading.CommonShapes;

namespace Ha.Core.Appliance;

/// <summary>The fields of an <see cref="ApplianceDocument"/>. The owner of each object checks their meaning.</summary>
internal static class ApplianceShapes
{
    private static readonly TextShape Line = Texts.Argument with
    {
        What = "a single line", Advice = "use 1 to 4,096 printable characters", MaxLength = 4096,
    };

    private static readonly TextShape AnyText = new("text of an allowed size", "use at most 4 MiB", @"^[\s\S]*$",
        2 * FileSet.MaxFileBytes, static _ => true);

    private static readonly TextShape Mode = new("a file mode", "use four octal digits in quotes, such as `\"0640\"`",
        "^0[0-7]{3}$", 4, static text => text is ['0', _, _, _] && text.All(static c => c is >= '0' and <= '7'));

    private static readonly ListShape Lines = new(Line, 0, 100), Words = new(Texts.Value, 1, 100);

    private static readonly ObjectShape Acme = new("acme", "How a certificate is ordered from an ACME authority",
    [
        new("email", Line, "Contact address of the account", Required: true),
        new("acceptTerms", Flag, "Acceptance of the authority's terms of service", Required: true),
        new("directory", Line, "URL of the authority's directory", "Let's Encrypt"),
        new("directoryCa", AnyText, "PEM certificate by which a private authority is trusted"),
        new("challenge", EnumShape.Of<AcmeChallenge>(), "How control of the names is proved", "`http`"),
        new("dnsProvider", Line, "For `dns`: a provider from `ha-agent certificate providers`"),
        new("dnsCredentials", new ListShape(AnyText, 0, 32), "For `dns`: its variables as `NAME=VALUE`. Secret"),
        new("dnsResolvers", Lines, "For `dns`: name servers to query", "the system's"),
        new("skipPropagationCheck", Flag, "For `dns`: do not wait for the authoritative servers", "`false`"),
        new("eabKeyId", Line, "Key identifier for external account binding"),
        new("eabMacKey", Line, "MAC key of that identifier. Secret"),
    ]);

    private static readonly ObjectShape Certificate = new("certificate", "A TLS certificate",
    [
        new("name", Line, "Name by which services refer to it", Required: true),
        new("source", EnumShape.Of<CertificateSource>(), "Where it comes from", "`upload`"),
        new("names", Lines, "For `selfSigned` and `acme`: the names to cover"),
        new("pem", AnyText, "Certificate, chain and key as PEM. Secret. For `selfSigned` and `acme`, it is optional "
            + "and only used until the first renewal"),
        new("key", AnyText, "Private key as PEM, if `pem` lacks it. Secret"),
        new("password", Line, "Password of an encrypted key. Secret"),
        new("acme", Acme, "For `acme`: the settings of the order"),
        new("dashboard", Flag, "Serve it for the dashboard and the API", "`false`"),
    ]);

    private static readonly ObjectShape Set = new("fileSet", "The managed files of a service other than HAProxy",
    [
        new("name", Line, "Name of the set", Required: true),
        new("resource", Texts.Id, "ID of the service's resource"),
        new("directories", Words, "Directories to which the files are confined", Required: true),
        new("validate", Words, "Program and arguments that validate the files", Required: true),
        new("reload", Words, "Program and arguments that reload the service", Required: true),
    ]);

    private static readonly ObjectShape File = new("file", "A managed file",
    [
        new("path", Texts.File, "Absolute path", Required: true),
        new("set", Texts.Id, "Name of its file set", "the set whose directories contain it"),
        new("mode", Mode, "Permissions. Those of an existing file are never widened", "unchanged, or `0644`"),
        new("owner", Texts.User, "Owner as `USER:GROUP`", "unchanged, or root"),
        new("content", AnyText, "Content. A reference may name a binary file"),
        new("base64", AnyText, "Content in Base64, instead of `content`"),
    ]);

    private static readonly ObjectShape Limit = new("limit", "The services to which a viewer or an operator is limited",
    [
        new("services", Lines, "Names of services. A final `*` matches any ending"),
        new("hosts", Lines, "Host names that they may be given. `*.` matches all names below a domain"),
        new("remove", Flag, "End the limit", "`false`"),
    ]);

    private static readonly ObjectShape User = new("user", "A user who signs in with a password",
    [
        new("name", Line, "User name", Required: true),
        new("role", EnumShape.Of<UserRole>(), "Role of the user", Required: true),
        new("fencing", Flag, "Let an administrator fence nodes", "unchanged; for a new one, whether you may"),
        new("limit", Limit, "Limit to some services", "unchanged"),
        new("disabled", Flag, "Bar the user from signing in", "`false`"),
        new("password", Line, "Password. Secret. It replaces one that the user has chosen", "unchanged"),
        new("passwordHash", Line, "Hash from an export, for a new user. Secret"),
        new("authenticatorKey", Line, "Key of the authenticator from an export, for a new user. Secret"),
    ]);

    private static readonly ObjectShape Provider = new("singleSignOn", "An OpenID Connect provider",
    [
        new("issuer", Line, "Issuer URL", Required: true),
        new("clientId", Line, "Client ID of the cluster", Required: true),
        new("clientSecret", Texts.Value, "Client secret; empty for a public client. Secret", "unchanged"),
        new("label", Line, "Name on the sign-in page", "`single sign-on`"),
        new("scopes", Line, "Scopes, separated by spaces", "`openid profile email`"),
        new("groupsClaim", Line, "Claim that lists a user's groups", "`groups`"),
        new("groups", new ListShape(new ObjectShape("groupRole", "The role of the members of a provider's group",
        [
            new("group", Line, "Name of the group", Required: true),
            new("role", EnumShape.Of<UserRole>(), "Role of its members", Required: true),
            new("limit", Limit, "Limit to some services", "unchanged"),
        ]), 1, 32), "Groups that may sign in", Required: true),
        new("fencing", Flag, "Let its administrators fence nodes", "unchanged; for new ones, whether you may"),
    ]);

    private static readonly ObjectShape Receiver = new("receiver", "A receiver of alerts",
    [
        new("name", Line, "Unique name", Required: true),
        new("url", Line, "URL or `mailto:` address. Its path is secret", Required: true),
        new("format", EnumShape.Of<WebhookFormat>(), "Message format", "`signed`"),
        new("secret", Texts.Value, "Signing key, ntfy token or PagerDuty routing key. Secret", "unchanged, or random"),
        new("content", EnumShape.Of<WebhookContent>(), "What it gets",
            "`events` for `signed` or with `kinds`, otherwise `incidents`"),
        new("enabled", Flag, "Send messages", "`true`"),
        new("minimumSeverity", EnumShape.Of<EventSeverity>(), "Lowest severity that is sent", "`info`"),
        new("kinds", new ListShape(EnumShape.Of<EventKind>(), 0, 1000), "Event kinds that are sent", "all"),
    ]);

    private static readonly ObjectShape MailServer = new("mailServer", "The SMTP server for alerts",
    [
        new("host", Line, "Host name or IP address", Required: true),
        new("port", new NumberShape(1, 65535), "TCP port", "587, 465 or 25, according to `tls`"),
        new("tls", EnumShape.Of<MailTlsMode>(), "Encryption", "`implicit` on port 465, otherwise `startTls`"),
        new("from", Line, "Sender address"),
        new("user", Line, "User name. Secret"),
        new("password", Line, "Password. Secret", "unchanged"),
        new("caCertificates", AnyText, "PEM certificates that verify the server", "the system's"),
    ]);

    private static readonly ObjectShape Configuration = new("configuration",
        "The cluster configuration without its version, services, access lists and witness",
    [
        .. DocumentShapes.Document.Members
            .Where(static member => member.Name is not ("version" or "services" or "accessLists"))
            .Select(static member => member is { Name: "fencing", Value: ObjectShape fencing }
                ? member with { Value = fencing with { Members = fencing.Members.Remove(fencing.Find("witness")!) } }
                : member),
    ]);

    public static ObjectShape Document { get; } = new("appliance",
        "The whole appliance. A section that is omitted is left alone",
    [
        new("$schema", Line, "Location of this schema, for editors"),
        new("configuration", Configuration, "Resources, constraints, checks and options"),
        DocumentShapes.Document.Find("services")!,
        DocumentShapes.Document.Find("accessLists")!,
        new("certificates", new ListShape(Certificate, 0, FileSet.MaxFiles), "TLS certificates"),
        new("fileSets", new ListShape(Set, 0, 32), "File sets of services other than HAProxy"),
        new("files", new ListShape(File, 0, FileSet.MaxFiles), "Managed files"),
        new("users", new ListShape(User, 0, 200), "Users with passwords"),
        new("signIn", new ObjectShape("signIn", "The sign-in settings",
            [new("singleSignOn", Provider, "Single sign-on")]), "Sign-in settings"),
        new("admittedNetworks", Lines, "Public networks that the dashboard and the API admit"),
        new("receivers", new ListShape(Receiver, 0, 50), "Receivers of alerts"),
        new("alerts", new ObjectShape("alerts", "The alert settings",
        [
            new("mailServer", MailServer, "Mail server"),
            new("dashboardUrl", Line, "URL to which alerts link"),
            new("deadMansSwitchUrl", Line, "URL that is called while the cluster is healthy. Its path is secret"),
        ]), "Alert settings"),
    ]);
}
