using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Custodian.Platform.Connecting;
using Custodian.Server.Tokens;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;

namespace Custodian.Server.Calls;

/// <summary>
/// Runs each call that <see cref="CallGate"/> let in: parses the request, executes it, and sends an answer or a refusal of protocol.md
/// section 13. Logs exceptions with the request id. The caller gets only a reason.
/// </summary>
internal sealed class CallPipeline(
    ServiceProfile service,
    EndedLogins ended,
    BoundedCallLog log,
    FailureReading failures,
    CallMetrics metrics,
    TimeProvider time,
    IHostApplicationLifetime lifetime,
    ILogger<CallPipeline> logger,
    CallerCheck? checkCaller = null
)
{
    private const string Cancelled = "CANCELLED";
    private const string Internal = "INTERNAL";
    private const string Ok = "OK";

    /// <summary>Answers a request, and zeroes its bytes.</summary>
    /// <exception cref="RpcException">The call was refused; gRPC sends the status.</exception>
    internal async Task<TResponse> RunAsync<TWire, TResponse>(CallRoute<TWire, TResponse> route, byte[] request, ServerCallContext context)
        where TWire : IMessage<TWire>
        where TResponse : class
    {
        try
        {
            return await RunAsync<TResponse>(route.Name, context, async (caller, scope) =>
                TryRead(route.Message, request, out TWire? wire)
                    ? await route.ExecuteAsync(wire, caller, scope)
                    : Refusal.Invalid("request", $"the serialised {route.Name}Request message")
            );
        }
        finally
        {
            CryptographicOperations.ZeroMemory(request);
        }
    }

    /// <summary>
    /// Takes a call through all steps. <paramref name="execute"/> parses and answers, and is reached with a good token only.
    /// </summary>
    /// <exception cref="RpcException">The call was refused; gRPC sends the status.</exception>
    internal async Task<TResponse> RunAsync<TResponse>(
        string method,
        ServerCallContext context,
        Func<Caller, CallScope, Task<Outcome<TResponse>>> execute
    )
        where TResponse : class
    {
        long started = time.GetTimestamp();
        using var waiting = new StallGuard(service.LongestWait, time, context.CancellationToken);
        (context.GetHttpContext().Request.BodyReader as MeteredRequest)?.Arrived = waiting.Moved;
        var scope = new CallScope(RequestId.Draw(), waiting.Token);
        context.GetHttpContext().Response.RegisterForDispose(scope);
        context.ResponseTrailers.Add(RequestId.Trailer, scope.RequestId);
        string result = Internal;
        try
        {
            Outcome<TResponse> outcome = await GuardAsync(method, execute, context, scope);
            result = outcome.Refusal?.Reason.WireName() ?? Ok;
            return outcome.Answer ?? throw Refuse(method, outcome.Refusal!, scope);
        }
        catch (RpcException status) when (status.StatusCode == StatusCode.Cancelled)
        {
            result = Cancelled;
            throw;
        }
        finally
        {
            metrics.CallEnded(method, result, started);
        }
    }

    /// <summary>
    /// Reads the message. Hostile bytes make protobuf throw more than its own exception; each means that the bytes are wrong.
    /// </summary>
    internal static bool TryRead<TWire>(MessageParser<TWire> parser, ArraySegment<byte> bytes, [NotNullWhen(true)] out TWire? message)
        where TWire : IMessage<TWire>
    {
        try
        {
            message = parser.WithDiscardUnknownFields(true).ParseFrom(bytes.Array, bytes.Offset, bytes.Count);
            return true;
        }
        catch (Exception)
        {
            message = default;
            return false;
        }
    }

    /// <summary>A thief could have begun this call before the owner ended the login, and have sent its request only now.</summary>
    /// <exception cref="RefusedException">The login has ended, or the account is suspended.</exception>
    internal async Task RequireAccessAsync(CallScope scope)
    {
        Refusal? endedLogin = ended.RefusalOf(scope.Caller!, scope.Issued, scope.Authenticated);
        if ((endedLogin ?? (checkCaller is null ? null : await checkCaller(scope))) is { } refusal)
        {
            throw new RefusedException(refusal);
        }
    }

    /// <summary>Turns every exception into what a caller may know of it.</summary>
    private async Task<Outcome<TResponse>> GuardAsync<TResponse>(
        string method,
        Func<Caller, CallScope, Task<Outcome<TResponse>>> execute,
        ServerCallContext context,
        CallScope scope
    )
        where TResponse : class
    {
        try
        {
            return await ExecuteAsync(execute, context.GetHttpContext(), scope);
        }
        catch (RefusedException refused)
        {
            return refused.Refusal;
        }
        catch (OperationCanceledException) when (context.CancellationToken.IsCancellationRequested)
        {
            CallLog.Cancelled(log.For(logger, scope), method, scope.RequestId);
            throw new RpcException(Status.DefaultCancelled);
        }
        catch (OperationCanceledException) when (scope.Waiting.IsCancellationRequested)
        {
            CallLog.WaitedTooLong(log.For(logger, scope), method, scope.RequestId);
            return Overload.Refusal;
        }
        catch (ObjectDisposedException) when (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            // The stop did not wait any longer for this call, and has closed the database or the HSM.
            return new Refusal(RefusalReason.StorageUnavailable);
        }
        catch (Exception failure)
        {
            if (failures(failure, method, scope) is { } refusal)
            {
                return refusal;
            }

            CallLog.Faulted(log.For(logger, scope), failure, method, scope.RequestId);
            throw RefusalStatus.Fault(scope.RequestId);
        }
    }

    private async Task<Outcome<TResponse>> ExecuteAsync<TResponse>(
        Func<Caller, CallScope, Task<Outcome<TResponse>>> execute,
        HttpContext http,
        CallScope scope
    )
        where TResponse : class
    {
        AccessDecision decision = http.Features.GetRequiredFeature<AccessDecision>();
        Caller caller = decision.Caller!;
        (scope.Caller, scope.Login, scope.Holder) = (caller, decision.Login, decision.Holder);
        (scope.Issued, scope.Authenticated) = (decision.Issued, decision.Authenticated);
        scope.CallSlot = http.Features.Get<Limits.CallSlot>();

        await RequireAccessAsync(scope);
        return RequestFraming.IsBroken(http) ? Refusal.Invalid("request", RequestFraming.Expected) : await execute(caller, scope);
    }

    private RpcException Refuse(string method, Refusal refusal, CallScope scope)
    {
        log.Refused(logger, method, refusal, scope);
        return RefusalStatus.Of(refusal, service.Domain, scope.RequestId);
    }
}
