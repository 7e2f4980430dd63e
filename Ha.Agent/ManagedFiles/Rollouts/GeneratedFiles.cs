using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.Documents;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The owner of the files that the cluster generates, as rollouts need it.</summary>
/// <param name="Generate">Generates all files of the <c>services</c> section for a proposed version of a set.</param>
/// <param name="MergeCertificates">Decides which files of managed certificates a merge keeps.</param>
internal sealed record GeneratedFiles(
    Func<ConfigurationDocument, FileSetContent, Generation> Generate,
    Func<MergingFiles, IEnumerable<FileEdit>> MergeCertificates)
{
    /// <summary>A stored version, or else the configuration in use, also while the members have diverged.</summary>
    public Func<ConfigurationVersion?, ConfigurationDocument?> FindConfiguration { get; init; } = static _ => null;
}
