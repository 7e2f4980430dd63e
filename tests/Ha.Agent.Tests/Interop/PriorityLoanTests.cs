using System.Diagnostics;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Interop;

/// <summary>The borrower is another process, so that the threads of the test runner keep their priority.</summary>
[Collection(MeasuredAlone.Name)]
public sealed class PriorityLoanTests : IDisposable
{
    private readonly TestHost lender = new();
    private readonly Process borrower = Process.Start("sleep", "60");

    private PriorityLoan Loan => new($"/proc/{borrower.Id}/task");

    public void Dispose()
    {
        borrower.Kill();
        borrower.Dispose();
        lender.Dispose();
    }

    [Theory]
    [InlineData(0, 0, 0, 0)]
    [InlineData(1, 0, 2, 1)]
    [InlineData(50, 0, 50, 1)]
    [InlineData(50, 49, 50, 49)]
    public void OrdinaryThreads_RunBelowARealTimeCaller_OnlyDuringTheLoan(
        int caller, int other, int callerDuring, int otherDuring)
    {
        Assert.Equal(0, Libc.SetNice(Libc.OneThread, borrower.Id, -10));
        if (other > 0) lender.Execute("chrt", "-p", $"{other}", $"{borrower.Id}");
        if (caller > 0) Assert.Null(lender.Run(() => RealTime.ScheduleCallingThread(caller)));
        var during = ("", "");

        lender.Run(() => Loan.During(() => during = Priorities()));

        Assert.Equal(($"{callerDuring}", $"{otherDuring}"), during);
        Assert.Equal(($"{caller}", $"{other}"), Priorities());
        Assert.Equal("-10", Status(borrower.Id)[16]);
    }

    [Fact]
    public void Loan_AllocatesNothing()
    {
        var loan = Loan;
        Assert.Null(lender.Run(() => RealTime.ScheduleCallingThread(1)));
        long Allocated()
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            loan.During(static () => { });
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        lender.Run(Allocated);

        Assert.Equal(0, lender.Run(Allocated));
    }

    private static string[] Status(int thread) =>
        File.ReadAllText($"/proc/{thread}/task/{thread}/stat").Split(") ")[1].Split(' ');

    private (string Caller, string Other) Priorities() => (Status(lender.ThreadId)[37], Status(borrower.Id)[37]);
}
