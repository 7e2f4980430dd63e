using System.CommandLine;
using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.ScriptedAgent;

namespace Ha.Agent.Tests;

/// <summary>The requests and exit codes of <c>ha-agent certificate</c>.</summary>
public sealed class CertificateCommandTests
{
    [Theory]
    [InlineData("")]
    [InlineData("--self-signed")]
    [InlineData("--self-signed --acme --domain a")]
    [InlineData("--self-signed --domain a --dns exec")]
    [InlineData("--acme --domain a --email a@b")]
    [InlineData("--acme --domain a --email a@b --accept-terms --dns-credentials f")]
    [InlineData("--file f --domain a")]
    public void MissingOrContradictoryOptions_AreAUsageError(string options) =>
        Assert.Equal(ExitCode.Usage, Assert.Throws<CommandException>(() => Read(options)).Code);

    [Fact]
    public void Upload_RecognizesTheFormatByContent()
    {
        using var folder = new TemporaryFolder();
        var (pem, binary, password) = (folder.File("a"), folder.File("b"), folder.File("c"));
        File.WriteAllText(pem, "-----BEGIN X-----");
        File.WriteAllBytes(binary, [0x30, 0x82]);
        File.WriteAllText(password, " two words\r\n");

        Assert.Equal("-----BEGIN X-----\n-----BEGIN X-----", Read($"--file {pem} --file {pem}").Pem);
        var upload = Read($"--file {binary} --password-file {password}");
        Assert.Equal((null, "3082", " two words"), (upload.Pem, Convert.ToHexString(upload.Pkcs12!), upload.Password));
    }

    [Fact]
    public void InvalidCredentials_AreNotQuoted() => Assert.DoesNotContain("canary",
        Assert.Throws<CommandException>(() => CertificateOptions.ParseCredentials(["canary"])).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData(null, ExitCode.Done)]
    [InlineData("no such zone", ExitCode.Failed)]
    public async Task Add_ReportsTheOutcomeOfTheOrder(string? problem, int expected)
    {
        await using var agent = new ScriptedAgent(Succeeded, Listed(true, "an earlier one"), Listed(false, problem));

        var (code, _, _) = agent.Run("certificate add www --acme --domain a.test --email a@a.test --accept-terms "
            + "--dns pdns --dns-credentials -", """printf '# note\nexport KEY="a=b"\r\n'""");

        Assert.Equal(expected, code);
        var sent = agent.Requests.First().Certificates!.Settings!.Acme!;
        Assert.Equal((AcmeChallenge.Dns, "KEY=a=b"), (sent.Challenge, Assert.Single(sent.DnsCredentials)));
    }

    [Theory]
    [InlineData("www", null, false)]
    [InlineData("www", "no such name", true)]
    [InlineData("other", "no such name", false)]
    public async Task OrdersOfADocument_AreAwaited_AndFailIt(string declared, string? problem, bool fails)
    {
        await using var agent = new ScriptedAgent(Listed(true, null), Listed(true, null), Listed(false, problem));

        var failure = Record.Exception(() => new CertificateCommand(agent.Client).AwaitOrders([declared]));

        Assert.Equal(fails ? typeof(CommandException) : null, failure?.GetType());
        Assert.Equal(declared == "www" ? 3 : 1, agent.Requests.Count);
    }

    [Fact]
    public async Task Import_StopsAtTheFirstBatchThatFails()
    {
        const int Batch = CertificateRequestMessage.MaxBatch;
        await using var agent = new ScriptedAgent(Succeeded, Reply(RolloutState.RolledBack));
        string[] files = [.. Enumerable.Range(0, 3 * Batch).Select(number => agent.Folder.File($"{number}.test.pem"))];
        foreach (var file in files) await File.WriteAllTextAsync(file, "-----BEGIN X-----");

        Assert.Equal(ExitCode.Failed, new CertificateCommand(agent.Client).Import(CertificateAction.Add, files));

        Assert.Equal(["0.test", $"{Batch}.test"], agent.Requests.Select(sent => sent.Certificates!.Batch[0].Name));
    }

    private static CertificateSettings Read(string arguments)
    {
        var (options, command) = (new CertificateOptions(), new Command("add"));
        foreach (var option in options.All) command.Options.Add(option);
        return options.Read(command.Parse(arguments));
    }

    private static ControlReply Listed(bool isOrdering, string? problem) => new()
    {
        Id = 0,
        Certificates = [new()
        {
            Name = "www", Source = CertificateSource.Acme, State = CertificateState.Valid, Path = "/www.pem",
            Issuer = "CA", NotBefore = default, NotAfter = default, Fingerprint = "", IsOrdering = isOrdering,
            Problem = problem,
        }],
    };
}
