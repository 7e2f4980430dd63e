using Ha.Core.Catalog;

namespace Ha.Agent.Node.State;

/// <summary>
/// Storage stopped or resumed working. Reported once for each change, from the thread that noticed it.
/// </summary>
/// <param name="Subject"><c>journal</c>, or the path of a log.</param>
/// <param name="Works">True when it works again.</param>
internal sealed record StorageReport(string Subject, bool Works, Message Message);
