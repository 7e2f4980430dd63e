using System.Text.Json;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests;

/// <summary><c>ha-agent import</c> as an operator runs it.</summary>
public sealed class ImportTests : IDisposable
{
    private const string Cib = """
        <cib>
          <configuration>
            <crm_config><cluster_property_set id="p">
              <nvpair id="p1" name="symmetric-cluster" value="true"/>
              <nvpair id="p2" name="node-health-strategy" value="none"/>
            </cluster_property_set></crm_config>
            <nodes><node id="1" uname="s1"/><node id="2" uname="s2"/></nodes>
            <resources>
              <primitive id="web" class="systemd" type="nginx">
                <operations><op id="m" name="monitor" interval="5s"/></operations>
              </primitive>
            </resources>
            <constraints>@</constraints>
          </configuration>
          <status/>
        </cib>
        """;

    private readonly TemporaryFolder folder = new();

    [Fact]
    public void Document_IsOnStdout_AndTheReportOnStderr()
    {
        var file = Write("");
        var (code, output, error) = Run("import", "--cib", file);

        Assert.Equal(0, code);
        Assert.Equal("systemd:nginx",
            JsonElement.Parse(output).GetProperty("resources")[0].GetProperty("type").GetString());
        Assert.Contains($"{file}:4: default: nvpair 'symmetric-cluster': true", error, StringComparison.Ordinal);
        Assert.Contains($"{file}:5: skipped: nvpair 'node-health-strategy': ", error, StringComparison.Ordinal);
        Assert.Contains($"{file}:9: translated: primitive 'web': ", error, StringComparison.Ordinal);
        Assert.Contains("1 resources for nodes s1, s2; of the CIB, 4 elements were translated, 1 match a default, "
            + "1 were skipped", error, StringComparison.Ordinal);
    }

    [Fact]
    public void Output_IsANewFileThatOnlyItsOwnerReads_AndTheReportIsOnStdout()
    {
        var target = Path.Combine(folder.Path, "cluster.json");
        var (code, output, error) = Run("import", "--cib", Write(""), "--output", target);

        Assert.Equal((0, ""), (code, error));
        Assert.Contains("translated: primitive 'web'", output, StringComparison.Ordinal);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(target));
        Assert.Equal("1", JsonElement.Parse(File.ReadAllText(target)).GetProperty("version")
            .GetProperty("epoch").GetRawText());

        var before = File.ReadAllText(target);
        (code, _, error) = Run("import", "--cib", Write(""), "--output", target);
        Assert.Equal(1, code);
        Assert.Contains("cluster.json cannot be written", error, StringComparison.Ordinal);
        Assert.Equal(before, File.ReadAllText(target));
    }

    [Fact]
    public void WhatCannotHold_IsReported_WithExitCode6()
    {
        var (code, _, error) = Run("import", "--cib",
            Write("<rsc_colocation id='c' rsc='web' with-rsc='web' score='INFINITY'/>"));

        Assert.Equal(6, code);
        Assert.Contains("error: configuration: /colocations/0: [web] ", error, StringComparison.Ordinal);
        Assert.Contains("is not valid yet", error, StringComparison.Ordinal);
    }

    [Fact]
    public void ServiceWithoutWhatProtectedItsData_IsReportedFirst_WithExitCode6_UnlessForced()
    {
        var file = Write("<rsc_ticket id='t' ticket='site' rsc='web' loss-policy='fence'/>");
        var (code, _, error) = Run("import", "--cib", file);

        Assert.Equal(6, code);
        Assert.StartsWith($"error: {file}: web ", error, StringComparison.Ordinal);
        Assert.Contains("--force", error, StringComparison.Ordinal);
        (code, _, _) = Run("import", "--cib", file, "--force");
        Assert.Equal(0, code);
    }

    [Theory]
    [InlineData("fence_scsi", 6)]
    [InlineData("fence_ipmilan", 0)]
    public void FenceAgentThatNeedsUnfencing_IsRejected(string agent, int expected)
    {
        var file = Write("");
        File.WriteAllText(file, File.ReadAllText(file).Replace(
            "<resources>", $"<resources><primitive id='d' class='stonith' type='{agent}'/>", StringComparison.Ordinal));

        var (code, output, _) = Run("import", "--cib", file);

        Assert.Equal((expected, expected == 0), (code, output.Contains(agent, StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("<cib><configuration>", "well-formed")]
    [InlineData("<other/>", "not a CIB")]
    public void FileThatIsNoCib_IsRejected(string text, string message)
    {
        var file = Path.Combine(folder.Path, "other.xml");
        File.WriteAllText(file, text);
        var (code, output, error) = Run("import", "--cib", file);

        Assert.Equal((1, ""), (code, output));
        Assert.Contains(message, error, StringComparison.Ordinal);
    }

    [Fact]
    public void MissingFileAndMissingOption_AreReported()
    {
        var (code, _, error) = Run("import", "--cib", Path.Combine(folder.Path, "none.xml"));
        Assert.Equal(1, code);
        Assert.Contains("none.xml cannot be read", error, StringComparison.Ordinal);

        (code, _, error) = Run("import");
        Assert.Equal(2, code);
        Assert.Contains("--cib", error, StringComparison.Ordinal);
    }

    [Fact]
    public void Help_NamesTheOptions()
    {
        var (code, output, _) = Run("import", "--help");

        Assert.Equal(0, code);
        Assert.Contains("--cib FILE", output, StringComparison.Ordinal);
        Assert.Contains("--output FILE", output, StringComparison.Ordinal);
    }

    public void Dispose() => folder.Dispose();

    private string Write(string constraints)
    {
        var file = Path.Combine(folder.Path, "cib.xml");
        File.WriteAllText(file, Cib.Replace("@", constraints, StringComparison.Ordinal));
        return file;
    }

    private (int Code, string Output, string Error) Run(params string[] arguments)
    {
        using var process = AgentProgram.Start(AgentProgram.Path, arguments, directory: folder.Path);
        var error = process.StandardError.ReadToEndAsync();
        var output = process.StandardOutput.ReadToEnd();
        Assert.True(process.WaitForExit(60_000), "import hangs");
        return (process.ExitCode, output, error.Result);
    }
}
