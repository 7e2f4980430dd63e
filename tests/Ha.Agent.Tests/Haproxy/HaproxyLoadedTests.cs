using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>What counts is what a real HAProxy has loaded, not what lies on its disk.</summary>
public sealed class HaproxyLoadedTests : IDisposable
{
    private const int ReloadByHand = 12;

    private readonly HaproxyBench bench = new();

    public void Dispose() => bench.Dispose();

    [Fact]
    public void FilesChangeWhereClientsCome_TheHashStaysThatOfWhatRuns_UntilItIsReloaded()
    {
        var first = Started();
        bench.WriteConfiguration("other");
        Wait.Until(() => bench.Status().Configuration is { IsLoaded: false, Problem: null },
            "the other file is seen", 50);
        Assert.Equal((first, "hello"), (bench.ToldHash, bench.Request()));

        Assert.Null(bench.Reload());

        Assert.Equal((bench.Status().Configuration.Hash, true, "other"),
            (bench.ToldHash, bench.Status().Configuration.IsLoaded, bench.Request()));
        Assert.NotEqual(first, bench.ToldHash);
    }

    [Fact]
    public void FilesChangeWhereItWaits_ItReadsThem_AndNotThoseThatAreBroken()
    {
        bench.Turn = HaproxyTurn.Waits;
        var first = Started();
        bench.WriteConfiguration("other");
        bench.Await<ShellReported>(static one => one.Kind == EventKind.ServiceReloaded, "it reads them");
        Assert.Equal("other", bench.Request());
        var second = bench.ToldHash;
        Assert.Equal(second, bench.Status().Configuration.Hash);
        Assert.NotEqual(first, second);

        bench.WriteConfiguration(more: "nonsense");
        bench.Await<ServiceConfigurationSeen>(static one => one.Problem.Length > 0, "the broken one is told");

        Assert.Equal((second, "other"), (bench.ToldHash, bench.Request()));
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);
    }

    [Fact]
    public void AddressComesRightAfterTheFilesHaveChanged_ItReadsThemAtOnce()
    {
        bench.Turn = HaproxyTurn.Waits;
        Started();
        Wait.Until(() => bench.Looks > 2, "it is known to wait", 50);

        bench.WriteConfiguration("other");
        bench.Turn = HaproxyTurn.Serves;

        Wait.Until(() => bench.Request() == "other", "it reads them", 50);
    }

    [Fact]
    public void ReloadedByHand_TheHashIsThatOfTheFiles()
    {
        var first = Started();
        bench.WriteConfiguration("other");

        bench.Signal(bench.Status().Process!.MasterPid, ReloadByHand);

        Wait.Until(() => bench.ToldHash != first, "another hash is told", 50);
        Wait.Until(() => bench.Status().Configuration.IsLoaded == true, "it is that of the files", 50);
        Assert.Equal((bench.Status().Configuration.Hash, "other"), (bench.ToldHash, bench.Request()));
    }

    [Fact]
    public void AgentRestarts_ItKnowsWhatWasLoadedBefore()
    {
        var first = Started();
        bench.WriteConfiguration("other");
        bench.RestartAgent();
        bench.Run(OperationKind.Probe);
        Wait.Until(() => bench.Status().Configuration is { IsLoaded: false }, "the other file is seen", 50);
        Assert.Equal(first, bench.ToldHash);

        // An earlier release kept nothing: then the times of the files tell that they were not read.
        File.Delete(bench.Socket + ".loaded");
        bench.RestartAgent();
        bench.Run(OperationKind.Probe);
        Wait.Until(() => bench.Status().Configuration is { IsLoaded: false }, "the other file is seen", 50);
        Assert.DoesNotContain(bench.ToldHash, new[] { first, bench.Status().Configuration.Hash });

        Assert.Null(bench.Reload());
        File.Delete(bench.Socket + ".loaded");
        bench.RestartAgent();
        bench.Run(OperationKind.Probe);
        Wait.Until(() => bench.Status().Configuration is { IsLoaded: true }, "they are older than what runs", 50);
    }

    [Fact]
    public void FileChangesAfterHaproxyReadItAndBeforeTheWorkerStarts_ItCountsAsNotLoaded()
    {
        Started();
        // HAProxy runs this script while it parses its configuration, so the edit falls exactly into that interval.
        var (script, trigger) = (bench.File("edit.lua"), bench.File("edit-once"));
        File.WriteAllText(script, $"""
            if os.remove("{trigger}") then
              local parsed = os.clock()
              while os.clock() < parsed + 0.02 do end -- older kernels stamp files with a 10 ms clock
              local config = io.open("{bench.Config}", "a")
              config:write("# edited\n")
              config:close()
            end
            """);
        File.AppendAllText(bench.Config, $"global\n  lua-load {script}\n");
        Assert.Null(bench.Reload());
        var loaded = bench.ToldHash;
        File.WriteAllText(trigger, "");

        bench.Signal(bench.Status().Process!.MasterPid, ReloadByHand);

        Wait.Until(() => bench.ToldHash != loaded && bench.Status().Configuration.Hash != loaded,
            "the new worker and the edit are both seen", 50);
        Assert.False(bench.Status().Configuration.IsLoaded);
    }

    [Fact]
    public void CertificateInAListIsRenewedHere_TheHashChanges_AndADamagedOneIsFoundWithinSeconds()
    {
        var (list, certificate) = (bench.File("certs.list"), bench.File("www.pem"));
        WriteCertificate(certificate, days: 5);
        File.WriteAllText(list, $"{certificate} www.example\n");
        bench.WriteConfiguration(more: $"bind 127.0.0.1:8443 ssl crt-list {list}");
        bench.Turn = HaproxyTurn.Waits;
        var first = Started();
        var told = bench.Await<ShellReported>(static one => one.Severity == EventSeverity.Warning, "its end is told");
        Assert.True(told.Message.Is(nameof(HaproxyFileMessages.HaproxyCertificateExpiring)));
        Assert.Equal(("web", "s1", certificate, "www.example"), (told.Message.Fact("resource"),
            told.Message.Fact("node"), told.Message.Fact("path"), told.Message.Fact("host")));
        Assert.Contains("4 days", told.Message.Text, StringComparison.Ordinal);
        var shown = Assert.Single(bench.Status().Configuration.EndingCertificates);
        Assert.Equal((certificate, "www.example"), (shown.Path, shown.Name));
        Assert.Contains(
            HaproxyFindings.Of(bench.Status()), static finding => finding.Kind == ServiceFinding.CertificateExpiry);

        WriteCertificate(certificate, days: 90);
        var end = bench.Await<ShellReported>(
            static reported => reported.Kind == EventKind.ConfigurationMended, "the warning ends");
        Assert.Equal(told.Subject, end.Subject);
        Assert.Equal(told.Data, end.Data);
        Wait.Until(() => bench.ToldHash != first, "the renewed one is seen", 50);
        Wait.Until(() => bench.Status().Configuration.EndingCertificates.IsEmpty, "it is not told any more", 50);
        Assert.Single(bench.Posted.OfType<ShellReported>(), static one => one.Severity == EventSeverity.Warning);

        File.WriteAllText(certificate, File.ReadAllText(certificate)[..300]);
        bench.Await<ServiceConfigurationSeen>(one => one.Problem.Contains("certs.list", StringComparison.Ordinal)
            || one.Problem.Contains(certificate, StringComparison.Ordinal), "the damaged one is told");
    }

    private string Started()
    {
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
        Wait.Until(() => bench.ToldHash.Length > 0, "a hash is told", 50);
        return bench.ToldHash;
    }

    private static void WriteCertificate(string path, int days)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=www.example", key, HashAlgorithmName.SHA256);
        var now = DateTimeOffset.UtcNow;
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(days));
        File.WriteAllText(path, $"{key.ExportPkcs8PrivateKeyPem()}\n{certificate.ExportCertificatePem()}\n");
    }
}
