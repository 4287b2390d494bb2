using Google.Protobuf;
using Grpc.Core;
using NoticeState = Custodian.Protocol.Wire.NoticeState;

namespace Custodian.Vault.Transport;

/// <summary>The calls of a vault for one account. Their answers are not checked here.</summary>
internal sealed partial class VaultCalls(VaultOptions options) : IDisposable
{
    // A request has at most 8 MiB. Objects beyond this are uploaded before the Change.
    private const int MaxInlineSize = 7 << 20;

    private readonly VaultConnection _connection = new(options);
    private readonly string _vault = options.Vault.Value;

    /// <summary>The vault's time, as of the last Open.</summary>
    internal VaultClock Clock { get; } = new(options.TimeProvider);

    internal ValueTask<VaultAccount> AccountAsync(CancellationToken cancellation) => _connection.Tokens.AccountAsync(cancellation);

    /// <summary>Refuses work that needs the login, before it begins.</summary>
    /// <exception cref="VaultException">A recovery sheet has opened the account.</exception>
    internal void RequireLogin()
    {
        if (options.Pass is not null)
        {
            throw VaultException.OpenedWithSheet();
        }
    }

    /// <summary>Reads the newest changes of the account.</summary>
    /// <param name="since">The counter of the last Change that the device knows.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <param name="grantsAfter">
    /// 0 to read everything. A higher number reads only grants from others, and skips so many of the newest.
    /// </param>
    /// <param name="withoutGrants">Whether to leave out the grants from others.</param>
    internal Task<OpenAnswer> OpenAsync(long since, CancellationToken cancellation, int grantsAfter = 0, bool withoutGrants = false) =>
        _connection.CallWithAnyTokenAsync(
            async call =>
            {
                var answer = new OpenAnswer();
                var request = new OpenRequest
                {
                    VaultId = _vault,
                    Since = (ulong)since,
                    GrantsAfter = (uint)grantsAfter,
                    WithoutGrants = withoutGrants || LeavesOutGrants,
                };
                using var open = call.Stub.Open(request, call.Options);
                while (await open.ResponseStream.MoveNext(call.Guard.Token).ConfigureAwait(false))
                {
                    call.Guard.Moved(open.ResponseStream.Current.CalculateSize());
                    Clock.Set(open.ResponseStream.Current.State?.TimeMs ?? 0);
                    answer.Add(open.ResponseStream.Current);
                }

                return answer;
            },
            cancellation
        );

    /// <summary>Sends a Change. Sending the same one twice does no harm.</summary>
    internal async Task ChangeAsync(SignedChange change, CancellationToken cancellation)
    {
        var request = new ChangeRequest
        {
            VaultId = _vault,
            Change = change.Jws,
            Confirmations = change.Confirmations,
            KeepPause = change.KeepsPause,
            Answers =
            {
                change.Answers.Select(own => new OwnAnswer { Grant = ByteString.CopyFrom(own.Key.ToArray()), Answer = own.Value }),
            },
        };
        long size = request.CalculateSize();
        foreach (string item in change.Objects)
        {
            size += item.Length;
            if (size <= MaxInlineSize)
            {
                request.Objects.Add(ByteString.CopyFromUtf8(item));
            }
            else
            {
                using var bytes = new MemoryStream(System.Text.Encoding.UTF8.GetBytes(item));
                await Transfer
                    .UploadAsync(_connection, options, bytes, ObjectHash.Of(item), progress: null, cancellation)
                    .ConfigureAwait(false);
            }
        }

        await UnaryAsync((stub, headers) => stub.ChangeAsync(request, headers), cancellation).ConfigureAwait(false);
    }

    /// <summary>Uploads a ciphertext, and continues where a broken upload ended.</summary>
    internal Task UploadAsync(Stream ciphertext, ObjectHash hash, IProgress<long>? progress, CancellationToken cancellation) =>
        Transfer.UploadAsync(_connection, options, ciphertext, hash, progress, cancellation);

    /// <summary>Reads a version of an item into a file, and continues after a broken connection.</summary>
    /// <param name="request">The item and the version to read.</param>
    /// <param name="accept">Checks the start, and returns the length that the ciphertext must have.</param>
    /// <param name="ciphertext">Gets the ciphertext.</param>
    /// <param name="progress">Gets the number of bytes that have arrived.</param>
    /// <param name="cancellation">Cancels.</param>
    internal Task DownloadAsync(
        ReadRequest request,
        Func<ReadStart, long> accept,
        ArrivingCiphertext ciphertext,
        IProgress<long>? progress,
        CancellationToken cancellation
    )
    {
        request.VaultId = _vault;
        return Transfer.DownloadAsync(_connection, request, accept, ciphertext, progress, cancellation);
    }

    /// <summary>Reads manifest, card and wrapped key of one of the owner's versions, without its content.</summary>
    /// <param name="itemId">The item.</param>
    /// <param name="version">Its version.</param>
    /// <param name="size">The length of its ciphertext.</param>
    /// <param name="cancellation">Cancels.</param>
    internal Task<ReadStart> ReadStartAsync(AttributeId itemId, uint version, long size, CancellationToken cancellation)
    {
        var request = new ReadRequest
        {
            VaultId = _vault,
            Attribute = ByteString.CopyFrom(itemId.ToArray()),
            Version = version,
            Offset = (ulong)size,
        };
        return _connection.CallAsync(
            async call =>
            {
                using var read = call.Read(request);
                return await Transfer.ReadStartAsync(read.ResponseStream, call.Guard).ConfigureAwait(false);
            },
            cancellation
        );
    }

