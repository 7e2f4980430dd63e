namespace Ha.Agent.Linux.Hosting;

internal static class BackgroundThread
{
    public static Thread Start(string name, ThreadStart work)
    {
        var thread = new Thread(work) { IsBackground = true, Name = name };
        thread.Start();
        return thread;
    }
}
