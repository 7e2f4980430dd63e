using System.Net.Sockets;
using Ha.Hosting;
using Ha.Web.Activation;
using Ha.Web.Components;
using Ha.Web.Security;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.DataProtection;

namespace Ha.Web;

internal static class WebApplicationRun
{
    private const int Done = 0;
    private const int Failed = 1;
    private const int UsageError = 2;
    private const int ConfigurationError = 6;

    internal const string DefaultUrl = "http://127.0.0.1:8080";

    /// <summary>Forms are short, and all else comes over the WebSocket.</summary>
    internal const long MaxBodyBytes = 16 * 1024;

    /// <summary>The server pings the browser this often; wwwroot/app.js waits for three of them.</summary>
    private static readonly TimeSpan CircuitPing = TimeSpan.FromSeconds(2);

    public static async Task<int> RunAsync(string[] args)
    {
        if (args.Contains("--help"))
        {
            Console.Out.WriteLine(WebOptions.Usage);
            return Done;
        }

        var builder = WebApplication.CreateBuilder(
            new WebApplicationOptions { Args = args, ContentRootPath = AppContext.BaseDirectory });
        var (options, errors) = WebOptions.Read(builder.Configuration);
        errors = errors.AddRange(WebOptions.UnknownArguments(args));
        if (options is null || errors.Length > 0)
        {
            await Console.Error.WriteLineAsync($"ha-web: {string.Join("\nha-web: ", errors)}\n{WebOptions.Usage}");
            return UsageError;
        }

        CertificatePins pins;
        try
        {
            CreatePrivateFolder(options.StateDirectory);
            CreatePrivateFolder(KeyFolder(options));
            SessionKeys.SetDamagedAside(KeyFolder(options), Console.Error);
            CreatePrivateFolder(SignOutFolder(options));
            pins = CertificatePins.Load(options.StateDirectory, options.Fingerprints);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            await Console.Error.WriteLineAsync($"ha-web: --state-dir {options.StateDirectory}: {error.Message}");
            return ConfigurationError;
        }

        ConfigureServices(builder, options, pins);
        var sockets = new ListeningSockets();
        ConfigureActivation(builder, options, sockets);
        return await ServeAsync(builder, sockets);
    }

    private static async Task<int> ServeAsync(WebApplicationBuilder builder, ListeningSockets sockets)
    {
        await using var app = builder.Build();
        ConfigurePipeline(app);
        try
        {
            await app.StartAsync();
            await app.WaitForShutdownAsync();
            if (app.Services.GetService<IdleExit>() is not { IsIdle: true }
                || app.Services.GetRequiredService<IHostLifetime>() is StopSignals { WasReceived: true }) return Done;
            await Console.Out.WriteLineAsync("ha-web is idle, and starts again with the next connection.");
            await Console.Error.WriteLineAsync($"ha-web: cannot run {ListeningSockets.Activator}: "
                + $"{sockets.AwaitConnection()}; set --idle-timeout to 0");
            return Failed;
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            var addresses = builder.Configuration["urls"];
            await Console.Error.WriteLineAsync($"ha-web: cannot listen on {addresses}: {error.Message}; see --urls");
            return Failed;
        }
    }

    private static void ConfigureActivation(WebApplicationBuilder builder, WebOptions options, ListeningSockets sockets)
    {
        builder.WebHost.UseSockets(transport => transport.CreateBoundListenSocket = sockets.Bind);
        if (options.IdleTimeout == TimeSpan.Zero || !File.Exists(ListeningSockets.Activator)) return;
        builder.Services.AddSingleton(
            services => ActivatorUtilities.CreateInstance<IdleExit>(services, options.IdleTimeout, sockets));
        builder.Services.AddHostedService(static services => services.GetRequiredService<IdleExit>());
    }

    private static string KeyFolder(WebOptions options) => Path.Combine(options.StateDirectory, "keys");

    private static string SignOutFolder(WebOptions options) => Path.Combine(options.StateDirectory, "sign-outs");

