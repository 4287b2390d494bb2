using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;

namespace Custodian.Server.Calls;

/// <summary>Reports the bytes of a request as they arrive. gRPC shows only whole messages, and a Change can take minutes.</summary>
internal sealed class MeteredRequest(PipeReader body) : PipeReader, IRequestBodyPipeFeature
{
    private ReadOnlySequence<byte> _buffer;
    private long _reported;

    public PipeReader Reader => this;

    internal Action<long>? Arrived { get; set; }

    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        ReadResult read = await body.ReadAsync(cancellationToken);
        _buffer = read.Buffer;
        Arrived?.Invoke(Math.Max(0, _buffer.Length - _reported));
        return read;
    }

    /// <summary>Sends the caller to <see cref="ReadAsync"/>.</summary>
    public override bool TryRead(out ReadResult result)
    {
        result = default;
        return false;
    }

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        _reported = _buffer.Slice(consumed).Length;
        body.AdvanceTo(consumed, examined);
    }

    public override void CancelPendingRead() => body.CancelPendingRead();

    public override void Complete(Exception? exception = null) => body.Complete(exception);
}
