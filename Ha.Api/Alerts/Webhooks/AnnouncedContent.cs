using System.Net;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>A request's body that reports when it is written. HttpClient has no other sign of a ready connection.
/// </summary>
internal sealed class AnnouncedContent : HttpContent
{
    private readonly HttpContent content;
    private readonly Func<Task> sending;

    public AnnouncedContent(HttpContent content, Func<Task> sending)
    {
        (this.content, this.sending) = (content, sending);
        Headers.ContentType = content.Headers.ContentType;
    }

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override async Task SerializeToStreamAsync(
        Stream stream, TransportContext? context, CancellationToken cancellationToken)
    {
        await sending();
        await content.CopyToAsync(stream, context, cancellationToken);
    }

    protected override bool TryComputeLength(out long length)
    {
        length = content.Headers.ContentLength ?? 0;
        return content.Headers.ContentLength is not null;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing) content.Dispose();
        base.Dispose(disposing);
    }
}
