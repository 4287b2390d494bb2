using System.Net;

namespace Custodian.Node.Tests.Api.Node;

/// <summary>Sends the start of a request. Then the sender disconnects, or stays connected but sends nothing more.</summary>
internal sealed class UnfinishedRequest(byte[] start, CancellationTokenSource gone, bool goes = true) : HttpContent
{
    protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
    {
        await stream.WriteAsync(start);
        await stream.FlushAsync();
        if (goes)
        {
            await gone.CancelAsync();
        }

        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, gone.Token);
    }

    protected override bool TryComputeLength(out long length)
    {
        length = 0;
        return false;
    }
}
