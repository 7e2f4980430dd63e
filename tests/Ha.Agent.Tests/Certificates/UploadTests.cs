using System.Diagnostics;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Certificates;

/// <summary>Uploads of what the openssl command writes.</summary>
public sealed class UploadTests(UploadTests.OpenSsl files) : IClassFixture<UploadTests.OpenSsl>
{
    private static DateTimeOffset Now => DateTimeOffset.UtcNow;

    [Theory]
    [InlineData("rsa", "pkey", false)]
    [InlineData("ec", "pkey", false)]
    [InlineData("rsa", "pkey -traditional", false)]
    [InlineData("ec", "pkey -traditional", false)]
    [InlineData("rsa", "pkey -aes256", true)]
    [InlineData("ec", "pkcs8 -topk8 -v1 PBE-SHA1-3DES", true)]
    [InlineData("rsa", "pkey -traditional -des3", true)]
    [InlineData("ec", "pkey -traditional -aes256", true)]
    public void Pem_InAnyOrderAndKeyFormat_BecomesChainAndKey(string name, string command, bool isEncrypted)
    {
        files.Run($"{command} -in {name}.key -out converted -passout pass:sésame");
        var text = ($"\uFEFF{files["root.crt"]}Bag Attributes\n{files["converted"].Trim()}{files["middle.crt"]}"
            + $"{files["rsa.crt"]}{files["ec.crt"]}{files["middle.crt"]}Regards").ReplaceLineEndings("\r\n");

        AssertBundle(name, CertificateBundle.FromPem(text, "sésame", Now));
        if (!isEncrypted) return;
        Assert.Equal("/password", Field(() => CertificateBundle.FromPem(text, "wrong", Now)));
        Assert.Equal("/password", Field(() => CertificateBundle.FromPem(text, null, Now)));
    }

    [Theory]
    [InlineData("ec", "", "sésame")]
    [InlineData("ec", "", null)]
    [InlineData("rsa", "-legacy", "sésame")]
    public void Pkcs12_BecomesChainAndKey(string name, string options, string? password)
    {
        files.Run($"pkcs12 -export {options} -in {name}.crt -inkey {name}.key -chain -untrusted middle.crt "
            + $"-CAfile root.crt -out converted -passout pass:{password}");
        var file = files.Bytes("converted");

        AssertBundle(name, CertificateBundle.FromPkcs12(file, password, Now));
        Assert.Equal("/password", Field(() => CertificateBundle.FromPkcs12(file, "wrong", Now)));
        Assert.Equal("/pkcs12", Field(() => CertificateBundle.FromPkcs12(file[..200], password, Now)));
    }

    [Theory]
    [InlineData("ec", "crl2pkcs7 -nocrl -certfile ec.crt -certfile root.crt", "pkey")]
    [InlineData("rsa", "crl2pkcs7 -nocrl -certfile root.crt -certfile rsa.crt -outform der", "rsa -outform der")]
    [InlineData("rsa", "x509 -in rsa.crt -outform der", "rsa -traditional -outform der")]
    [InlineData("ec", "x509 -in ec.crt -outform der", "ec -outform der")]
    [InlineData("ec", "x509 -in ec.crt", "pkcs8 -topk8 -outform der -passout pass:sésame")]
    public void DerAndPkcs7_BecomeChainAndKey(string name, string certificate, string key)
    {
        files.Run($"{certificate} -out certificate");
        files.Run($"{key} -in {name}.key -out key");
        files.Run("x509 -in middle.crt -outform der -out middle");
        var upload =
            CertificateSettings.OfFiles(((string[])["key", "middle", "certificate", "root.crt"]).Select(files.Bytes));

        AssertBundle(name, CertificateBundle.FromPem(upload.Pem!, "sésame", Now, upload.Der!.Value));
        Assert.Equal("/der",
            Field(() => CertificateBundle.FromPem(upload.Pem!, null, Now, files.Bytes("middle")[..99])));
    }

