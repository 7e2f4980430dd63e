namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class BackupCopyDocumentTests
{
    [Theory]
    [InlineData(""" "command": "scp {file} host:" """, "")]
    [InlineData(""" "passphrase": "kanarie" """, "/passphrase")]
    [InlineData(""" "passphrase": "kanarie with a\ttab" """, "/passphrase")]
    [InlineData(""" "passphrase": "kanarie and more", "command": "scp host:" """, "/command")]
    [InlineData(""" "passphrase": "kanarie and more", "command": "cat {file} | ssh host" """, "/command")]
    public void Error_NamesItsField_AndNotThePassphrase(string fields, string field)
    {
        var finding = Documents.Finding($$"""{ "options": { "backupCopy": { {{fields}} } } }""");

        Assert.StartsWith($"/options/backupCopy{field}:", finding, StringComparison.Ordinal);
        Assert.DoesNotContain("kanarie", finding, StringComparison.Ordinal);
    }
}
