namespace Custodian.Client.Access;

/// <summary>
/// Fails a request if the whole answer is late. The timeout of <see cref="HttpClient"/> looks as if the caller had cancelled the request.
/// </summary>
internal sealed class PunctualHandler(TimeSpan patience, TimeProvider time) : DelegatingHandler(new HttpClientHandler())
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using CancellationTokenSource timeout = new(patience, time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            HttpResponseMessage answer = await base.SendAsync(request, end.Token).ConfigureAwait(false);
            await answer.Content.LoadIntoBufferAsync(end.Token).ConfigureAwait(false);
            return answer;
        }
        catch (OperationCanceledException late) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HttpRequestException($"no answer within {patience.TotalSeconds} s", late);
        }
    }
}