    [Fact]
    public void UnusableUploads_EachHaveTheirOwnError()
    {
        var (certificate, key) = (files["ec.crt"], files["ec.key"]);
        files.Create("weak", "rsa:1024");
        files.Create("edwards", "ed25519");
        (string Text, int Days)[] uploads =
        [
            (certificate, 0), (key, 0), (certificate + files["root.key"], 0), (certificate + key + files["rsa.key"], 0),
            (certificate + key + files["middle.crt"][..100], 0), (certificate + key, 31), (certificate + key, -1),
            (files["weak.crt"] + files["weak.key"], 0), (files["edwards.crt"] + files["edwards.key"], 0),
            (new string(' ', CertificateBundle.MaxBytes + 1), 0),
        ];

        Assert.Distinct(uploads.Select(static upload =>
            Rejection(() => CertificateBundle.FromPem(upload.Text, null, Now.AddDays(upload.Days))).Detail));
    }

    [Theory]
    [InlineData("x509 -in ec.crt -outform der", "with the private key")]
    [InlineData("pkey -in rsa.key -outform der", "with its certificate")]
    [InlineData("ec -in ec.key -outform der", "with its certificate")]
    [InlineData("crl2pkcs7 -nocrl -certfile ec.crt -outform der", "with the private key")]
    [InlineData("base64 -in whole.p12", "base64 -d")]
    public void SingleFileThatIsNoPkcs12_IsRejectedWithItsRemedy(string command, string conversion)
    {
        files.Run("pkcs12 -export -in ec.crt -inkey ec.key -out whole.p12 -passout pass:");
        files.Run($"{command} -out converted");

        Assert.Contains(conversion,
            Rejection(() => CertificateBundle.FromPkcs12(files.Bytes("converted"), null, Now)).Detail);
    }

    [Theory]
    [InlineData("x509 -in ec.crt -trustout", "ec.key", "TRUSTED CERTIFICATE")]
    [InlineData("ec -in ec.key -param_enc explicit", "ec.crt", "-param_enc named_curve")]
    [InlineData("ec -in ec.key -conv_form compressed", "ec.crt", "-conv_form uncompressed")]
    [InlineData("pkey -in ec.key -ec_conv_form compressed", "ec.crt", "-conv_form uncompressed")]
    public void PemInAnotherEncoding_IsRejectedWithItsConversion(string command, string other, string conversion)
    {
        files.Run($"{command} -out converted");

        Assert.Contains(conversion,
            Rejection(() => CertificateBundle.FromPem(files["converted"] + files[other], null, Now)).Detail);
    }

    [Fact]
    public void PemPartsWithByteOrderMarks_AreAllRead()
    {
        string[] parts = ["ec.crt", "middle.crt", "root.crt", "ec.key"];
        var text = string.Concat(parts.Select(part => $"\uFEFF{files[part]}"));

        Assert.All([Encoding.UTF8, Encoding.Unicode], encoding => AssertBundle(
            "ec", CertificateBundle.FromPem(CertificateSettings.OfFiles([encoding.GetBytes(text)]).Pem!, null, Now)));
        var acme = SettingsValidation.Acme(
            new() { Email = "a@a.test", AcceptTerms = true, DirectoryCa = text }, ["a.test"], null);
        Assert.Equal(3, PemBlock.Parse(acme.DirectoryCa!).Count);
    }

    [Fact]
    public void TextInUtf16WithoutAMark_IsRejectedWithTheEncodingToUse()
    {
        var upload = CertificateSettings.OfFiles([Encoding.Unicode.GetBytes(files["ec.crt"] + files["ec.key"])]);

        Assert.Contains(UserText.Advice,
            Rejection(() => CertificateBundle.FromPkcs12(upload.Pkcs12!, null, Now)).Detail);
    }

    [Fact]
    public void Facts_NoticeAMissingChain_AndHaveNoControlCharacters()
    {
        files.Create("escape\u001b[2J", "rsa:2048");
        static CertificateFacts Of(string text) => CertificateFacts.Parse(Encoding.ASCII.GetBytes(text));
        var selfSigned = Of(files["escape\u001b[2J.crt"]);

        Assert.Equal((true, false, false), (Of(files["ec.crt"]).LacksIssuer,
            Of(files["ec.crt"] + files["middle.crt"]).LacksIssuer, selfSigned.LacksIssuer));
        Assert.Equal(("escape?[2J", "escape?[2J"), (selfSigned.Names[0], selfSigned.Issuer));
    }