    internal Task<GetKeysResponse> GetKeysAsync(VaultAccount account, CancellationToken cancellation)
    {
        var request = new GetKeysRequest
        {
            VaultId = _vault,
            Iss = account.Issuer,
            Sub = account.Subject,
        };
        return UnaryAsync((stub, headers) => stub.GetKeysAsync(request, headers), cancellation);
    }

    internal Task<AskResponse> AskAsync(VaultAccount owner, string ask, CancellationToken cancellation)
    {
        var request = new AskRequest
        {
            VaultId = _vault,
            Iss = owner.Issuer,
            Sub = owner.Subject,
            Ask = ask,
        };
        return UnaryAsync((stub, headers) => stub.AskAsync(request, headers), cancellation);
    }

    /// <summary>Removes asks for all devices of the account.</summary>
    /// <param name="dismissal">A signed <see cref="Dismissal"/>.</param>
    /// <param name="cancellation">Cancels.</param>
    internal Task DismissAsync(string dismissal, CancellationToken cancellation) =>
        UnaryAsync(
            (stub, headers) => stub.DismissAsync(new DismissRequest { VaultId = _vault, Dismissal = dismissal }, headers),
            cancellation
        );

    internal Task<ResetResponse> ResetAsync(CancellationToken cancellation) =>
        UnaryAsync((stub, headers) => stub.ResetAsync(new ResetRequest { VaultId = _vault }, headers), cancellation);

    internal Task<EndLoginsResponse> EndLoginsAsync(CancellationToken cancellation) =>
        UnaryAsync((stub, headers) => stub.EndLoginsAsync(new EndLoginsRequest { VaultId = _vault }, headers), cancellation);

    internal Task<NoticeState> GetNoticesAsync(CancellationToken cancellation) =>
        UnaryAsync((stub, headers) => stub.GetNoticesAsync(new GetNoticesRequest { VaultId = _vault }, headers), cancellation);

    internal Task<NoticeState> SetAddressesAsync(IEnumerable<string> addresses, string language, CancellationToken cancellation)
    {
        var request = new SetAddressesRequest
        {
            VaultId = _vault,
            Addresses = { addresses },
            Language = language,
        };
        return UnaryAsync((stub, headers) => stub.SetAddressesAsync(request, headers), cancellation);
    }

    internal Task<NoticeState> SendTestMailAsync(CancellationToken cancellation) =>
        UnaryAsync((stub, headers) => stub.SendTestMailAsync(new SendTestMailRequest { VaultId = _vault }, headers), cancellation);

    internal Task PutSlotAsync(string slot, CancellationToken cancellation) =>
        UnaryAsync((stub, headers) => stub.PutSlotAsync(new PutSlotRequest { VaultId = _vault, Slot = slot }, headers), cancellation);

    internal Task RemoveSlotAsync(string removal, CancellationToken cancellation) =>
        UnaryAsync(
            (stub, headers) => stub.RemoveSlotAsync(new RemoveSlotRequest { VaultId = _vault, Removal = removal }, headers),
            cancellation
        );

    internal Task<GetSlotsResponse> GetSlotsAsync(CancellationToken cancellation) =>
        UnaryAsync((stub, headers) => stub.GetSlotsAsync(new GetSlotsRequest { VaultId = _vault }, headers), cancellation);

    /// <summary>Asks for a further part of the grants, but without grants. The vault sends only the state then.</summary>
    internal Task<Protocol.Wire.AccountState> StateAsync(CancellationToken cancellation) =>
        _connection.CallWithAnyTokenAsync(
            async call =>
            {
                var request = new OpenRequest
                {
                    VaultId = _vault,
                    GrantsAfter = 1,
                    WithoutGrants = true,
                };
                using var open = call.Stub.Open(request, call.Options);
                return
                    await open.ResponseStream.MoveNext(call.Guard.Token).ConfigureAwait(false)
                    && open.ResponseStream.Current.State is { } state
                    ? state
                    : throw VaultException.Of(new VaultFormatException("state", "the first part of the answer"));
            },
            cancellation
        );

    internal Task<HistoryResponse> HistoryAsync(ulong before, CancellationToken cancellation) =>
        UnaryAsync((stub, headers) => stub.HistoryAsync(new HistoryRequest { VaultId = _vault, Before = before }, headers), cancellation);

    public void Dispose() => _connection.Dispose();

    private Task<T> UnaryAsync<T>(
        Func<Protocol.Wire.Vault.VaultClient, CallOptions, AsyncUnaryCall<T>> call,
        CancellationToken cancellation
    ) =>
        _connection.CallAsync(
            async attempt =>
            {
                using AsyncUnaryCall<T> running = call(attempt.Stub, attempt.Options);
                return await running.ResponseAsync.ConfigureAwait(false);
            },
            cancellation
        );
}
