using System.Formats.Asn1;
using System.Text;
using Amazon;
using Amazon.KeyManagementService;
using Amazon.KeyManagementService.Model;
using Amazon.Runtime;

namespace Custodian.Hsm.Kms;

/// <summary>The requests to KMS of one operation. All of them fail once <paramref name="limit"/> is cancelled.</summary>
internal sealed class KmsRequests(Lazy<AmazonKeyManagementServiceClient> kms, KmsOptions options, CancellationToken limit)
{
    /// <summary>Makes the SDK's client in the first request, because that can fail, too.</summary>
    public static Lazy<AmazonKeyManagementServiceClient> Connect(KmsOptions options) =>
        new(() =>
        {
            // Requests carry records' keys. So only the node's own setting may send them elsewhere.
            var config = new AmazonKeyManagementServiceConfig { IgnoreConfiguredEndpointUrls = true, AllowAutoRedirect = false };
            (config.RetryMode, config.MaxErrorRetry) = (RequestRetryMode.Standard, 1);
            config.HttpClientFactory = new KmsHttp();
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(options.Region);
            if (options.Endpoint is { } endpoint)
            {
                (config.ServiceURL, config.AuthenticationRegion) = (endpoint, options.Region);
            }
            return new(config);
        });

    /// <summary>The keys that the node's aliases point to. Nothing is known of their state yet.</summary>
    public List<KmsKey> List()
    {
        var (request, prefix, keys) = (new ListAliasesRequest { Limit = 100 }, options.AliasPrefix, new List<KmsKey>());
        do
        {
            var page = Call("ListAliases", () => kms.Value.ListAliasesAsync(request, limit));
            foreach (var alias in (page.Aliases ?? []).Where(one => one.AliasName.StartsWith(prefix, StringComparison.Ordinal)))
            {
                var label = Encoding.UTF8.GetBytes($"custodian/{alias.AliasName[prefix.Length..]}");
                if (TokenKeyNames.TryParse(label, out var purpose, out var version) && purpose != KeyPurpose.Wrap)
                {
                    keys.Add(new KmsKey(purpose, version, alias.TargetKeyId));
                }
            }
            request.Marker = page.NextMarker;
        } while (request.Marker is not null);
        return [.. keys.OrderBy(key => (key.Purpose, key.Version))];
    }

    /// <summary>Reads a key's state, and its identity unless that is known. If KMS refuses, that is the key's obstacle.</summary>
    public KmsKey Describe(KmsKey key)
    {
        try
        {
            var found = Call("DescribeKey", () => kms.Value.DescribeKeyAsync(key.Id, limit)).KeyMetadata;
            key = key with { Arn = found.Arn, Obstacle = ObstacleOf(key, found), IsEnding = found.KeyState == KeyState.PendingDeletion };
            return key is { Obstacle: null, Identity: "" } ? key with { Identity = ReadIdentity(key) } : key;
        }
        catch (HsmException e) when (e.ReturnValue == KmsFailure.Refused)
        {
            return key with { Obstacle = e.Message.TrimEnd('.'), IsEnding = e.InnerException is NotFoundException };
        }
    }

    /// <summary>KMS refuses an empty plaintext, so a zero byte stands before each. It takes 4,096 bytes with that byte.</summary>
    public byte[] Encrypt(KmsKey key, ReadOnlySpan<byte> plaintext, ReadOnlySpan<byte> context)
    {
        var request = new EncryptRequest { KeyId = key.Arn, EncryptionContext = Bind(context) };
        var padded = GC.AllocateArray<byte>(1 + plaintext.Length, pinned: true);
        try
        {
            plaintext.CopyTo(padded.AsSpan(1));
            request.Plaintext = new(padded, 0, padded.Length, writable: false, publiclyVisible: true);
            return Call("Encrypt", () => kms.Value.EncryptAsync(request, limit)).CiphertextBlob.ToArray();
        }
        finally
        {
            CryptographicOperations.ZeroMemory(padded);
        }
    }

    /// <returns>The length of the plaintext.</returns>
    public int Decrypt(KmsKey key, ReadOnlySpan<byte> body, ReadOnlySpan<byte> context, Span<byte> room)
    {
        var request = new DecryptRequest
        {
            KeyId = key.Arn,
            CiphertextBlob = new(body.ToArray()),
            EncryptionContext = Bind(context),
        };
        using var padded = Call("Decrypt", () => kms.Value.DecryptAsync(request, limit)).Plaintext;
        var length = padded.ReadByte() == 0 && padded.Length <= room.Length ? padded.Read(room) : -1;
        padded.Position = 0;
        padded.Write(new byte[padded.Length]);
        return length >= 0 ? length : throw SealedBlob.Malformed();
    }

