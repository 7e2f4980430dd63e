namespace Ha.Core.Contracts;

/// <summary>The files that one HAProxy of a node parses, with their secrets; not those that they refer to.</summary>
/// <param name="Configuration">Their path, their hash, and whether HAProxy has loaded them.</param>
/// <param name="OnDisk">Their present content.</param>
/// <param name="Loaded">The content that runs, if that differs and the agent has seen it.</param>
public sealed record HaproxyTexts(string Node, string Resource, HaproxyConfiguration Configuration,
    HaproxyContent OnDisk, HaproxyContent? Loaded = null);

/// <param name="Files">In the order in which HAProxy reads them.</param>
/// <param name="Problem">Why they could not be read; null on success.</param>
public sealed record HaproxyContent(ImmutableArray<HaproxyFileText> Files, string? Problem = null);

public sealed record HaproxyFileText(string Path, string Text);
