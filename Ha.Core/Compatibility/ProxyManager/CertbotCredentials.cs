namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>Converts the credentials of certbot's DNS plugins to the variables of lego's providers.</summary>
internal static class CertbotCredentials
{
    // Each key is without the plugin's prefix. The first set of variables whose keys are all there is used.
    private static readonly (string Provider, string Variables)[] Providers =
    [
        ("cloudflare", "CF_DNS_API_TOKEN={api_token}"), ("cloudflare", "CF_API_EMAIL={email} CF_API_KEY={api_key}"),
        ("desec", "DESEC_TOKEN={token}"), ("digitalocean", "DO_AUTH_TOKEN={token}"),
        ("duckdns", "DUCKDNS_TOKEN={token}"), ("dynu", "DYNU_API_KEY={auth_token}"),
        ("godaddy", "GODADDY_API_KEY={key} GODADDY_API_SECRET={secret}"), ("hetzner", "HETZNER_API_KEY={api_token}"),
        ("ionos", "IONOS_API_KEY={prefix}.{secret}"), ("linode", "LINODE_TOKEN={key}"),
        ("namecheap", "NAMECHEAP_API_USER={username} NAMECHEAP_API_KEY={api_key}"),
        ("netcup", "NETCUP_CUSTOMER_NUMBER={customer_id} NETCUP_API_KEY={api_key} NETCUP_API_PASSWORD={api_password}"),
        ("ovh", "OVH_ENDPOINT={endpoint} OVH_APPLICATION_KEY={application_key} "
            + "OVH_APPLICATION_SECRET={application_secret} OVH_CONSUMER_KEY={consumer_key}"),
        ("porkbun", "PORKBUN_API_KEY={key} PORKBUN_SECRET_API_KEY={secret}"),
        ("route53", "AWS_ACCESS_KEY_ID={aws_access_key_id} AWS_SECRET_ACCESS_KEY={aws_secret_access_key} "
            + "AWS_REGION=us-east-1"),
    ];

    /// <summary>The <c>NAME=VALUE</c> entries; null if the provider is unknown, or a key is missing.</summary>
    public static ImmutableArray<string>? Convert(string provider, string file)
    {
        var values = Read(file);
        var usable = from known in Providers
            where known.Provider == provider
            let variables = known.Variables.Split(' ').Select(Fill).ToList()
            where variables.TrueForAll(static variable => variable is not null)
            select variables.OfType<string>();
        return usable.FirstOrDefault()?.ToImmutableArray();

        string? Fill(string template)
        {
            var parts = template.Split('{', '}').Select((part, index) => index % 2 == 0 ? part
                : values[$"dns_{provider}_{part}"].Concat(values[part]).LastOrDefault()).ToList();
            return parts.Contains(null) ? null : string.Concat(parts);
        }
    }

    /// <summary>The values of one of certbot's files, whatever their section.</summary>
    public static ILookup<string, string> Read(string file) => file.Split('\n')
        .Select(static line => line.Split('=', 2, StringSplitOptions.TrimEntries))
        .Where(static parts => parts is [_, [_, ..]])
        .ToLookup(static parts => parts[0], static parts => parts[1].Split(" #")[0].Trim().Trim('"', '\''));
}
