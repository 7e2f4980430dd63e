namespace Ha.Agent.Tests.Merges;

/// <summary>Plans of faults that have been corrected. A failing run prints its shrunk plan in this form.</summary>
internal static class MergeRegressions
{
    private const string Joined = "2; 1; s1 Heal +3500";
    private const string Partitioned = "2; 1; s2 Isolate +0; s1 Start +0; s2 Start +3500";
    private const string Diverged = $"{Partitioned}; s2 PutCertificate mail 30 +500; s1 PutFile page2 +500";

    public static IEnumerable<MergePlan> OfChanges => Parse(
        // A merged service needs the certificate that the other side has removed.
        $"{Partitioned}; s1 RemoveCertificate shop +500; s2 PutService b shop +800",
        // One side replaces a certificate that the other has removed and restored.
        $"{Partitioned}; s1 RemoveCertificate shop +24; s1 PutService b shop +800; s2 PutCertificate shop 5 +800",
        // A side that has missed the merge removes the merged certificate.
        $"{Diverged}; s1 Heal +600; s2 Isolate +4000; s2 RemoveCertificate mail +500",
        // A full disk interrupts a merge, and an upload meets a certificate that still waits for it.
        $"{Diverged}; s1 Heal +380; s2 FillDisk +2000; s1 PutCertificate mail 5 +1000",
        // A change is lost with the coordinator, and a later one takes its version.
        $"{Joined}; s2 PutService b +47; s1 Crash +4000; s2 PutLocation first +1000",
        // A choice is queued behind a change of its file.
        $"{Partitioned}; s1 PutFile page1 +500; s2 PutFile page1 +500; s1 Heal +5000; s1 Resolve used used +0; "
            + "s2 PutFile page1 +0; s2 Resolve used other +1000");

    public static IEnumerable<MergePlan> OfMoves => Parse(
        // The coordinator is lost during an undo.
        "2; 1; s2 MoveAddress Address all +179; s1 Isolate +5000",
        // It is lost before it has confirmed the command.
        "2; 1; s2 MoveAddress None all +1; s2 Isolate +2539");

    public static IEnumerable<MergePlan> OfMigrations => Parse(
        // A full disk rejects a step.
        "2; 1; s1 Heal +887; s2 FillDisk +4000",
        // A node gets the files, and restarts alone without the migrated version.
        "2; 1; s1 Heal +259; s2 FillDisk +300; s2 FreeDisk +1500; s2 Isolate +0; s2 Crash +0; s2 Start +5000");

    private static IEnumerable<MergePlan> Parse(params string[] plans) => plans.Select(MergePlan.Parse);
}