    /// <returns>64 bytes, r || s. KMS itself answers in DER.</returns>
    public byte[] Sign(KmsKey key, ReadOnlySpan<byte> digest)
    {
        var request = new SignRequest
        {
            KeyId = key.Arn,
            Message = new(digest.ToArray()),
            MessageType = MessageType.DIGEST,
        };
        request.SigningAlgorithm = SigningAlgorithmSpec.ECDSA_SHA_256;
        var der = Call("Sign", () => kms.Value.SignAsync(request, limit)).Signature.ToArray();
        var numbers = new AsnReader(der, AsnEncodingRules.DER).ReadSequence();
        return [.. Next(), .. Next()];

        byte[] Next() =>
            [
                .. new byte[32]
                    .Concat(numbers.ReadIntegerBytes().ToArray())
                    .TakeLast(32),
            ];
    }

    /// <summary>Checks that a seal key opens what it seals, or that an audit key's signature verifies. No failure has class Data.</summary>
    public KmsKey Try(KmsKey key)
    {
        var (canary, room) = (SHA256.HashData("custodian/v1 canary"u8), new byte[SealedBlob.MaxOverhead]);
        using var verifier = key.Purpose == KeyPurpose.Audit ? ECDsa.Create(PublicPoint.Read(Convert.FromHexString(key.Identity))) : null;
        try
        {
            var works = verifier?.VerifyHash(canary, Sign(key, canary))
                ?? room.AsSpan(0, Decrypt(key, Encrypt(key, canary, canary), canary, room)).SequenceEqual(canary);
            return works ? key : throw new HsmException(HsmErrorClass.Fatal, 0, "canary", $"KMS gives a wrong result with {key.Label}.");
        }
        catch (HsmException e)
        {
            throw e.OfTheModule();
        }
    }

    /// <summary>Makes a key with the tag by which IAM policies select the node's keys.</summary>
    public KmsKey Create(KeyPurpose purpose, uint version)
    {
        var request = new CreateKeyRequest { Tags = [new Tag { TagKey = "custodian-node", TagValue = options.Name }] };
        (request.KeySpec, request.KeyUsage) = KindOf(purpose);
        request.Description = $"{TokenKeyNames.Of(purpose, version)} of the node {options.Name}";
        return new KmsKey(purpose, version, Call("CreateKey", () => kms.Value.CreateKeyAsync(request, limit)).KeyMetadata.KeyId);
    }

    public void CreateAlias(KmsKey key) =>
        Call("CreateAlias", () => kms.Value.CreateAliasAsync(options.AliasOf(key.Label), key.Arn, limit));

    /// <summary>
    /// A crash between the two steps leaves an alias of a key that waits for deletion, and the node reports that. In the other order, it
    /// would leave a key that still opens old backups, and that nobody sees.
    /// </summary>
    public DeleteAliasResponse Retire(KmsKey key)
    {
        Call("ScheduleKeyDeletion", () => kms.Value.ScheduleKeyDeletionAsync(key.Id, pendingWindowInDays: 30, limit));
        return Call("DeleteAlias", () => kms.Value.DeleteAliasAsync(options.AliasOf(key.Label), limit));
    }

    private T Call<T>(string action, Func<Task<T>> send)
    {
        try
        {
            // The SDK's search for credentials can block, and does not always watch the token.
            return Task.Run(send, limit).WaitAsync(limit).GetAwaiter().GetResult();
        }
        catch (Exception e)
        {
            throw KmsFailure.Of($"kms:{action}", e);
        }
    }

    private string ReadIdentity(KmsKey key)
    {
        if (key.Purpose == KeyPurpose.Seal)
        {
            return Guid.Parse(key.Id).ToString("N");
        }
        using var half = ECDiffieHellman.Create();
        var answer = Call("GetPublicKey", () => kms.Value.GetPublicKeyAsync(new() { KeyId = key.Arn }, limit));
        half.ImportSubjectPublicKeyInfo(answer.PublicKey.ToArray(), out _);
        return Convert.ToHexStringLower(PublicPoint.Write(half));
    }

    private string? ObstacleOf(KmsKey key, KeyMetadata found) =>
        found.KeyState.Value switch
        {
            _ when (found.KeySpec, found.KeyUsage) != KindOf(key.Purpose) => $"the key {key.Id} is of another type, {found.KeySpec}",
            _ when found.Origin != OriginType.AWS_KMS || !Guid.TryParse(key.Id, out _) => $"the key {key.Id} is imported or multi-Region",
            "Enabled" => null,
            "Disabled" => $"the key is disabled; run 'aws kms enable-key --key-id {key.Id}'",
            "PendingDeletion" => $"the key {key.Id} waits for deletion; to keep it, cancel that and enable it; if 'custodian keys retire' "
                + $"was interrupted, delete {options.AliasOf(key.Label)}",
            var state => $"the key {key.Id} has the state {state}",
        };

    private static (KeySpec, KeyUsageType) KindOf(KeyPurpose purpose) =>
        purpose == KeyPurpose.Seal
            ? (KeySpec.SYMMETRIC_DEFAULT, KeyUsageType.ENCRYPT_DECRYPT)
            : (KeySpec.ECC_NIST_P256, KeyUsageType.SIGN_VERIFY);

    /// <summary>AWS logs the encryption context in the clear. So it gets only a digest.</summary>
    private static Dictionary<string, string> Bind(ReadOnlySpan<byte> context) =>
        new() { ["custodian"] = Convert.ToHexStringLower(SHA256.HashData(context)) };
}
