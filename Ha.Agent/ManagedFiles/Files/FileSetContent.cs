using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>One whole version of a file set. The <see cref="BlobStore"/> has the bytes of its files.</summary>
/// <param name="Files">The files, sorted by path.</param>
internal sealed record FileSetContent(string Name, FileSetDefinition Definition, ImmutableArray<ManagedFile> Files);
