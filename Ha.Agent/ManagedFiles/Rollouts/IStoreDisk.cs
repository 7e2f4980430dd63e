namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// The boundary to the disk of the store. Thread-safe; failures are thrown (<see cref="RevisionStore.IsFailure"/>).
/// </summary>
internal interface IStoreDisk
{
    /// <summary>Where <see cref="Preserve"/> puts its copies.</summary>
    string PreservedDirectory { get; }

    /// <summary>Stores a blob and returns its hash.</summary>
    string AddBlob(byte[] content);

    bool HasBlob(string hash);

    /// <summary>Reads and verifies a blob.</summary>
    byte[] ReadBlob(string hash);

    /// <summary>Deletes the blobs that are neither listed nor recent.</summary>
    void PruneBlobs(IReadOnlySet<string> keep);

    /// <summary>Makes a blob count as not recent, until it is added again.</summary>
    void ExpireBlob(string hash);

    IEnumerable<string> ListRecords(string folder);

    byte[]? ReadRecord(string folder, string name);

    /// <summary>Makes all blobs durable, and then replaces a record atomically.</summary>
    void WriteRecord(string folder, string name, byte[] content);

    bool Exists(string path);

    /// <summary>Keeps a copy of a service's file that is about to be replaced.</summary>
    void Preserve(string path);
}
