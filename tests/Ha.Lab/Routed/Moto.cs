using System.Text.Json.Nodes;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Routed;

/// <summary>
/// moto, an independent implementation of AWS's APIs, on a host of the lab. It has two instances, two Elastic IPs, two
/// route tables, and a user whose signatures it verifies.
/// </summary>
internal sealed class Moto : IDisposable
{
    public const string Region = "eu-central-1", OtherAddress = "203.0.113.11";

    // moto 5.1 has a metadata service without the session tokens that new instances require.
    private const string Server = """
        import sys
        from moto.server import DomainDispatcherApplication, create_backend_app, run_simple
        from werkzeug import Response
        moto = DomainDispatcherApplication(create_backend_app)
        def serve(request, respond):
            path, token = request["PATH_INFO"], request.get("HTTP_X_AWS_EC2_METADATA_TOKEN")
            if path == "/latest/api/token" and request["REQUEST_METHOD"] == "PUT":
                return Response("session")(request, respond)
            denied = path.startswith("/latest/") and token != "session"
            return (Response(status=401) if denied else moto)(request, respond)
        run_simple(sys.argv[1], 5000, serve, threaded=True)
        """;

    private static readonly string Programs = Path.Combine(Clusters.Programs.RepositoryRoot, "artifacts/moto/bin");

    private readonly Daemon server;
    private readonly JsonNode created;

    /// <param name="policy">The user's IAM policy.</param>
    public Moto(LabHost host, string policy)
    {
        Url = $"http://{host.Address}:5000";
        server = host.StartServer("moto", $"{Programs}/python", "-c", Server, host.Address);
        LabClock.WaitUntil(() => host.Try("curl", "-s", $"{Url}/moto-api/").ExitCode == 0, RoutedPair.Timeout,
            () => server.Output);
        created = JsonNode.Parse(host.Run($"{Programs}/python", "-c", $$"""
            import boto3, json, sys
            ec2, iam = (boto3.client(name, "{{Region}}", endpoint_url="{{Url}}", aws_access_key_id="a",
                aws_secret_access_key="b") for name in ("ec2", "iam"))
            instances = ec2.run_instances(ImageId="ami-12c6146b", MinCount=2, MaxCount=2)["Instances"]
            ec2.allocate_address(Domain="vpc", Address="{{RoutedPair.Address}}")
            ec2.allocate_address(Domain="vpc", Address="{{OtherAddress}}")
            vpc = instances[0]["VpcId"]
            iam.create_user(UserName="ha")
            iam.put_user_policy(UserName="ha", PolicyName="ha", PolicyDocument=sys.argv[1])
            json.dump({"instances": instances, "key": iam.create_access_key(UserName="ha")["AccessKey"],
                "tables": ",".join(ec2.create_route_table(VpcId=vpc)["RouteTable"]["RouteTableId"] for _ in "12")},
                sys.stdout, default=str)
            """, policy))!;
        VerifySignatures = () => host.Run("curl", "-sf", "-H", "Content-Type: text/plain", "-d", "0",
            $"{Url}/moto-api/reset-auth");
    }

    public string Url { get; }

    public Action VerifySignatures { get; }

    public string RouteTables => $"{created["tables"]}";

    /// <summary>The settings for the user's key.</summary>
    public string Key =>
        $"access_key_id={created["key"]!["AccessKeyId"]}\nsecret_access_key={created["key"]!["SecretAccessKey"]}\n";

    /// <summary>The IAM policy of the manual.</summary>
    public static string ManualPolicy => Recipe.Block(CloudNetwork.Manual, "AWS", "jsonc");

    public string Instance(int index) => $"{created["instances"]![index]!["InstanceId"]}";

    public string Interface(int index) =>
        $"{created["instances"]![index]!["NetworkInterfaces"]![0]!["NetworkInterfaceId"]}";

    public void Dispose() => server.Dispose();
}
