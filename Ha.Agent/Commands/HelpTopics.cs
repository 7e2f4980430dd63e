namespace Ha.Agent.Commands;

/// <summary>A heading of a help page, and the commands or options below it, separated by spaces.</summary>
internal sealed record HelpTopic(string Heading, string Names);

/// <summary>Groups the commands by task, and the options of the commands that have many.</summary>
internal static class HelpTopics
{
    /// <summary>The first screen.</summary>
    public static readonly ImmutableArray<HelpTopic> Daily =
    [
        new("See how the cluster is", "status incidents doctor"),
        new("Publish sites", "service certificate block undo"),
        new("Work on a node", "switchover standby online"),
        new("Set up and save", "setup backup"),
    ];

    public static readonly ImmutableArray<HelpTopic> All =
    [
        new("See how the cluster is", "status incidents doctor events nodes resources haproxy checks"),
        new("Publish sites", "service certificate access-list block unblock blocks files history undo"),
        new("Work on a node", "switchover standby online reboot maintenance restart cleanup"),
        new("Set up and save", "setup import witness node key export apply backup backup-schedule restore"),
        new("Manage people and alerts", "user token network receiver alert-settings"),
        new("Test and diagnose", "drill simulate jitter look results bgp cloud check-config support-bundle"),
        new("Recover from a lost node or a partition", "fence confirm-off start-alone"),
        new("Run other resources", "config agents move takeover early-takeover"),
        new("Other commands", "reload run ocf version help"),
    ];

    private static readonly ImmutableArray<HelpTopic> Service =
    [
        new("What to serve", "--host --server --listen --path --mode --template --file --unset"),
        new("HTTPS",
            "--acme --email --accept-terms --acme-url --acme-ca --certificate --redirect-to-https --plain-http --hsts"),
        new("Who is admitted", "--public --allow --deny --basic-auth --access-list --satisfy --forward-auth "
            + "--forward-auth-provider --forward-auth-header --allow-preflight --client-ca --rate-limit"),
        new("Redirects and paths",
            "--redirect-to --redirect-status --redirect-exact --strip-path --add-path --restore-path"),
        new("Servers", "--balance --persistence --server-protocol --server-ca --forward-headers --send-proxy"),
        new("Health checks of the servers", "--check --check-path --check-host --check-port --check-status "
            + "--check-user --check-password-file --writes"),
        new("Responses and logs",
            "--maintenance --maintenance-page --not-found --error-page --compression --request-log"),
        new("Behind another proxy", "--trusted-proxy --trusted-proxy-header"),
        new("Forwarding by the kernel", "--protocol --mirror --preserve-client-address"),
    ];

    private static readonly ImmutableArray<HelpTopic> Setup =
    [
        new("A new cluster", "--address --service --peer --all-nodes --one-node --check-port --fast --print"),
        new("Joining a cluster", "--join --code --keep-files --invite"),
        new("Without prompts", "--secret-file --name --witness --resume"),
        new("Addresses beyond one subnet", "--bgp-neighbor --bgp-as --bgp-neighbor-as --cloud"),
        new("Ports", "--dashboard-port --api-port --port"),
        new("Migrating", "--from-keepalived --to-keepalived --convert"),
    ];

    private static readonly ImmutableArray<HelpTopic> Certificate =
    [
        new("Where it comes from", "--acme --file --password-file --self-signed --domain --replace"),
        new("ACME account", "--email --accept-terms --acme-url --acme-ca --eab-key-id --eab-key-file"),
        new("DNS challenge", "--dns --dns-credentials --dns-resolver --skip-propagation-check"),
    ];

    /// <summary>The topics of the options of a top-level command and its subcommands.</summary>
    public static ImmutableArray<HelpTopic> OfOptions(string command) => command switch
    {
        "service" or "access-list" => Service,
        "setup" => Setup,
        "certificate" => Certificate,
        _ => [],
    };

    /// <summary>Puts each item below its topic, and the remaining ones below <paramref name="rest"/>.</summary>
    public static IEnumerable<(string Heading, T[] Items)> Arrange<T>(
        this IEnumerable<HelpTopic> topics, IEnumerable<T> items, Func<T, string> name, string? rest)
    {
        var left = items.ToList();
        foreach (var topic in topics)
        {
            T[] named = [.. topic.Names.Split(' ').SelectMany(word => left.Where(item => name(item) == word))];
            left.RemoveAll(named.Contains);
            if (named.Length > 0) yield return (topic.Heading, named);
        }

        if (rest is not null && left.Count > 0) yield return (rest, [.. left]);
    }
}
