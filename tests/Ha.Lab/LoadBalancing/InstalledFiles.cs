using System.Security.Cryptography;
using Ha.Core.Contracts;
using Ha.Lab.Hosts;

namespace Ha.Lab.LoadBalancing;

/// <summary>Compares a node's disk with a file set, without relying on the node's agent.</summary>
internal static class InstalledFiles
{
    /// <summary>Lists the files that are missing or differ, and the secrets that every user can read.</summary>
    internal static IEnumerable<string> Check(LabNode node, FileSet set)
    {
        foreach (var file in set.Files)
        {
            var path = node.PathOf(file.Path);
            if (!File.Exists(path))
                yield return $"{node.Name} lacks {file.Path}";
            else if (Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path))) != file.Hash)
                yield return $"{file.Path} on {node.Name} differs from version {set.Version}";
            else if (file.IsSecret && File.GetUnixFileMode(path).HasFlag(UnixFileMode.OtherRead))
                yield return $"{file.Path} on {node.Name} is readable by every user";
        }
    }
}