    private static void CreatePrivateFolder(string path)
    {
        if (!Directory.Exists(path))
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    private static void ConfigureServices(WebApplicationBuilder builder, WebOptions options, CertificatePins pins)
    {
        var addresses = LocalApi.IsExpected ? LocalApi.AddTo(options.Apis) : options.Apis;
        ImmutableArray<ApiEndpoint> apis = [.. addresses.Select(address => new ApiEndpoint(address, pins))];
        if (string.IsNullOrEmpty(builder.Configuration["urls"])) builder.WebHost.UseUrls(DefaultUrl);

        // Lets an unpublished build find its static assets.
        builder.WebHost.UseStaticWebAssets();
        builder.WebHost.ConfigureKestrel(static kestrel =>
        {
            kestrel.Limits.MaxRequestBodySize = MaxBodyBytes;
            var tls = ManagedTls.AddTo(kestrel, "ha-web");
            kestrel.ConfigureEndpointDefaults(listen =>
            {
                if (kestrel.ApplicationServices.GetService<IdleExit>() is { } idle) listen.Use(idle.Count);
                tls(listen);
            });
        });
        EndedSessions.KeepIn(KeyFolder(options));
        builder.Services.AddScoped<CircuitHandler, SessionCircuit>();
        builder.Logging.AddFilter("Microsoft.AspNetCore.DataProtection", LogLevel.Error);
        // The request log would contain authorization codes.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.Warning);
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddSingleton<IHostLifetime, StopSignals>();
        builder.Services.AddSingleton(services => new FeedPool(
            apis, services.GetRequiredService<TimeProvider>(), services.GetRequiredService<ILogger<ClusterFeed>>()));
        builder.Services.AddHostedService(services => services.GetRequiredService<FeedPool>());
        builder.Services.AddSingleton(_ => new SignInGate(apis));
        builder.Services.AddSingleton(services => new AccountClient(apis, services.GetRequiredService<TimeProvider>()));
        builder.Services.AddSingleton(services =>
            ActivatorUtilities.CreateInstance<ClusterSignOuts>(services, apis, SignOutFolder(options)));
        builder.Services.AddHostedService(services => services.GetRequiredService<ClusterSignOuts>());
        builder.Services.AddSingleton(new OtherDashboards(options.Apis));
        builder.Services.AddDataProtection().SetApplicationName("ha-web")
            .PersistKeysToFileSystem(new DirectoryInfo(KeyFolder(options)));
        builder.Services.AddAntiforgery();
        builder.Services.AddSingleton<CookieNames>();
        builder.Services.AddOptions<AntiforgeryOptions>().Configure<CookieNames>(
            static (antiforgery, names) => antiforgery.Cookie.Name = names.Form);
        builder.Services.AddOptions<CookieAuthenticationOptions>(CookieAuthenticationDefaults.AuthenticationScheme)
            .Configure<CookieNames>(static (cookie, names) => cookie.Cookie.Name = names.Session);
        builder.Services.AddAuthentication(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie(cookie =>
        {
            cookie.Cookie.HttpOnly = true;
            // Lax, because users follow links from alerts. Changes use forms, which have antiforgery checks.
            cookie.Cookie.SameSite = SameSiteMode.Lax;
            cookie.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
            cookie.ExpireTimeSpan = Session.Lifetime;
            cookie.SlidingExpiration = false;
            cookie.LoginPath = "/sign-in";
            cookie.AccessDeniedPath = "/sign-in";
            cookie.Events.OnValidatePrincipal = Session.ValidateAsync;
        });
        builder.Services.AddAuthorization();
        builder.Services.AddCascadingAuthenticationState();
        builder.Services.AddRazorComponents().AddInteractiveServerComponents()
            .AddHubOptions(hub => hub.KeepAliveInterval = CircuitPing);
    }

    private static void ConfigurePipeline(WebApplication app)
    {
        ClusterNetworks.UseGate(app);
        app.UseProxyInFront();
        app.UseSecurityHeaders();
        app.UseExceptionHandler("/error", createScopeForErrors: true);
        app.UseStatusCodePagesWithReExecute("/not-found", createScopeForStatusCodePages: true);
        app.UseMiddleware<ExpiredForm>();
        app.UseAuthentication();
        app.UseMiddleware<PageLoader>();
        app.UseAuthorization();
        app.UseAntiforgery();
        app.MapStaticAssets();
        app.MapPost("/sign-out", SignOutAsync);
        app.MapSingleSignOn();
        app.MapRecordDownload();
        app.MapBackupDownload();
        app.MapGet("/health/live", Live).AllowAnonymous();
        app.MapRazorComponents<App>().WithStaticAssets().AddInteractiveServerRenderMode(
            mode => mode.ContentSecurityFrameAncestorsPolicy = null); // SecurityHeaders already sets it
    }

    private static IResult Live(HttpResponse response)
    {
        response.Headers[OtherDashboards.InstanceHeader] = OtherDashboards.Instance;
        // Pages of other nodes also probe this endpoint when their own node fails.
        response.Headers["Cross-Origin-Resource-Policy"] = "cross-origin";
        return Results.Text("ok");
    }

    private static async Task<IResult> SignOutAsync(
        HttpContext context, IAntiforgery antiforgery, ClusterSignOuts signOuts)
    {
        if (await antiforgery.IsRequestValidAsync(context))
        {
            await signOuts.EndAsync(context.User);
            await context.SignOutAsync();
        }

        return Results.LocalRedirect("/sign-in");
    }
}
