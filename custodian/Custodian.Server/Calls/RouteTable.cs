using Google.Protobuf;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;

namespace Custodian.Server.Calls;

/// <summary>Tells gRPC the methods of a service.</summary>
/// <remarks>
/// gRPC hands over each request as bytes, and <see cref="CallPipeline"/> parses them. Generated code would parse them before the token is
/// checked, and would answer malformed bytes with INTERNAL instead of INVALID_REQUEST (protocol.md section 13).
/// </remarks>
/// <param name="context">Where gRPC asks for the methods.</param>
/// <param name="service">The service's full name.</param>
internal sealed class RouteTable<TService>(ServiceMethodProviderContext<TService> context, string service, CallPipeline pipeline)
    where TService : class
{
    private static readonly Marshaller<byte[]> RequestBytes = Marshallers.Create<byte[]>(
        (_, _) => throw new NotSupportedException("a server sends no requests"),
        payload => payload.PayloadAsNewBuffer()
    );

    private static readonly Marshaller<StreamedBytes> RequestParts = Marshallers.Create(
        (_, _) => throw new NotSupportedException("a server sends no requests"),
        StreamedBytes.Take
    );

    internal void Add<TWire, TResponse>(CallRoute<TWire, TResponse> route)
        where TWire : IMessage<TWire>
        where TResponse : class, IMessage<TResponse>
    {
        var responses = Marshallers.Create<TResponse>(WireMessage.Write, _ =>
            throw new NotSupportedException("a server receives no responses")
        );
        var method = new Method<byte[], TResponse>(MethodType.Unary, service, route.Name, RequestBytes, responses);
        context.AddUnaryMethod(method, [], (_, bytes, call) => pipeline.RunAsync(route, bytes, call));
    }

    internal void Add<TWire, TResponse>(AnswerStreamRoute<TWire, TResponse> route)
        where TWire : IMessage<TWire>
        where TResponse : class
    {
        var responses = Marshallers.Create(route.Write, _ => throw new NotSupportedException("a server receives no responses"));
        var method = new Method<byte[], TResponse>(MethodType.ServerStreaming, service, route.Name, RequestBytes, responses);
        context.AddServerStreamingMethod(method, [], (_, bytes, writer, call) =>
            pipeline.RunAsync<Sent>(route.Name, call, async (caller, scope) =>
                CallPipeline.TryRead(route.Message, bytes, out TWire? wire)
                    ? await route.ExecuteAsync(wire, caller, scope, new AnswerStream<TResponse>(writer, call.CancellationToken))
                    : Refusal.Invalid("request", $"the serialised {route.Name}Request message")
            )
        );
    }

    internal void Add<TMessage, TResponse>(RequestStreamRoute<TMessage, TResponse> route)
        where TMessage : class
        where TResponse : class, IMessage<TResponse>
    {
        var responses = Marshallers.Create<TResponse>(WireMessage.Write, _ =>
            throw new NotSupportedException("a server receives no responses")
        );
        var method = new Method<StreamedBytes, TResponse>(MethodType.ClientStreaming, service, route.Name, RequestParts, responses);
        context.AddClientStreamingMethod(method, [], (_, reader, call) =>
            pipeline.RunAsync<TResponse>(route.Name, call, async (caller, scope) =>
            {
                using var request = new RequestStream<TMessage>(
                    reader,
                    route.Parse,
                    () => pipeline.RequireAccessAsync(scope),
                    call.CancellationToken
                );
                try
                {
                    return await route.ExecuteAsync(request, caller, scope);
                }
                catch (MalformedRequestException)
                {
                    return Refusal.Invalid("request", $"serialised {route.Name}Request messages, not longer than the node takes");
                }
            })
        );
    }
}
