using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;

namespace Ha.Agent.Administration.Validation;

/// <summary>
/// A replacement for one of the three bootstrap files. Call <see cref="Write"/> only if <see cref="Check"/> finds no
/// error.
/// </summary>
/// <param name="text">Its new text, one character per byte.</param>
internal sealed class FileChange(AgentPaths paths, string node, string name, string text)
{
    private static readonly ImmutableArray<string> Files = ["ha.cf", "authkeys", "haresources"];

    /// <summary>Validates the files and the cluster configuration as the agent would. Changes nothing.</summary>
    /// <exception cref="StateException">The directory cannot be written.</exception>
    public BootstrapReading Check()
    {
        var staging = Path.Combine(paths.ConfigDirectory, $".change-{Environment.ProcessId}");
        try
        {
            Directory.CreateDirectory(staging, PrivateFile.DirectoryMode);
            foreach (var file in Files)
            {
                var present = Path.Combine(paths.ConfigDirectory, file);
                if (file != name && !File.Exists(present)) continue;
                StateFile.Replace(Path.Combine(staging, file),
                    file == name ? Encoding.Latin1.GetBytes(text) : File.ReadAllBytes(present), ModeOf(present));
            }

            var reading = CheckConfig.WithCluster(
                BootstrapFiles.Read(staging, node, HostFactsReader.Read(paths.ConfigDirectory)), paths.ConfigDirectory,
                paths.StateDirectory);
            return reading with
            {
                Findings = [.. reading.Findings.Select(finding => finding with
                {
                    File = finding.File.Replace(staging, paths.ConfigDirectory, StringComparison.Ordinal),
                    Advice = finding.Advice.Replace(staging, paths.ConfigDirectory, StringComparison.Ordinal),
                })],
            };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{paths.ConfigDirectory} cannot be written: {e.Message}", e);
        }
        finally
        {
            if (Directory.Exists(staging)) Directory.Delete(staging, recursive: true);
        }
    }

    /// <summary>Preserves the file's permissions, and a symbolic link stays a link.</summary>
    /// <exception cref="StateException">It cannot be written.</exception>
    public void Write()
    {
        var path = Path.Combine(paths.ConfigDirectory, name);
        var file = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
        StateFile.Replace(file, Encoding.Latin1.GetBytes(text), ModeOf(file));
    }

    private static UnixFileMode ModeOf(string file) =>
        File.Exists(file) ? File.GetUnixFileMode(file) : PrivateFile.Mode;
}
