using System.Text;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;
using static Ha.Core.Tests.HeartbeatFiles.FoundFiles;

namespace Ha.Core.Tests.HeartbeatFiles;

/// <summary>Letters, blanks and line ends as editors, web pages and power cuts leave them.</summary>
public sealed class TextVariantTests
{
    [Fact]
    public void LettersBeyondAscii_AreReadAsTheyAreWritten()
    {
        var read = Read(
            "logfile /var/log/données.log\ncluster Büro\n" + GoodHaCf,
            Group.Trim() + " haproxy::Störung::/srv/données::切换::😀\n",
            out var findings);

        Assert.Empty(findings);
        Assert.Equal(("/var/log/données.log", "Büro"), (read!.HaCf.Log.File, read.HaCf.ClusterName));
        Assert.Equal(["Störung", "/srv/données", "切换", "😀"], read.Groups[0].Resources[1].Arguments.ToArray());
    }

    [Fact]
    public void BytesOfAnOldCodePage_AreKeptForTheScript_AndShownAsLetters()
    {
        var haResources = Encoding.Latin1.GetBytes("s1 10.99.1.50 haproxy::Störung\n");

        var resource = Read(Bytes(GoodHaCf), haResources, out _)!.Groups[0].Resources[1];

        Assert.Equal("haproxy::Störung", resource.Id);
        Assert.Equal(Encoding.Latin1.GetBytes("Störung"), ByteText.Encode(resource.Arguments[0]));
    }

    [Fact]
    public void WhateverHaresourcesSays_IsAValidDocument()
    {
        byte[] words =
        [
            .. Bytes("s1 10.99.1.50 haproxy::Attention\u00A0!::\u0085::切换::😀 haproxy::"), 0x80, 0xF6, 0xFF, (byte)'\n',
            .. Bytes("s2 10.99.1.51 haproxy::Attention\u00A0!::\u0085::切换::😀 haproxy::x haproxy::x\n"),
        ];
        var read = Read(Bytes(GoodHaCf), words, out _)!;

        var text = ConfigurationText.Write(
            HaresourcesImport.Import(read.Groups, read.HaCf.Nodes, read.HaCf.AutoFailback));
        var document = ConfigurationReader.Read(
            text, new ClusterFacts(read.HaCf.Nodes, read.HaCf.Deadtime, read.HaCf.Keepalive));

        Assert.Empty(document.Findings);
        Assert.Equal([0x80, 0xF6, 0xFF], ByteText.Encode(document.Document!.Resources[2].Arguments[0]));
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void AnyBytes_AreTheSameAfterReadingAndWriting()
    {
        var random = new Random(Rounds.Seed(7));
        for (var round = 0; round < 500; round++)
        {
            var bytes = new byte[random.Next(60)];
            random.NextBytes(bytes);
            // Also characters that stand for bytes here.
            if (round % 3 == 0) bytes = [.. bytes, .. Encoding.UTF8.GetBytes("\uF780ä\uF7FF😀")];
            Assert.Equal(bytes, ByteText.Encode(ByteText.Decode(bytes)));
        }
    }

    [Theory]
    [InlineData("\u00A0\u00A0keepalive 1", "a no-break space (U+00A0)")]
    [InlineData("deadtime\u00A010", "a no-break space (U+00A0)")]
    [InlineData("\u3000\u3000ucast eth0 10.99.1.2", "an ideographic space (U+3000)")]
    [InlineData("deadtime 10\u200B", "an invisible character (U+200B)")]
    [InlineData("deadtime 10\u2003", "a typographic space (U+2003)")]
    public void SpaceOfAWebPage_IsNamedAsTheCause_AndNothingElseIsBlamed(string line, string cause)
    {
        Assert.Null(Read($"{GoodHaCf}{line}\n", Group, out var findings));

        var finding = Assert.Single(findings);
        Assert.Equal((FindingSeverity.Error, 5), (finding.Severity, finding.Line));
        Assert.Contains(cause, finding.Problem, StringComparison.Ordinal);
        Assert.Contains("retype", finding.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void MediumBehindStrangeSpaces_IsNotMissingAsWell()
    {
        Assert.Null(Read(
            "logfacility local0\nauto_failback on\n\u3000bcast eth0\n\u00A0node s1 s2\n", Group, out var findings));

        Assert.Equal([3, 4], findings.Select(one => one.Line));
    }

    [Fact]
    public void StrangeSpaces_AreNamedInTheOtherFilesToo_ButAnArgumentMayHaveThem()
    {
        Assert.Null(Read(GoodHaCf, "s1\u00A010.99.1.50 haproxy\n", out var findings));
        Assert.Contains("no-break space", Assert.Single(findings).Problem, StringComparison.Ordinal);

        Assert.Null(Read(Bytes(GoodHaCf), Bytes(Group), out findings, Bytes("auth 1\n1\u00A0sha1\u00A0a-word\n")));
        Assert.Contains("no-break space", Assert.Single(findings).Problem, StringComparison.Ordinal);

        var arguments = Read(GoodHaCf, "s1 10.99.1.50 haproxy::Attention\u00A0!\n", out findings)!
            .Groups[0].Resources[1].Arguments;
        Assert.Equal(["Attention\u00A0!"], arguments.ToArray());
        Assert.Empty(findings);
    }

    [Fact]
    public void Utf16_IsOneFindingForTheFile()
    {
        foreach (var encoding in new Encoding[]
                 {
                     Encoding.Unicode, Encoding.BigEndianUnicode, new UnicodeEncoding(false, false), Encoding.UTF32,
                 })
        {
            var wide = (byte[])[.. encoding.GetPreamble(), .. encoding.GetBytes(GoodHaCf.ReplaceLineEndings("\r\n"))];

            Assert.Null(Read(wide, Bytes(Group), out var findings));

            var finding = Assert.Single(findings);
            Assert.Equal(("ha.cf", 0), (finding.File, finding.Line));
            Assert.Contains("encoded as UTF-", finding.Problem, StringComparison.Ordinal);
            Assert.Contains("-t UTF-8", finding.Advice, StringComparison.Ordinal);
        }

        Assert.Null(Read(Bytes(GoodHaCf), Encoding.Unicode.GetBytes(Group), out var others));
        Assert.Equal("haresources", Assert.Single(others).File);
    }

    [Fact]
    public void ZeroesOfAPowerCut_AreCalledThat()
    {
        Assert.Null(Read(new byte[120], Bytes(Group), out var findings));
        Assert.Contains("null bytes", Assert.Single(findings).Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\r")]
    [InlineData("\r\n")]
    public void LineEndsOfOtherSystems_AreLineEnds(string end)
    {
        var read = Read(
            Bytes("\uFEFF# comment\n" + GoodHaCf, end), Bytes("# groups\n" + Group, end), out var findings,
            Bytes("# keys\nauth 1\n1 sha256 OpenSesame\n", end));

        Assert.Empty(findings);
        Assert.Single(read!.Groups);
        Assert.Equal(["s1", "s2"], read.HaCf.Nodes.ToArray());
    }
}
