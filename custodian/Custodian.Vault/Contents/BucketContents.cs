using System.Net;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Amazon.S3;
using Amazon.S3.Model;

namespace Custodian.Vault.Service.Contents;

/// <summary>
/// The whole contents of a vault, as objects in a bucket. Every failure of the store is a
/// <see cref="BucketException"/>. Thread-safe.
/// </summary>
internal sealed class BucketContents : IWholeContents, IDisposable
{
    private const string ChecksumHeader = "x-amz-checksum-sha256";

    private readonly S3Client _client;

    /// <summary>A bucket with Object Lock demands a checksum, and some other stores refuse one. So it is sent once the store has asked.</summary>
    private volatile bool _needsChecksum;

    /// <summary>Sends nothing yet.</summary>
    /// <remarks>It is not inlined, so a vault without a bucket does not load Amazon's SDK.</remarks>
    /// <exception cref="OperatorException">A file that the settings name cannot be used.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)]
    internal BucketContents(S3Settings settings) => (Settings, _client) = (settings, S3Client.Open(settings));

    public string Place => $"s3://{Settings.Bucket}/{Settings.Prefix}";

    internal S3Settings Settings { get; }

    /// <summary>Leaves the file. If two replicas store the same name at once, both send the same bytes.</summary>
    public async Task StoreAsync(string name, string path, ObjectHash hash, CancellationToken cancellation)
    {
        using CancellationTokenSource silence = Watch(cancellation);
        await using var file = new SentFile(path, () => silence.CancelAfter(Settings.Silence));
        await SendAsync(end => PutAsync(name, file, hash, end), silence, cancellation);
    }

    public Task<bool> HoldsAsync(string name, long size, CancellationToken cancellation) =>
        SendAsync(
            async end =>
            {
                try
                {
                    return (await _client.GetObjectMetadataAsync(Settings.Bucket, KeyOf(name), end)).ContentLength == size;
                }
                catch (AmazonS3Exception missing) when (missing.StatusCode == HttpStatusCode.NotFound)
                {
                    return false;
                }
            },
            cancellation
        );

    public Task<Stream?> OpenAsync(string name, long offset, CancellationToken cancellation) =>
        SendAsync(
            async end =>
            {
                try
                {
                    return await GetAsync(name, offset, end);
                }
                catch (AmazonS3Exception missing) when (missing.ErrorCode == "NoSuchKey")
                {
                    return null;
                }
                catch (AmazonS3Exception past) when (past.StatusCode == HttpStatusCode.RequestedRangeNotSatisfiable)
                {
                    return (Stream?)Stream.Null;
                }
            },
            cancellation
        );

    public Task DeleteAsync(string name, CancellationToken cancellation) =>
        SendAsync(
            async end =>
            {
                try
                {
                    return await _client.DeleteObjectAsync(Settings.Bucket, KeyOf(name), end);
                }
                catch (AmazonS3Exception missing) when (missing is { StatusCode: HttpStatusCode.NotFound, ErrorCode: not "NoSuchBucket" })
                {
                    // Amazon reports success if the object is gone already. Google does not.
                    return null;
                }
            },
            cancellation
        );

    public IAsyncEnumerable<string> ListAsync(CancellationToken cancellation) => ListAsync("", cancellation).Where(ContentFolder.IsName);

    /// <summary>The names of all objects that begin with a text, also of those that are no contents.</summary>
    internal async IAsyncEnumerable<string> ListAsync(string start, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var request = new ListObjectsV2Request
        {
            BucketName = Settings.Bucket,
            Prefix = KeyOf(start),
            Delimiter = "/",
        };
        do
        {
            ListObjectsV2Response page = await SendAsync(end => _client.ListObjectsV2Async(request, end), cancellation);
            foreach (S3Object found in page.S3Objects ?? [])
            {
                yield return found.Key[Settings.Prefix.Length..];
            }

            request.ContinuationToken = page.IsTruncated == true ? page.NextContinuationToken : null;
        } while (request.ContinuationToken is not null);
    }

    /// <summary>Stores a few bytes.</summary>
    internal Task WriteAsync(string name, byte[] bytes, CancellationToken cancellation) =>
        SendAsync(end => PutAsync(name, new MemoryStream(bytes), ObjectHash.Of(bytes), end), cancellation);

