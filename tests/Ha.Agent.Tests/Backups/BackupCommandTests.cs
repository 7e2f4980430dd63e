using System.Diagnostics;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Backups;

/// <summary>The archive commands on a node whose peer is unreachable.</summary>
public sealed class BackupCommandTests : IDisposable
{
    private const string Passphrase = "correct horse battery";

    private readonly LonelyNode node = new();

    private string Saved => Path.Join(node.Root, "archive");

    public void Dispose() => node.Dispose();

    [Theory]
    [InlineData("backup")]
    [InlineData("support-bundle")]
    public void ArchiveWithoutANode_IsWritten_ButTheCommandFails(string command)
    {
        Assert.Equal(ExitCode.Failed, node.Answer("", "", command, Saved).Code);

        Assert.Equal(["two"], Load(Saved, passphrase: null).MissingNodes.Keys);
    }

    [Fact]
    public void DownloadWithoutANode_IsDelivered_Encrypted()
    {
        node.WaitUntilItAnswers(node.Start());
        using var client = ControlClient.Connect(node.RuntimeDirectory);

        var result = client.Request(new(ControlMethod.Backup) { Backup = new() { Passphrase = Passphrase } }).Backup;

        var archive = Assert.IsType<WrittenArchive>(result?.Value);
        Assert.Equal(["two"], Load(archive.Path, Passphrase).MissingNodes.Keys);
    }

    [Theory]
    [InlineData("", Passphrase)]
    [InlineData("--no-encrypt", null)]
    public void OnATerminal_TheBackupIsEncrypted_UnlessThatIsDeclined(string option, string? passphrase)
    {
        var line = $"{AgentProgram.Path} backup {option} {Saved} --node one --config-dir {node.ConfigDirectory} "
            + $"--state-dir {node.StateDirectory} --runtime-dir {node.RuntimeDirectory}";
        using var terminal = Process.Start(new ProcessStartInfo("timeout", ["60", "script", "-qec", line, "/dev/null"])
        {
            RedirectStandardInput = true, RedirectStandardOutput = true, UseShellExecute = false,
        })!;
        if (passphrase is not null) terminal.StandardInput.Write($"{passphrase}\n{passphrase}\n");
        terminal.StandardInput.Flush();
        terminal.StandardOutput.ReadToEnd();

        Assert.Equal(Manifest.Backup, Load(Saved, passphrase).Kind);
    }

    [Fact]
    public void Dash_WritesOnlyTheArchiveToStandardOutput()
    {
        var line = $"{AgentProgram.Path} backup - --node one --config-dir {node.ConfigDirectory} "
            + $"--state-dir {node.StateDirectory} --runtime-dir {node.RuntimeDirectory}";

        AgentProgram.Execute("sh", ["-c", $"{line} | cat >{Saved}"], node.Root);

        Assert.Equal(Manifest.Backup, Load(Saved, passphrase: null).Kind);
        Assert.False(File.Exists(Path.Join(node.Root, "-")));
    }

    [Fact]
    public void ContradictoryOptions_WriteNothing() => Assert.Equal((ExitCode.Usage, false),
        (node.Ask("backup", "--no-encrypt", "--encrypt", Saved).Code, File.Exists(Saved)));

    [Fact]
    public void Check_OnABlankHost_NamesWhatReturns()
    {
        var recorded = Path.Join(AppContext.BaseDirectory, "releases/d9006713/var/backups");
        File.Delete(Path.Join(node.ConfigDirectory, "ha.cf"));

        var (code, output, _) = node.Ask(
            "restore", "--check", Assert.Single(Directory.GetFiles(recorded, "*", SearchOption.AllDirectories)));

        Assert.Equal(ExitCode.Done, code);
        Assert.All(["anna", "oscar", "prometheus", "bert", "shop"],
            name => Assert.Contains(name, output, StringComparison.Ordinal));
    }

    [Fact]
    public void Restore_ThatRevivesAPassword_IsRefusedBeforeAnyChange()
    {
        var recorded = Path.Join(AppContext.BaseDirectory, "releases/d9006713/var/backups");
        var haCf = File.ReadAllText(Path.Join(node.ConfigDirectory, "ha.cf"));

        var (code, _, error) = node.Answer("", "",
            "restore", "--force", Assert.Single(Directory.GetFiles(recorded, "*", SearchOption.AllDirectories)));

        Assert.Equal(ExitCode.Refused, code);
        Assert.Contains("bert", error, StringComparison.Ordinal);
        Assert.Equal(haCf, File.ReadAllText(Path.Join(node.ConfigDirectory, "ha.cf")));
    }

    private static Manifest Load(string path, string? passphrase)
    {
        using (var file = File.OpenRead(path)) Assert.Equal(passphrase is not null, Encryption.IsEncrypted(file));
        using var staging = new Staging();
        return Archive.Load(path, staging, () => passphrase!);
    }
}
