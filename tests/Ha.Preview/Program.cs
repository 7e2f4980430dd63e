using System.Security.Cryptography;
using Ha.Preview;
using Ha.Web;

var dashboard = new Uri(Environment.GetEnvironmentVariable("ASPNETCORE_URLS") ?? "http://127.0.0.1:5080");
var api = $"http://127.0.0.1:{dashboard.Port + 1}/";

// The state outlasts a restart by dotnet watch, so the browser stays signed in.
var state = Path.Combine(AppContext.BaseDirectory, "state");
var tokenFile = Path.Combine(Directory.CreateDirectory(state).FullName, "api-token");
if (!File.Exists(tokenFile))
{
    await File.WriteAllTextAsync(tokenFile, $"ha_{RandomNumberGenerator.GetHexString(40, lowercase: true)}");
    File.SetUnixFileMode(tokenFile, UnixFileMode.UserRead | UnixFileMode.UserWrite);
}

Console.WriteLine($"""
    {SampleAgent.Notice}
      Dashboard  {dashboard}
      Swagger    {api}swagger
      API token  {await File.ReadAllTextAsync(tokenFile)}
    """);

// The path of a socket is limited to 108 bytes, so it cannot be below the clone.
var runtime = Directory.CreateTempSubdirectory("ha-preview-");
try
{
    await using var agent = SampleAgent.Start(runtime.FullName, DateTimeOffset.UtcNow);
    string[] apiArguments =
        ["--urls", api, "--runtime-dir", runtime.FullName, "--state-dir", state, "--token-file", tokenFile];
    return await await Task.WhenAny(
        Ha.Api.Program.Main(apiArguments),
        WebApplicationRun.RunAsync(["--urls", $"{dashboard}", "--api", api, "--state-dir", Path.Combine(state, "web"),
            $"--Dashboard:Notice={SampleAgent.Notice}", "--Logging:LogLevel:Microsoft.Hosting.Lifetime=Information"]));
}
finally
{
    runtime.Delete(recursive: true);
}