    /// <summary>Tries all that a vault needs: it lists, and writes, finds, reads and deletes an object. A crash may leave it.</summary>
    /// <exception cref="BucketException">The vault cannot use the bucket.</exception>
    internal async Task ExamineAsync(CancellationToken cancellation)
    {
        const int Offset = 10;
        string name = $"probe-{ContentFolder.DrawName()}";
        byte[] bytes = RandomNumberGenerator.GetBytes(100);

        // The list comes first, because some stores make a missing bucket with the first PUT.
        await ListAsync(name, cancellation).AnyAsync(cancellation);

        // Each upload begins with a HEAD for an object that is still missing.
        bool isFoundBefore = await HoldsAsync(name, bytes.Length, cancellation);
        await WriteAsync(name, bytes, cancellation);
        bool isFoundAfter = await HoldsAsync(name, bytes.Length, cancellation);
        using var read = new MemoryStream();
        await using (Stream rest = await OpenAsync(name, Offset, cancellation) ?? Stream.Null)
        {
            await rest.CopyToAsync(read, cancellation);
        }

        await DeleteAsync(name, cancellation);
        if (!read.ToArray().AsSpan().SequenceEqual(bytes.AsSpan(Offset)))
        {
            throw new BucketException($"{Place} does not give back what it has just stored; check {S3Settings.Section}:endpoint");
        }

        if (isFoundBefore || !isFoundAfter)
        {
            throw new BucketException($"{Place} answers HEAD wrongly; check {S3Settings.Section}:endpoint, and bypass any cache");
        }
    }

    /// <summary>The lifecycle rules of the whole bucket. The vault can serve without the permission to read them.</summary>
    internal Task<List<LifecycleRule>> ReadRulesAsync(CancellationToken cancellation) =>
        SendAsync(
            // If the bucket has no rules, the SDK turns the store's refusal into an empty answer.
            async end =>
                (await _client.GetLifecycleConfigurationAsync(Settings.Bucket, end)).Configuration?.Rules ?? [],
            cancellation
        );

    public void Dispose() => _client.Dispose();

    private string KeyOf(string name) => Settings.Prefix + name;

    private async Task<PutObjectResponse> PutAsync(string name, Stream bytes, ObjectHash hash, CancellationToken end)
    {
        PutObjectRequest request = Put(name, bytes, hash);
        bool hasChecksum = _needsChecksum;
        if (hasChecksum)
        {
            request.Headers[ChecksumHeader] = Convert.ToBase64String(hash.ToArray());
        }

        try
        {
            return await _client.PutObjectAsync(request, end);
        }
        catch (AmazonS3Exception refusal) when (!hasChecksum && AsksForChecksum(refusal))
        {
            (_needsChecksum, bytes.Position) = (true, 0);
            return await PutAsync(name, bytes, hash, end);
        }
    }

    /// <summary>This refusal has no code of its own.</summary>
    private static bool AsksForChecksum(AmazonS3Exception refusal) =>
        refusal.StatusCode == HttpStatusCode.BadRequest && refusal.Message.Contains("Object Lock", StringComparison.OrdinalIgnoreCase);

    private PutObjectRequest Put(string name, Stream bytes, ObjectHash hash) =>
        new()
        {
            BucketName = Settings.Bucket,
            Key = KeyOf(name),
            InputStream = bytes,
            Headers = { [S3Client.HashHeader] = Convert.ToHexStringLower(hash.ToArray()) },
            ContentType = "application/octet-stream",
            AutoCloseStream = false,
            UseChunkEncoding = false,
            DisableDefaultChecksumValidation = true,
        };

    private async Task<Stream> GetAsync(string name, long offset, CancellationToken end)
    {
        var request = new GetObjectRequest
        {
            BucketName = Settings.Bucket,
            Key = KeyOf(name),
            ByteRange = new ByteRange($"bytes={offset}-"),
        };
        GetObjectResponse response = await _client.GetObjectAsync(request, end);
        if (offset > 0 && response.ContentRange?.StartsWith($"bytes {offset}-", StringComparison.Ordinal) != true)
        {
            response.Dispose();
            throw new BucketException($"{Place} does not send the range that the vault asks for; check {S3Settings.Section}:endpoint");
        }

        return new ArrivingObject(response, Settings);
    }

    private async Task<T> SendAsync<T>(Func<CancellationToken, Task<T>> request, CancellationToken cancellation)
    {
        using CancellationTokenSource silence = Watch(cancellation);
        return await SendAsync(request, silence, cancellation);
    }

    private async Task<T> SendAsync<T>(
        Func<CancellationToken, Task<T>> request,
        CancellationTokenSource silence,
        CancellationToken cancellation
    )
    {
        try
        {
            return await request(silence.Token);
        }
        catch (Exception failure) when (failure is not BucketException)
        {
            cancellation.ThrowIfCancellationRequested();
            throw BucketFailure.Explain(failure, Settings);
        }
    }

    private CancellationTokenSource Watch(CancellationToken cancellation)
    {
        var silence = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        silence.CancelAfter(Settings.Silence);
        return silence;
    }
}
