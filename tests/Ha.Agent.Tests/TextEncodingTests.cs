using System.CommandLine;
using System.Text;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands;
using Ha.Agent.Commands.Backups;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Appliance;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>Each way in which a command reads a user's text, with each encoding that editors write.</summary>
public sealed class TextEncodingTests : IDisposable
{
    private const string Secret = "pässword-for-bob";
    private const string Pem = $"friendlyName: {Secret}\n-----BEGIN X-----";
    private const string Configuration = $$$"""{"version":{"epoch":2,"update":7},"note":"{{{Secret}}}"}""";

    private static readonly Dictionary<string, Entry> Entries = new()
    {
        ["password file"] = new($"anna:a\r\nbob:{Secret}\r\n", $"anna a,bob {Secret}", ExitCode.Usage,
            static file => string.Join(',', Sent($"service add shop --basic-auth {file}").Services!.Service!.BasicAuth!
                .Users.Select(static user => $"{user.Name} {user.Password}"))),
        ["standard input"] = new(Secret, Secret, ExitCode.Usage, static file =>
            Sent("service add shop --maintenance-page -", $"cat {file}").Services!.Service!.MaintenancePage),
        ["configuration"] = new(Configuration, $"2.7 {Configuration}", ExitCode.Configuration, static file =>
            Sent($"config set {file} --reason test --no-wait").Command is { Document: { } document } command
                ? $"{command.ExpectedVersion} {Encoding.UTF8.GetString(document.Span)}" : null),
        ["service file"] = new($$"""{"maintenancePage":"{{Secret}}"}""", Secret, ExitCode.Configuration,
            static file => ServiceFileJson.Read(file, "shop").MaintenancePage),
        ["PKCS#12 password"] = new($"{Secret}\r\n", Secret, ExitCode.Usage,
            static file => Certificate($"--file /dev/null --password-file {file}").Password),
        ["PEM"] = new(Pem, Pem, ExitCode.Configuration, static file => CertificateOptions.Upload(file).Pem),
        ["DNS credentials"] = new($"KEY={Secret}\n", $"KEY={Secret}", ExitCode.Usage, static file => Certificate(
            $"--acme --domain a --email a@b --accept-terms --dns pdns --dns-credentials {file}").Acme!
            .DnsCredentials[0]),
        ["cloud settings"] =
            new($"token={Secret}\n", Secret, ExitCode.Usage, static file => CloudSetup.Read(file)["token"]),
        ["passphrase"] = new($"{Secret}\r\nmore", Secret + Secret, ExitCode.Usage,
            static file => Passphrase.ReadNew(file) + Passphrase.Read(file)),
        ["keepalived.conf"] =
            new($"# {Secret}\n", $"# {Secret}\n", null, static file => KeepalivedFiles.Read(file).Text),
        ["CIB"] = new($"<!-- {Secret} -->", $"<!-- {Secret} -->", null, Cib),
        ["appliance document"] = new($$"""{"note":"{{Secret}}"}""", Secret, null,
            static file => Note(File.ReadAllBytes(file), file)),
        ["$file"] = new($"{Secret}\n", Secret, null,
            static file => Note(Encoding.UTF8.GetBytes($$$"""{"note":{"$file":"{{{file}}}"}}"""), file)),
    };

    private readonly TemporaryFolder folder = new();

    public static TheoryData<string> Names => [.. Entries.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Utf8AndMarkedText_GiveTheSameValue(string name)
    {
        var entry = Entries[name];
        Encoding[] encodings =
            [new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode, Encoding.UTF32];

        Assert.All(encodings, encoding =>
            Assert.Equal(entry.Value, entry.Read(Write([.. encoding.Preamble, .. encoding.GetBytes(entry.Text)]))));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void OtherBytes_AreRejected_WithTheFileAndTheEncodingToUse(string name)
    {
        var entry = Entries[name];
        // Latin-1 and Windows-1252 have the same byte for the umlaut.
        var (latin, wide) = (Encoding.Latin1.GetBytes(entry.Text), Encoding.Unicode.GetBytes(entry.Text));
        byte[][] contents =
        [
            latin, [.. Encoding.UTF8.Preamble, .. latin], wide,
            Encoding.Unicode.GetBytes(entry.Text.Replace('ä', 'a')),
            [.. Encoding.Unicode.Preamble, 0x00, 0xD8, .. wide],
        ];

        Assert.All(contents, content =>
        {
            var file = Write(content);
            var error = Assert.ThrowsAny<Exception>(() => entry.Read(file));
            Assert.Equal(entry.Code, (error as CommandException)?.Code);
            Assert.Contains(name == "standard input" ? name : file, error.Message, StringComparison.Ordinal);
            Assert.Contains(UserText.Advice, error.Message, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void ArchiveEncryptedWithALatin1PassphraseFile_OpensWithThatFile()
    {
        using MemoryStream content = new([1, 2, 3]), encrypted = new(), decrypted = new();
        Encryption.Encrypt(content, encrypted, "p\uFFFDssword-for-bob", iterations: 1);
        encrypted.Position = 0;

        Encryption.Decrypt(encrypted, decrypted, () => Passphrase.Read(Write(Encoding.Latin1.GetBytes(Secret))));

        Assert.Equal(content.ToArray(), decrypted.ToArray());
    }

    [Fact]
    public void ReplacementCharacterInUtf8_IsText() => Assert.Equal("a\uFFFD", UserText.Decode("\uFEFFa\uFFFD"u8));

    public void Dispose() => folder.Dispose();

    private static ControlRequest Sent(string arguments, string input = "true") =>
        Task.Run(async () =>
        {
            await using var agent = new ScriptedAgent(ScriptedAgent.Succeeded);
            var (code, _, error) = agent.Run(arguments, input);
            return agent.Requests.LastOrDefault() ?? throw new CommandException(error, code);
        }).GetAwaiter().GetResult();

    private static CertificateSettings Certificate(string arguments)
    {
        var (options, command) = (new CertificateOptions(), new Command("add"));
        foreach (var option in options.All) command.Options.Add(option);
        return options.Read(command.Parse(arguments));
    }

    private static string Cib(string file)
    {
        using var errors = new StringWriter();
        return ImportCib.ReadFile(file, errors) ?? throw new InvalidDataException(errors.ToString());
    }

    private static string? Note(byte[] document, string file)
    {
        var read = new ApplianceFile(document);
        read.Resolve(new Dictionary<string, byte[]> { [file] = File.ReadAllBytes(file) });
        return read.Errors is [{ Line: 1 } error]
            ? throw new InvalidDataException($"{file}: {error.Detail}") : (string?)read.Tree["note"];
    }

    private string Write(byte[] content)
    {
        File.WriteAllBytes(folder.File("text"), content);
        return folder.File("text");
    }

    /// <param name="Code">The exit code of a rejection; null if the caller of the reader chooses it.</param>
    private sealed record Entry(string Text, string Value, int? Code, Func<string, string?> Read);
}