    [Theory]
    [InlineData(5, 30, 5)]
    [InlineData(60, 5, 30)]
    public void IssuerExpiresFirst_SoDoesTheCertificate_ButNotWithOneFurtherUp(int issuerDays, int topDays, int days)
    {
        const string key = "ec -pkeyopt ec_paramgen_curve:P-256";
        files.Create("top", $"{key} -days {topDays} -CA root.crt -CAkey root.key");
        files.Create("issuer", $"{key} -days {issuerDays} -CA top.crt -CAkey top.key");
        files.Create("leaf", $"{key} -CA issuer.crt -CAkey issuer.key");
        var text = files["leaf.crt"] + files["issuer.crt"] + files["top.crt"] + files["leaf.key"];

        var facts = CertificateFacts.Parse(Encoding.ASCII.GetBytes(CertificateBundle.FromPem(text, null, Now)));

        Assert.Equal((days, 30), (Math.Round((facts.NotAfter - Now).TotalDays), facts.Lifetime.TotalDays));
        Assert.Equal("/pem", Field(() => CertificateBundle.FromPem(text, null, Now.AddDays(days + 1))));
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void DamagedPem_NeverThrowsAnythingButARejection()
    {
        var random = new Random(Rounds.Seed(1));
        for (var round = 0; round < 300; round++)
        {
            var text = (files["ec.crt"] + files["ec.key"]).ToCharArray();
            text[random.Next(text.Length)] = "AQgw/9-:\n"[random.Next(9)];
            var error = Record.Exception(() => CertificateBundle.FromPem(new string(text), null, Now));
            Assert.True(error is null or CertificateException, error?.ToString());
        }
    }

    private static ChangeRejection Rejection(Func<object> upload) =>
        Assert.Throws<CertificateException>(upload).Rejection;

    private static string Field(Func<object> upload) => Assert.Single(Rejection(upload).Errors).Pointer;

    private void AssertBundle(string name, string bundle)
    {
        Assert.StartsWith($"{files[name + ".crt"]}{files["middle.crt"]}{files["root.crt"]}-----BEGIN PRIVATE", bundle);
        using var loaded = X509Certificate2.CreateFromPem(bundle, bundle);
        Assert.True(loaded.HasPrivateKey);
    }

    /// <summary>A root, an intermediate, and an RSA and an EC certificate.</summary>
    public sealed class OpenSsl : IDisposable
    {
        private const string Ec = "ec -pkeyopt ec_paramgen_curve:P-256";

        private readonly TemporaryFolder folder = new();

        public OpenSsl()
        {
            Create("root", Ec);
            Create("middle", $"{Ec} -CA root.crt -CAkey root.key");
            Create("ec", $"{Ec} -CA middle.crt -CAkey middle.key -addext subjectAltName=DNS:ec.test,IP:192.0.2.1");
            Create("rsa", "rsa:2048 -CA middle.crt -CAkey middle.key");
        }

        public string this[string name] => File.ReadAllText(folder.File(name));

        public string PathOf(string name) => folder.File(name);

        public byte[] Bytes(string name) => File.ReadAllBytes(folder.File(name));

        public void Create(string name, string key) =>
            Run($"req -x509 -days 30 -nodes -subj /CN={name} -keyout {name}.key -out {name}.crt -newkey {key}");

        public void Run(string arguments)
        {
            using var process = Process.Start(new ProcessStartInfo("openssl", arguments)
            {
                WorkingDirectory = folder.Path, UseShellExecute = false, RedirectStandardError = true,
            })!;
            var errors = process.StandardError.ReadToEnd();
            process.WaitForExit();
            Assert.True(process.ExitCode == 0, errors);
        }

        public void Dispose() => folder.Dispose();
    }
}
