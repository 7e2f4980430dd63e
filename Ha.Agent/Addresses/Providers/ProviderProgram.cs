using System.Xml;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Providers;

/// <summary>
/// The built-in drivers as a program with the interface of a driver script. A process for each call keeps TLS and the
/// provider's responses out of the agent.
/// </summary>
internal static class ProviderProgram
{
    public const string Verb = "cloud-driver", Read = "read", Assign = "assign";

    /// <summary>The line that asks a read to test the permission to assign.</summary>
    public const string Verify = "verify";

    private const int MaxResponseBytes = 4 << 20;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    public static int Run(string action)
    {
        Privileges.Drop();
        var settings = ParseSettings(Console.IsInputRedirected ? Console.In.ReadToEnd() : "");
        return RunAsync(action, settings, Console.Out, Console.Error).GetAwaiter().GetResult();
    }

    public static async Task<int> RunAsync(
        string action, ImmutableSortedDictionary<string, string> settings, TextWriter output, TextWriter errors)
    {
        // A redirect would take the credentials to another host.
        using var handler = new SocketsHttpHandler { UseProxy = false, UseCookies = false, AllowAutoRedirect = false };
        using var http = new HttpClient(handler)
        {
            Timeout = RequestTimeout, MaxResponseContentBufferSize = MaxResponseBytes,
        };
        http.DefaultRequestHeaders.UserAgent.ParseAdd("ha-appliance");
        if (action is not (Read or Assign) || ProviderOf(settings, http) is not { } provider)
        {
            await errors.WriteLineAsync($"ha-agent {Verb}: internal command; use 'ha-agent cloud'");
            return ExitCode.Usage;
        }

        try
        {
            if (action == Assign) await provider.AssignAsync();
            else await output.WriteLineAsync(await provider.ReadAsync(settings.ContainsKey(Verify)));
            return ExitCode.Done;
        }
        catch (Exception error) when (Describe(error) is { } problem)
        {
            await errors.WriteLineAsync(problem);
            return ExitCode.Failed;
        }
    }

    /// <summary>Reads lines of the form <c>name=value</c>, and skips all others. The last value of a name counts.
    /// </summary>
    public static ImmutableSortedDictionary<string, string> ParseSettings(string text) =>
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal).SetItems(text.Split('\n')
            .Select(static line => line.Split('=', 2, StringSplitOptions.TrimEntries))
            .Where(static parts => parts is [[not '#', ..], _])
            .Select(static parts => KeyValuePair.Create(parts[0], parts[1])));

    private static ICloudProvider? ProviderOf(ImmutableSortedDictionary<string, string> settings, HttpClient http) =>
        settings.GetValueOrDefault(CloudParameters.Driver) switch
        {
            CloudParameters.Hetzner => new HetznerFloatingIp(http, settings),
            CloudParameters.AwsElasticIp => new AwsElasticIp(new(http, settings), settings),
            CloudParameters.AwsRoute => new AwsRoute(new(http, settings), settings),
            _ => null,
        };

    private static string? Describe(Exception error) => error switch
    {
        ProviderException => error.Message,
        OperationCanceledException => $"a request timed out after {ValueText.Duration(RequestTimeout)}",
        HttpRequestException { InnerException: null or SocketException } => error.Message,
        HttpRequestException => error.GetBaseException().Message,
        JsonException or XmlException or InvalidOperationException or FormatException =>
            $"the response is not valid: {error.Message}",
        _ => null,
    };
}
