using Amazon.Runtime;
using Custodian.Platform.Connecting;

namespace Custodian.Hsm.Kms;

/// <summary>Gives the AWS SDK the same way to connect as all other clients. The SDK keeps the client until it is disposed.</summary>
internal sealed class KmsHttp : HttpClientFactory
{
    /// <summary>Looks up the name of KMS, and ignores a failure. An operation has less time than a slow name server needs.</summary>
    public static Task LookUpAsync(KmsOptions options)
    {
        var (network, address) = (DeviceNetwork.OfProcess, new Uri(options.Endpoint ?? $"https://kms.{options.Region}.amazonaws.com"));
        return Task.WhenAny(network.Resolve((network.FindProxy(address) ?? address).IdnHost, default).WaitAsync(network.LookupTimeout));
    }

    public override HttpClient CreateHttpClient(IClientConfig clientConfig) =>
        OutgoingHttp.NewServerClient(new SocketsHttpHandler { AllowAutoRedirect = false }, Timeout.InfiniteTimeSpan, longestAnswer: null);

    public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => true;
}
