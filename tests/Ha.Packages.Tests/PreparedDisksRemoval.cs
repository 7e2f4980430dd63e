using Ha.Packages.Tests;

[assembly: AssemblyFixture(typeof(PreparedDisksRemoval))]

namespace Ha.Packages.Tests;

/// <summary>Deletes the disks after the last test. xunit fails a process whose exit takes that long.</summary>
public sealed class PreparedDisksRemoval : IDisposable
{
    public void Dispose()
    {
        if (PreparedDisks.Folder.IsValueCreated) Directory.Delete(PreparedDisks.Folder.Value, recursive: true);
    }
}
