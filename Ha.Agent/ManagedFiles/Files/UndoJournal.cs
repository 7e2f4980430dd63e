using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.State;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>What undoes an installation.</summary>
/// <param name="Target">Identifies the version that was installed.</param>
/// <param name="Originals">The previous state of each path that it changes.</param>
/// <param name="IsWhole">Whether the disk has all of that version. If not, a restart undoes it.</param>
internal sealed record UndoRecord(string Target, ImmutableArray<FileWrite> Originals, bool IsWhole);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(UndoRecord))]
internal sealed partial class UndoJson : JsonSerializerContext;

/// <summary>Makes the installation of several files atomic, by keeping the originals until it is final.</summary>
/// <param name="directory">The journal of one set. It exists only during an installation.</param>
internal sealed class UndoJournal(string directory)
{
    private string RecordPath => Path.Join(directory, "undo.json");

    /// <summary>The journal of a set, whose name need not be a valid file name.</summary>
    public static UndoJournal Of(string root, string set) => new(Path.Join(root, HashOf(set)[..16]));

    /// <summary>Saves the originals, and then writes the files.</summary>
    public void Install(FileSetContent target, IReadOnlyList<FileWrite> writes, DiskFiles disk)
    {
        var id = IdOf(target);
        var kept = Read() is { } earlier && earlier.Target == id ? earlier.Originals : [];
        if (kept.IsEmpty) Discard();
        if (writes.Count == 0) return;
        Directory.CreateDirectory(directory, PrivateFile.DirectoryMode);
        var blobs = new BlobStore(directory);
        var copies = new DiskFiles(blobs);
        var added = writes.Select(static write => write.Path).Except(kept.Select(static write => write.Path))
            .Select(path => new FileWrite(path, copies.Read(path)));
        var record = new UndoRecord(id, [.. kept, .. added], IsWhole: false);
        blobs.Flush();
        Save(record);
        DiskSync.Flush([Path.GetDirectoryName(directory)!]);
        disk.Write(writes);
        Save(record with { IsWhole = true });
    }

    /// <summary>Undoes the installation of a version; false if it never changed a file.</summary>
    public bool Undo(FileSetContent failed)
    {
        if (Read() is not { } record || record.Target != IdOf(failed)) return false;
        if (record.IsWhole) Save(record with { IsWhole = false });
        Restore(record);
        return true;
    }

    public void Recover()
    {
        if (Read() is { IsWhole: false } record) Restore(record);
    }

    /// <summary>Makes the present files final.</summary>
    public void Discard()
    {
        if (!Directory.Exists(directory)) return;
        File.Delete(RecordPath);
        Directory.Delete(directory, recursive: true);
    }

    private static string HashOf(string text) => BlobStore.HashOf(Encoding.UTF8.GetBytes(text));

    private static string IdOf(FileSetContent content) =>
        HashOf(string.Concat(content.Files.Select(static file => file.Path + file.Hash)));

    // Files that were never replaced are skipped, so that this also succeeds on a full or read-only disk.
    private void Restore(UndoRecord record)
    {
        var copies = new DiskFiles(new BlobStore(directory));
        DiskFiles.DeleteTemporaries(record.Originals);
        copies.Write([.. record.Originals.Where(write => write.File is null || !copies.Has(write.File))]);
    }

    // A damaged record must not block every later installation. Files that it would have undone show as drift.
    private UndoRecord? Read() => !File.Exists(RecordPath) ? null
        : UndoJson.Default.UndoRecord.ParseOrDefault(File.ReadAllBytes(RecordPath));

    private void Save(UndoRecord record) => StateFile.Replace(
        RecordPath, JsonSerializer.SerializeToUtf8Bytes(record, UndoJson.Default.UndoRecord), PrivateFile.Mode);
}
