using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The effects of the rollout protocol. None of them blocks.</summary>
/// <param name="Send">Sends a packet to a peer. It may be lost, duplicated or overtaken.</param>
/// <param name="Schedule">Runs an unstarted task after the earlier ones, and then causes a step.</param>
/// <param name="Post">Passes an event, the installed versions or the result of a trial to the engine.</param>
/// <param name="Generate">Generates the files of the <c>services</c> section; called by a scheduled task.</param>
/// <param name="MergeCertificates">Chooses among the files of certificates; called by a scheduled task.</param>
internal sealed record RolloutEffects(Action<string, Packet> Send, Action<Task> Schedule, Action<ClusterInput> Post,
    Func<ConfigurationDocument, FileSetContent, Generation> Generate,
    Func<MergingFiles, IEnumerable<FileEdit>> MergeCertificates)
{
    /// <summary>As <see cref="GeneratedFiles.FindConfiguration"/>.</summary>
    public Func<ConfigurationVersion?, ConfigurationDocument?> FindConfiguration { get; init; } = static _ => null;
}

/// <summary>What the parts of a <see cref="RolloutNode"/> share: its identity, its boundaries and the step.</summary>
internal sealed class RolloutContext(
    string node, string writer, RevisionStore store, ILocalFiles local, RolloutEffects effects)
{
    private const int MaxErrors = 16;
    private const int MaxErrorLength = 1000;
    private const int MaxTotalErrorLength = 5000;

    private long _lastId;

    public string Node => node;

    /// <summary>Identifies this run of the agent. Unlike a name, it is not reused after a loss of the disk.</summary>
    public string Writer => writer;

    public RevisionStore Store => store;

    /// <summary>The files and services of this node. Only scheduled tasks use them.</summary>
    public ILocalFiles Local => local;

    public RolloutEffects Effects => effects;

    public ClusterTime Time { get; private set; }

    public MonotonicTime Now => Time.Monotonic;

    public ClusterConditions Cluster { get; private set; } = ClusterConditions.Unknown;

    public IEnumerable<string> Peers => Cluster.Members.Where(member => member != node);

    public bool IsCoordinator => Cluster.Coordinator == node;

    /// <summary>When the next step is due, unless an input comes earlier.</summary>
    public MonotonicTime NextStep { get; private set; }

    /// <summary>The first errors, shortened to fit in a packet.</summary>
    public static ImmutableArray<FileError> Bounded(IEnumerable<FileError> errors)
    {
        var length = 0;
        return [.. errors.Take(MaxErrors)
            .Select(static error => error with
            {
                Message = Shorten(error.Message, MaxErrorLength),
                Path = error.Path is null ? null : Shorten(error.Path, MaxErrorLength),
            })
            .TakeWhile(error => (length += error.Message.Length + (error.Path?.Length ?? 0)) <= MaxTotalErrorLength)];
    }

    /// <summary>The beginning of a text, without half a surrogate pair at its end.</summary>
    public static string Shorten(string text, int length) =>
        text.Length <= length ? text : text[..(char.IsHighSurrogate(text[length - 1]) ? length - 1 : length)];

    public void Begin(ClusterTime time, ClusterConditions cluster) =>
        (Time, Cluster, NextStep) = (time, cluster, MonotonicTime.Never);

    /// <summary>An id that is unique in the cluster.</summary>
    public string NewId() => $"{writer}.{++_lastId}";

    /// <summary>Asks for a step at that time or earlier.</summary>
    public void StepBy(MonotonicTime time) => NextStep = MonotonicTime.Min(NextStep, time);

    /// <summary>Whether a time has come. If it has not, a step is scheduled for it.</summary>
    public bool IsDue(MonotonicTime time)
    {
        if (time > Now) StepBy(time);
        return time <= Now;
    }

    /// <summary>Schedules slow work. A later step reads its result.</summary>
    public Task<T> Run<T>(Func<T> work)
    {
        var task = new Task<T>(work);
        effects.Schedule(task);
        return task;
    }

    public FileError Error(string message, string? path = null) =>
        new() { Node = node, Path = path, Message = message };

    public FileError Error(Exception failure) =>
        Error((failure is AggregateException { InnerException: { } cause } ? cause : failure).Message);

    public void Report(EventKind kind, EventSeverity severity, string subject, Message message) =>
        effects.Post(new ShellReported { Kind = kind, Severity = severity, Subject = subject, Message = message });
}
