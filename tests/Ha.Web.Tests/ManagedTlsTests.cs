using System.Buffers;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ha.Hosting;
using Ha.Web.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace Ha.Web.Tests;

/// <summary>A Kestrel with its own certificate, as <c>setup</c> configures it, and a managed one.</summary>
public sealed class ManagedTlsTests : IAsyncLifetime
{
    private const string Covered = "lb.example.test";

    private readonly string folder = Directory.CreateTempSubdirectory("ha-tls-").FullName;
    private readonly DateTimeOffset now = DateTimeOffset.UtcNow;
    private WebApplication server = null!;
    private string ownFingerprint = "";
    private int version;

    private string Exported => Path.Join(folder, "run-tls", "ha-web.pem");

    private int Port => new Uri(server.Urls.Single()).Port;

    public async ValueTask InitializeAsync()
    {
        using var own = Create("own", null);
        ownFingerprint = own.GetCertHashString(HashAlgorithmName.SHA256);
        await File.WriteAllBytesAsync(Path.Join(folder, "own.pfx"), own.Export(X509ContentType.Pkcs12));
        var builder = WebApplication.CreateBuilder(
            ["--urls=https://127.0.0.1:0", $"--Kestrel:Certificates:Default:Path={folder}/own.pfx"]);
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(
            kestrel => kestrel.ConfigureEndpointDefaults(ManagedTls.AddTo(kestrel, "ha-web", $"{folder}/run")));
        server = builder.Build();
        server.MapGet("/", static () => "ok");
        await server.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Theory]
    [InlineData(SslProtocols.Tls12)]
    [InlineData(SslProtocols.Tls13)]
    public async Task ManagedCertificate_IsServedWithItsChainForItsNamesOnly(SslProtocols protocol)
    {
        Export(Issue("first"));

        Assert.Equal("CN=first CN=middle", await ChainAsync(Covered, protocol));
        foreach (var other in new[] { "", "127.0.0.1", "localhost", "example.test" })
            Assert.Equal("CN=own", await ChainAsync(other, protocol));
    }

    [Fact]
    public async Task ChangedFile_TakesEffectWithoutARestartUnlessItIsDamaged()
    {
        Assert.Equal("CN=own", await ChainAsync(Covered));
        Export(Issue("first"));
        Assert.StartsWith("CN=first", await ChainAsync(Covered));
        Export("damaged");
        Assert.StartsWith("CN=first", await ChainAsync(Covered));
        Export(Issue("renewed"));
        Assert.StartsWith("CN=renewed", await ChainAsync(Covered));
        File.Delete(Exported);
        Assert.Equal("CN=own", await ChainAsync(Covered));
    }

    [Fact]
    public async Task PinnedApi_StaysReachableUnderACoveredName_AndAWrongPinStillFails()
    {
        Export(Issue("first"));
        var (named, url) = (new Uri($"https://{Covered}:{Port}"), new Uri($"https://127.0.0.1:{Port}"));
        using var pinned = new ApiEndpoint(named, CertificatePins.Load(folder, [ownFingerprint]));
        using var wrong = new ApiEndpoint(named, CertificatePins.Load(folder, [new string('0', 64)]));

        Assert.Equal("ok", await pinned.Http.GetStringAsync(url));
        Assert.Null(pinned.CertificateRefusal);
        await Assert.ThrowsAsync<HttpRequestException>(() => wrong.Http.GetStringAsync(url));
        Assert.NotNull(wrong.CertificateRefusal);
    }

    [Fact]
    public void TruncatedOrDamagedHello_YieldsNoForeignName()
    {
        byte[] hello = [.. new byte[43], 0, 0, 2, 0x13, 1, 1, 0, 0, 10, 0, 0, 0, 6, 0, 4, 0, 0, 1, (byte)'a'];
        Assert.Equal("a", ClientHello.ServerName(new ReadOnlySequence<byte>(hello)));
        for (var i = 0; i < hello.Length - 1; i++)
        {
            Assert.Null(ClientHello.ServerName(new ReadOnlySequence<byte>(hello, 0, i + 1)));
            byte[] damaged = [.. hello[..i], 0xFF, .. hello[(i + 1)..]];
            Assert.True(ClientHello.ServerName(new ReadOnlySequence<byte>(damaged)) is null or "a");
        }
    }

    private X509Certificate2 Create(string name, X509Certificate2? issuer)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("*.example.test");
        names.AddDnsName("localhost");
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        if (issuer is null) return request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        using var signed = request.Create(issuer, now.AddDays(-1), now.AddDays(1), RandomNumberGenerator.GetBytes(8));
        return signed.CopyWithPrivateKey(key);
    }

    private string Issue(string name)
    {
        using var root = Create("root", null);
        using var middle = Create("middle", root);
        using var leaf = Create(name, middle);
        using var key = leaf.GetECDsaPrivateKey()!;
        return $"{leaf.ExportCertificatePem()}\n{middle.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n";
    }

    private void Export(string pem)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Exported)!);
        File.WriteAllText(Exported, pem);
        File.SetLastWriteTimeUtc(Exported, now.UtcDateTime.AddSeconds(++version));
    }

    private async Task<string> ChainAsync(string name, SslProtocols protocol = SslProtocols.None)
    {
        var subjects = "";
        using var socket = new TcpClient();
        await socket.ConnectAsync(IPAddress.Loopback, Port);
        await using var tls = new SslStream(socket.GetStream(), false, (_, certificate, chain, _) =>
        {
            subjects = string.Join(' ', chain!.ChainElements.Select(static link => link.Certificate.Subject));
            return certificate is not null;
        });
        await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
        {
            TargetHost = name, EnabledSslProtocols = protocol, AllowTlsResume = false,
        });
        return subjects;
    }
}
