using Custodian.Client.Transport;
using Custodian.Platform.Connecting;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Vault.Transport;

/// <summary>
/// Uploads and downloads ciphertexts. Each attempt continues where the last one ended. A transfer that moves data in each attempt can have
/// any number of them.
/// </summary>
internal static class Transfer
{
    private const int PartSize = 256 * 1024;
    private const int MostRestarts = 3;

    /// <summary>A broken download counts as a failure if it brought fewer bytes. Otherwise a trickle could hold it for ever.</summary>
    private const int LeastHeadway = 32 * 1024;

    /// <summary>
    /// After the response, a write gets this long to end. If it went on beside the next call, the vault could close the connection under
    /// that call. This waits for threads of .NET, so it takes the system's clock.
    /// </summary>
    private static readonly TimeSpan LastWrite = TimeSpan.FromSeconds(1);

    internal static async Task UploadAsync(
        VaultConnection connection,
        VaultOptions options,
        Stream ciphertext,
        ObjectHash hash,
        IProgress<long>? progress,
        CancellationToken cancellation
    )
    {
        long received = 0;
        int restarts = 0;
        for (int idle = 0; received < ciphertext.Length; )
        {
            var start = new UploadStart
            {
                VaultId = options.Vault.Value,
                Sha256 = ByteString.CopyFrom(hash.ToArray()),
                Size = (ulong)ciphertext.Length,
                Offset = (ulong)received,
            };
            ulong now;
            try
            {
                now = await connection.CallAsync(call => SendAsync(call, start, ciphertext, progress), cancellation).ConfigureAwait(false);
            }
            catch (VaultException lost) when (lost.Reason == RefusalReason.Changed && restarts < MostRestarts)
            {
                // A newer call took the upload over, or a change of the account has deleted it.
                restarts++;
                received = 0;
                continue;
            }
            catch (VaultException empty)
                when (empty.Outcome?.Refusal is { Reason: RefusalReason.InvalidRequest, Field: "start" } && restarts < MostRestarts)
            {
                // After an early answer, .NET can send data on the closed stream, and the vault then closes the connection. .NET sends
                // the next call again on a new one, but without its messages. The vault has stored nothing then.
                restarts++;
                continue;
            }

            restarts += (long)now < received ? 1 : 0;
            idle = (long)now > received && restarts <= MostRestarts ? 0 : idle + 1;
            received = (long)Math.Min(now, (ulong)ciphertext.Length);
            if (idle > options.MaxRetries)
            {
                throw new VaultException(VaultFailure.Unavailable, "the vault does not keep the uploaded data");
            }
        }
    }

    internal static async Task DownloadAsync(
        VaultConnection connection,
        ReadRequest request,
        Func<ReadStart, long> accept,
        ArrivingCiphertext ciphertext,
        IProgress<long>? progress,
        CancellationToken cancellation
    )
    {
        bool isWhole = false;
        while (!isWhole)
        {
            isWhole = await connection
                .CallWithAnyTokenAsync(call => ReceiveAsync(call, request, accept, ciphertext, progress), cancellation)
                .ConfigureAwait(false);
        }
    }

    /// <exception cref="VaultException">The vault's answer begins with another message.</exception>
    internal static async Task<ReadStart> ReadStartAsync(IAsyncStreamReader<DownloadPart> answers, StallGuard guard)
    {
        using DownloadPart? first = await answers.MoveNext(guard.Token).ConfigureAwait(false) ? answers.Current : null;
        return first?.Start ?? throw new VaultException(VaultFailure.Untrustworthy, "the vault's answer does not begin with the manifest");
    }

    /// <summary>Sends the rest of the ciphertext.</summary>
    /// <returns>How many bytes the vault has.</returns>
    internal static async Task<ulong> SendAsync(VaultCall call, UploadStart start, Stream ciphertext, IProgress<long>? progress)
    {
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> upload = call.Stub.Upload(call.Options);
        IClientStreamWriter<UploadRequest> requests = upload.RequestStream;
        Task<bool> TryAsync(Func<Task> write) => TryWriteAsync(write, upload.ResponseAsync, call.Guard);

        if (await TryAsync(() => requests.WriteAsync(new UploadRequest { Start = start })).ConfigureAwait(false))
        {
            ciphertext.Position = (long)start.Offset;
            byte[] part = new byte[PartSize];
            while (await ciphertext.ReadAsync(part, call.Guard.Token).ConfigureAwait(false) is > 0 and int length)
            {
                var data = new UploadRequest { Data = UnsafeByteOperations.UnsafeWrap(part.AsMemory(0, length)) };
                if (!await TryAsync(() => requests.WriteAsync(data)).ConfigureAwait(false))
                {
                    break;
                }

                call.Guard.Moved(length);
                progress?.Report(ciphertext.Position);
            }
        }

        // The request must end after a failed write too. Until then, .NET may hold back the error that the connection is broken.
        await TryAsync(requests.CompleteAsync).ConfigureAwait(false);
        return (await upload.ResponseAsync.ConfigureAwait(false)).Received;
    }

    /// <summary>
    /// False if the call takes no more data; its response then tells why. The vault answers early if it has more bytes than the device
    /// knew. If the connection breaks during a write, .NET's HTTP/2 stream can throw a NullReferenceException. If the call ends during a
    /// write, .NET can wait for ever for the vault to take more, and ignore the cancellation. So the response and the guard end the wait.
    /// </summary>
    private static async Task<bool> TryWriteAsync(Func<Task> write, Task response, StallGuard guard)
    {
        try
        {
            Task writing = write();
            await Task.WhenAny(writing, response).WaitAsync(guard.Token).ConfigureAwait(false);
            await writing.WaitAsync(LastWrite, TimeProvider.System, guard.Token).ConfigureAwait(false);
            return true;
        }
        catch (Exception failure)
            when (failure
                    is RpcException
                        or InvalidOperationException
                        or IOException
                        or HttpRequestException
                        or NullReferenceException
                        or TimeoutException
            )
        {
            return false;
        }
    }

    /// <summary>Receives the rest of the ciphertext. False if the connection broke after some data had arrived.</summary>
    private static async Task<bool> ReceiveAsync(
        VaultCall call,
        ReadRequest request,
        Func<ReadStart, long> accept,
        ArrivingCiphertext ciphertext,
        IProgress<long>? progress
    )
    {
        long before = ciphertext.Length;
        request.Offset = (ulong)before;
        using AsyncServerStreamingCall<DownloadPart> read = call.Read(request);
        long size = accept(await ReadStartAsync(read.ResponseStream, call.Guard).ConfigureAwait(false));
        try
        {
            while (ciphertext.Length < size && await read.ResponseStream.MoveNext(call.Guard.Token).ConfigureAwait(false))
            {
                using DownloadPart part = read.ResponseStream.Current;
                call.Guard.Moved(part.Data.Length);
                ciphertext.Append(part.Data.Span);
                progress?.Report(ciphertext.Length);
            }
        }
        catch (RpcException broken) when (ciphertext.Length - before >= LeastHeadway && FailureReading.IsTransient(broken))
        {
            return false;
        }

        return ciphertext.Length == size
            ? true
            : throw VaultException.ContentDamaged("the vault's content is not as long as its owner's card says");
    }
}
