namespace Ha.Core.Model;

/// <summary>The parameters of <c>builtin:cloud-ip</c> (docs/operating/cloud-addresses.md).</summary>
public static class CloudParameters
{
    public const string Type = "builtin:cloud-ip";

    public const string Hetzner = "hetzner", AwsElasticIp = "aws-eip", AwsRoute = "aws-route", Script = "script";

    public const string Driver = "driver", Address = "address", Endpoint = "endpoint", Token = "token";
    public const string Region = "region", RouteTables = "route_tables", MetadataEndpoint = "metadata_endpoint";
    public const string AccessKeyId = "access_key_id", SecretAccessKey = "secret_access_key";
    public const string Path = "path", Nat = "nat";

    /// <summary>For a driver, the provider's id of the node on which it runs.</summary>
    public const string Instance = "instance";

    /// <summary>Followed by a node's name, the parameter with the provider's id of that node.</summary>
    public const string InstancePrefix = Instance + ".";

    /// <summary>The longest time between two reads of the owner.</summary>
    public static readonly WholeNumber Interval = new("interval", 30, 1, 3600, "seconds");

    /// <summary>The provider's id of a node; null if it is not configured. A script gets the name by default.</summary>
    public static string? InstanceOf(ImmutableSortedDictionary<string, string> parameters, string node) =>
        parameters.GetValueOrDefault(InstancePrefix + node)
            ?? (parameters.GetValueOrDefault(Driver) == Script ? node : null);

    public static TimeSpan IntervalOf(ImmutableSortedDictionary<string, string> parameters) =>
        TimeSpan.FromSeconds(Unsigned.Parse<int>(parameters.GetValueOrDefault(Interval.Name, "")) ?? Interval.Preset);

    /// <summary>Whether the provider rewrites the destination of packets to the node's own address.</summary>
    public static bool IsTranslated(ImmutableSortedDictionary<string, string> parameters) =>
        parameters.GetValueOrDefault(Driver) == AwsElasticIp || parameters.GetValueOrDefault(Nat) == "true";
}
