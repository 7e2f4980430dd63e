using Ha.Api.Access.Security;
using Ha.Api.Access.Tokens;
using Ha.Api.Infrastructure.Hosting;
using Ha.Hosting;
using Microsoft.Extensions.Configuration.Json;

namespace Ha.Api;

internal static class Startup
{
    private const int Done = 0;
    private const int Failed = 1;
    private const int WrongUsage = 2;
    private const int WrongConfiguration = 6;
    internal const string DefaultUrls = "https://*:8443";
    private const string TokenFileKey = "Api:TokenFile";
    private const string StateDirectoryKey = "Api:StateDirectory";

    public static async Task<int> RunAsync(
        CommandLine line, TextWriter output, TextWriter errors, Stream? input = null)
    {
        switch (line.Verb)
        {
            case Verb.Help:
                await output.WriteLineAsync(CommandLine.Usage);
                return Done;
            case Verb.Wrong:
                await errors.WriteLineAsync(line.Error);
                return WrongUsage;
            case Verb.NewToken or Verb.NewFencingToken or Verb.Access or Verb.Serve:
                break;
        }
        var (builder, options) = Configure(line);
        string[] wrong = [.. options.Errors()];
        if (wrong.Length > 0)
        {
            foreach (var error in wrong) await errors.WriteLineAsync(error);
            return WrongConfiguration;
        }
        try
        {
            if (line.Verb == Verb.Serve) return await ServeAsync(builder, options);
            if (line.Access is { } access)
            {
                input ??= Console.IsInputRedirected ? Console.OpenStandardInput() : null;
                return await access.RunAsync(options, input, output, errors);
            }

            var scope = line.Verb == Verb.NewToken ? TokenScope.Api : TokenScope.Fencing;
            return await TokenCommand.RunAsync(scope, options, output, errors);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            await errors.WriteLineAsync($"ha-api cannot start: {error.Message}");
            return Failed;
        }
        catch (InvalidDataException error)
        {
            await errors.WriteLineAsync(error.Message);
            return WrongConfiguration;
        }
    }

    /// <summary>The command line overrides the environment, which overrides the files.</summary>
    internal static (WebApplicationBuilder Builder, ApiOptions Options) Configure(CommandLine line)
    {
        var builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.WebHost.UseKestrelHttpsConfiguration();
        foreach (var file in builder.Configuration.Sources.OfType<JsonConfigurationSource>())
            file.ReloadOnChange = false; // nothing here is read again, and each watch costs an inotify instance
        if (Environment.GetEnvironmentVariable(InstalledService.TokenFileVariable) is { Length: > 0 } tokenFile)
            builder.Configuration[TokenFileKey] = tokenFile;
        builder.Configuration.AddInMemoryCollection(line.Settings);
        if (line.Verb != Verb.Serve) AddInstalledService(builder.Configuration);
        if (builder.Configuration["urls"] is null && !builder.Configuration.GetSection("Kestrel:Endpoints").Exists())
            builder.Configuration["urls"] = DefaultUrls;
        var options = builder.Configuration.GetSection("Api").Get<ApiOptions>() ?? new ApiOptions();
        builder.Configuration.GetSection("Webhooks").Bind(options.Webhooks);
        // The framework would log each request's full URL, including the hub's token.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.Warning);
        // RefusedTokens already logs these failures.
        builder.Logging.AddFilter(typeof(BearerAuthentication).FullName, LogLevel.Warning);
        builder.Services.AddSingleton(options).AddSingleton(TimeProvider.System);
        builder.Services.AddSingleton<IHostLifetime, StopSignals>();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(5));
        return (builder, options);
    }

    private static async Task<int> ServeAsync(WebApplicationBuilder builder, ApiOptions options)
    {
        await using var app = Program.Compose(builder, options);
        await StartAsync(app);
        await app.WaitForShutdownAsync();
        return Done;
    }

    internal static async Task StartAsync(WebApplication app)
    {
        // Resolved early to create a first token, and to fail the start if none is available.
        _ = app.Services.GetRequiredService<TokenStore>();
        await app.StartAsync();
        foreach (var address in app.Urls.Where(url => url.StartsWith("http://", StringComparison.Ordinal)))
            app.Logger.ListeningWithoutTls(address);
    }

    private static void AddInstalledService(ConfigurationManager settings)
    {
        var (stateDirectory, tokenFile) = new InstalledService().Resolve(settings[StateDirectoryKey]);
        if (stateDirectory is not null) settings[StateDirectoryKey] = stateDirectory;
        if (tokenFile is { Length: > 0 }) settings[TokenFileKey] ??= tokenFile;
    }
}
