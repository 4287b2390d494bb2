using System.Net;

namespace Custodian.Node.Tests.Api.Node;

/// <summary>Sends the start of a request. Then the sender stays connected, but sends nothing more.</summary>
internal sealed class UnfinishedRequest(byte[] start, CancellationTokenSource gone) : HttpContent
{
    /// <summary>Begins a request that stays open until <paramref name="end"/> is cancelled.</summary>
    internal static Task<HttpResponseMessage> SendAsync(TestNode node, string path, CancellationTokenSource end, string? token = null)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Content = new UnfinishedRequest([0, 0, 0], end) { Headers = { ContentType = new("application/grpc") } },
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        request.Headers.Add("te", "trailers");
        if (token is not null)
        {
            request.Headers.Add("authorization", $"Bearer {token}");
        }

        return node.Http.SendAsync(request, end.Token);
    }

    /// <summary>Keeps calls open with a token, and waits until the node has refused all but <paramref name="taken"/> of them.</summary>
    internal static async Task HoldAsync(TestNode node, Grpc.Core.Metadata token, int sent, int taken, CancellationTokenSource end)
    {
        string bearer = token.GetValue("authorization")!["Bearer ".Length..];
        Task[] calls = [.. Enumerable.Range(0, sent).Select(_ => SendAsync(node, "/custodian.v1.Custody/Describe", end, bearer))];
        await Eventually.HoldsAsync(() => calls.Count(call => call.IsCompleted) == sent - taken);
    }

    protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
    {
        await stream.WriteAsync(start);
        await stream.FlushAsync();
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, gone.Token);
    }

    protected override bool TryComputeLength(out long length)
    {
        length = 0;
        return false;
    }
}
