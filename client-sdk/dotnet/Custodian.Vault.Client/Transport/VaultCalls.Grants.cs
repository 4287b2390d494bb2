using Google.Protobuf;

namespace Custodian.Vault.Transport;

// The calls that read grants without a list of all of them.
internal sealed partial class VaultCalls
{
    /// <summary>Whether every Open leaves out the grants for the account. Their number then has no effect on its cost.</summary>
    internal bool LeavesOutGrants { get; set; } = options.LeavesOutGrants;

    /// <summary>Reads the next page of what happened to the grants for the account.</summary>
    /// <param name="cursor">From an earlier page; empty to read from the beginning.</param>
    /// <param name="wait">How long the vault waits if nothing is new; more than 30 s counts as 30 s.</param>
    /// <param name="cancellation">Cancels.</param>
    internal Task<ReceivedPage> ReceivedAsync(ByteString cursor, TimeSpan wait, CancellationToken cancellation)
    {
        var request = new ReceivedRequest
        {
            VaultId = _vault,
            Cursor = cursor,
            WaitMs = (uint)Math.Clamp(wait.TotalMilliseconds, 0, ReceivedCursor.LongestWait.TotalMilliseconds),
        };
        return _connection.CallAsync(
            async call =>
            {
                List<ReceivedResponse> messages = [];
                call.Guard.Allow(TimeSpan.FromMilliseconds(request.WaitMs));
                using var received = call.Stub.Received(request, call.Options);
                while (await received.ResponseStream.MoveNext(call.Guard.Token).ConfigureAwait(false))
                {
                    call.Guard.Moved(received.ResponseStream.Current.CalculateSize());
                    Clock.Set(received.ResponseStream.Current.Start?.TimeMs ?? 0);
                    messages.Add(received.ResponseStream.Current);
                }

                return ReceivedPage.Of(messages);
            },
            cancellation
        );
    }

    /// <summary>Reads one grant that the account gave or got.</summary>
    /// <param name="grant">The hash of the grant.</param>
    /// <param name="withLog">Whether to read its entries of the log, with their proofs.</param>
    /// <param name="cancellation">Cancels.</param>
    internal Task<GetGrantResponse> GetGrantAsync(ObjectHash grant, bool withLog, CancellationToken cancellation) =>
        GetGrantAsync(new GetGrantRequest { Hash = ByteString.CopyFrom(grant.ToArray()), WithLog = withLog }, cancellation);

    /// <summary>Reads the oldest grant with this id that the account got.</summary>
    internal Task<GetGrantResponse> GetGrantAsync(GrantId id, bool withLog, CancellationToken cancellation) =>
        GetGrantAsync(new GetGrantRequest { Id = ByteString.CopyFrom(id.ToArray()), WithLog = withLog }, cancellation);

    private Task<GetGrantResponse> GetGrantAsync(GetGrantRequest request, CancellationToken cancellation)
    {
        request.VaultId = _vault;
        return UnaryAsync((stub, headers) => stub.GetGrantAsync(request, headers), cancellation);
    }
}
