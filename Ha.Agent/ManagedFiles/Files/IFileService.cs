using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>The service that loads a file set on this node: HAProxy, or any other through its commands.</summary>
internal interface IFileService
{
    /// <summary>Validates the files as the calling thread sees them.</summary>
    ImmutableArray<FileError> Validate();

    /// <summary>Has the files written, then reloads and verifies the service if it runs here.</summary>
    /// <param name="write">Writes the files; returns whether any has changed.</param>
    ImmutableArray<FileError> Load(Func<bool> write);
}
