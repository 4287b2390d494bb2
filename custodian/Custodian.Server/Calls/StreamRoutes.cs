using System.Buffers;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Server.Calls;

/// <summary>The answer of a method that has sent its messages already.</summary>
internal sealed record Sent
{
    /// <summary>The only one.</summary>
    internal static Sent All { get; } = new();
}

/// <summary>One method of a service that answers with a stream.</summary>
/// <typeparam name="TResponse">The type that one message of the answer is written from.</typeparam>
/// <param name="Name">The method's name in the service definition.</param>
/// <param name="Message">Parses the request's bytes.</param>
/// <param name="Write">Writes one message of the answer.</param>
/// <param name="ExecuteAsync">Checks the fields, decides, and sends. It may refuse the call also after it has sent a part.</param>
internal sealed record AnswerStreamRoute<TWire, TResponse>(
    string Name,
    MessageParser<TWire> Message,
    Action<TResponse, SerializationContext> Write,
    Func<TWire, Caller, CallScope, AnswerStream<TResponse>, Task<Outcome<Sent>>> ExecuteAsync
)
    where TWire : IMessage<TWire>
    where TResponse : class;

/// <summary>
/// One method of a service that reads its request itself, after the token was checked: a stream, or one message that is too long to read
/// for a stranger. On the wire both look the same.
/// </summary>
/// <typeparam name="TMessage">The type that one message of the request is read as.</typeparam>
/// <param name="Name">The method's name in the service definition.</param>
/// <param name="Parse">Reads the bytes of one message; null if they are no message. The bytes are valid until the next message is
/// read.</param>
/// <param name="ExecuteAsync">Reads the messages, decides, commits and answers.</param>
internal sealed record RequestStreamRoute<TMessage, TResponse>(
    string Name,
    Func<ArraySegment<byte>, TMessage?> Parse,
    Func<RequestStream<TMessage>, Caller, CallScope, Task<Outcome<TResponse>>> ExecuteAsync
)
    where TMessage : class
    where TResponse : class, IMessage<TResponse>;

/// <summary>Sends the messages of an answer.</summary>
internal sealed class AnswerStream<TResponse>(IServerStreamWriter<TResponse> writer, CancellationToken gone)
{
    /// <summary>Ends when the caller has gone.</summary>
    internal CancellationToken Gone => gone;

    /// <summary>Sends one message; waits while the caller takes no more.</summary>
    /// <param name="end">Ends the wait. It must end when the caller has gone.</param>
    /// <exception cref="OperationCanceledException">The wait has ended.</exception>
    internal async Task SendAsync(TResponse message, CancellationToken end)
    {
        try
        {
            await writer.WriteAsync(message, end);
        }
        catch (Exception) when (end.IsCancellationRequested)
        {
            throw new OperationCanceledException(end);
        }
    }
}

/// <summary>
/// The bytes of one message, in an array that is used again: new ones for each message of a long stream would cost more than all else.
/// </summary>
internal sealed class StreamedBytes : IDisposable
{
    private readonly int _length;
    private byte[]? _rented;

    private StreamedBytes(ReadOnlySequence<byte> payload)
    {
        _length = (int)payload.Length;
        _rented = ArrayPool<byte>.Shared.Rent(_length);
        payload.CopyTo(_rented);
    }

    internal ArraySegment<byte> Bytes => new(_rented ?? [], 0, _length);

    internal static StreamedBytes Take(DeserializationContext message) => new(message.PayloadAsReadOnlySequence());

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _rented, null) is { } rented)
        {
            ArrayPool<byte>.Shared.Return(rented);
        }
    }
}

/// <summary>Reads the messages of a request.</summary>
internal sealed class RequestStream<TMessage>(
    IAsyncStreamReader<StreamedBytes> reader,
    Func<ArraySegment<byte>, TMessage?> parse,
    Func<Task> requireAccess,
    CancellationToken gone
) : IDisposable
    where TMessage : class
{
    private StreamedBytes? _current;

    /// <summary>Ends when the caller has gone.</summary>
    internal CancellationToken Gone => gone;

    /// <summary>Reads a request of one long message. That can take hours, so the caller's access is checked again afterwards.</summary>
    internal async Task<TMessage> ReadSingleAsync(CancellationToken waiting)
    {
        TMessage message = await ReadAsync(waiting) ?? throw new MalformedRequestException();
        await requireAccess();
        return message;
    }

    /// <summary>The next message; null at the end. It counts until the next read.</summary>
    /// <param name="waiting">Ends the wait for it.</param>
    /// <exception cref="MalformedRequestException">These bytes are no such message, or too many.</exception>
    /// <exception cref="OperationCanceledException">The caller has gone, or the wait is over.</exception>
    internal async Task<TMessage?> ReadAsync(CancellationToken waiting)
    {
        Dispose();
        try
        {
            if (!await reader.MoveNext(waiting))
            {
                return null;
            }
        }
        catch (Exception) when (gone.IsCancellationRequested || waiting.IsCancellationRequested)
        {
            throw new OperationCanceledException(gone.IsCancellationRequested ? gone : waiting);
        }
        catch (Exception broken) when (broken is RpcException or IOException or InvalidOperationException)
        {
            // gRPC refuses a message that is too long, compressed or cut off.
            throw new MalformedRequestException();
        }

        _current = reader.Current;
        return parse(_current.Bytes) ?? throw new MalformedRequestException();
    }

    /// <summary>Gives back the bytes of the last message.</summary>
    public void Dispose()
    {
        _current?.Dispose();
        _current = null;
    }
}

/// <summary>The caller sent bytes that are no message of the call.</summary>
internal sealed class MalformedRequestException : Exception;
