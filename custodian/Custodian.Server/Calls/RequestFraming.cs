using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using Grpc.AspNetCore.Server;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;

namespace Custodian.Server.Calls;

/// <summary>
/// Checks that a request is one uncompressed message within the limit, before gRPC reads it. gRPC would log a stack trace for each bad
/// one. A bad request is replaced by an empty message, and refused after the token check.
/// </summary>
/// <param name="service">Limits the length of a message, and the time to send it.</param>
/// <param name="time">The clock for that time limit.</param>
internal sealed class RequestFraming(RequestDelegate next, ServiceProfile service, TimeProvider time)
{
    /// <summary>The rule for requests, in the words of a refusal.</summary>
    internal const string Expected = "one gRPC message, whole, not compressed and no longer than the node takes";

    private const int PrefixLength = 5;

    private static readonly object Mark = new();

    /// <summary>Puts this in front of every method of a service. A method that reads a stream checks each message itself.</summary>
    internal static void Guard(IEndpointConventionBuilder methods, ServiceProfile service, TimeProvider time) =>
        methods.Add(endpoint =>
        {
            if (endpoint.RequestDelegate is { } call)
            {
                endpoint.RequestDelegate = new RequestFraming(call, service, time).InvokeAsync;
            }
        });

    /// <summary>Whether the request of this call was bad, and was replaced by an empty message.</summary>
    internal static bool IsBroken(HttpContext context) => context.Items.ContainsKey(Mark);

    /// <summary>Whether the request is short, and arrives whole within two seconds. Such a wait needs no place among the calls.</summary>
    internal static Task<bool> ArrivesAtOnceAsync(HttpRequest request, ServiceProfile service, TimeProvider time) =>
        IsSoundAsync(request, service with { LongestWait = TimeSpan.FromSeconds(2), MaxRequestBytes = 1024 }, time);

    /// <summary>Replaces the request by an empty message, and leaves the caller's bytes unread.</summary>
    private static void Empty(HttpContext context) => context.Features.Set<IRequestBodyPipeFeature>(new EmptyRequest());

    private async Task InvokeAsync(HttpContext context)
    {
        if (
            TypeOf(context) is { } type
            && !(HasSoundHead(context.Request) && (IsStream(type) || await IsSoundAsync(context.Request, service, time)))
        )
        {
            context.Items[Mark] = Mark;
            Empty(context);
        }
        else if (TypeOf(context) == MethodType.ClientStreaming)
        {
            context.Features.Set<IRequestBodyPipeFeature>(new MeteredRequest(context.Request.BodyReader));
        }

        await next(context);
    }

    // gRPC itself refuses requests that are no gRPC calls, and does not read them. A call over gRPC-web looks like HTTP/2 here.
    private static MethodType? TypeOf(HttpContext context) =>
        HttpProtocol.IsHttp2(context.Request.Protocol)
        && context.Request.ContentType?.StartsWith("application/grpc", StringComparison.OrdinalIgnoreCase) == true
            ? context.GetEndpoint()?.Metadata.GetMetadata<GrpcMethodMetadata>()?.Method.Type
            : null;

    private static bool IsStream(MethodType type) => type is MethodType.ClientStreaming or MethodType.DuplexStreaming;

    private static bool HasSoundHead(HttpRequest request) =>
        HttpMethods.IsPost(request.Method) && (request.Headers.GrpcEncoding is not { Count: > 0 } encoding || encoding == "identity");

    private static async Task<bool> IsSoundAsync(HttpRequest request, ServiceProfile service, TimeProvider time)
    {
        using var limit = new CancellationTokenSource(service.LongestWait, time);
        try
        {
            return await ReadAsync(request.BodyReader, service.MaxRequestBytes, limit.Token);
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            // The caller has gone, or has sent too slowly or too much. It may not get the refusal.
            return false;
        }
    }

    // Consumes nothing, so that gRPC can read the message again. Examined bytes reopen the client's window, so the server must hold the
    // whole message.
    private static async Task<bool> ReadAsync(PipeReader body, int longest, CancellationToken limit)
    {
        while (true)
        {
            ReadResult read = await body.ReadAsync(limit);
            bool? sound = Judge(read.Buffer, read.IsCompleted, longest);
            body.AdvanceTo(read.Buffer.Start, read.Buffer.End);
            if (sound is { } known)
            {
                return known;
            }
        }
    }

    /// <returns>Null if more bytes are needed to decide.</returns>
    private static bool? Judge(in ReadOnlySequence<byte> body, bool isWhole, int longest)
    {
        if (body.Length < PrefixLength)
        {
            return isWhole ? false : null;
        }

        Span<byte> prefix = stackalloc byte[PrefixLength];
        body.Slice(0, PrefixLength).CopyTo(prefix);
        long message = BinaryPrimitives.ReadUInt32BigEndian(prefix[1..]);
        long missing = PrefixLength + message - body.Length;
        if (prefix[0] != 0 || message > longest || missing < 0)
        {
            return false;
        }

        return isWhole ? missing == 0 : null;
    }

    private sealed class EmptyRequest : IRequestBodyPipeFeature
    {
        public PipeReader Reader { get; } = PipeReader.Create(new ReadOnlySequence<byte>(new byte[PrefixLength]));
    }
}
