using System.Security.Cryptography;
using System.Text.Json;

namespace Custodian.Node.Keys;

/// <summary>
/// Test data that a token made, to check on any machine whether another token is its clone: a sealed secret, a wrapped record key, and a
/// signature over everything. The data protects nothing, and the file holds nothing secret.
/// </summary>
internal sealed record CloneProof
{
    private const int CurrentFormat = 2;

    public required int Format { get; init; }

    public required string NodeId { get; init; }

    public required string TokenSerial { get; init; }

    /// <summary>The node's keys of every version that the token had.</summary>
    public required IReadOnlyList<TokenKey> Keys { get; init; }

    /// <summary>The key that verifies <see cref="Signature"/>, 65 bytes.</summary>
    public required byte[] AuditPublicKey { get; init; }

    /// <summary>Random bytes under the seal key.</summary>
    public required byte[] SealedSecret { get; init; }

    public required byte[] SecretSha256 { get; init; }

    /// <summary>A record key that belongs to nobody.</summary>
    public required byte[] SealedRecord { get; init; }

    /// <summary>The hash of that record key's evaluation of the base point.</summary>
    public required byte[] EvaluatedSha256 { get; init; }

    public byte[] Signature { get; init; } = [];

    /// <summary>Where the token's node evaluates.</summary>
    internal EvaluationMode Evaluation => EvaluationModes.TryRead(SealedSecret, out EvaluationMode mode) ? mode : EvaluationMode.Hsm;

    /// <summary>
    /// The labels of the keys that the proof has no test data for. A label and a CKA_ID can be given to any key, so these keys are not
    /// proven. An audit key is proven by its public point.
    /// </summary>
    internal IReadOnlyList<string> UntestedLabels =>
        [
            .. Keys.Where(key =>
                    key.Purpose switch
                    {
                        KeyPurpose.Seal => key.Version != VersionsOf(SealedSecret).Seal,
                        KeyPurpose.Wrap => key.Version != VersionsOf(SealedRecord).Wrap,
                        _ => false,
                    }
                )
                .Select(TokenKeys.LabelOf),
        ];

    /// <summary>Reads a proof from a file.</summary>
    /// <exception cref="OperatorException">The file holds no proof; the message names the wrong field.</exception>
    internal static CloneProof Read(string file)
    {
        try
        {
            CloneProof? proof = JsonSerializer.Deserialize<CloneProof>(File.ReadAllText(file), Terminal.Json);
            return (proof is null ? "the file" : proof.FindWrongField()) is { } wrong
                ? throw Invalid($"{wrong} is not valid", null)
                : proof!;
        }
        catch (JsonException malformed)
        {
            throw Invalid(malformed.Message.Split('.')[0], malformed);
        }

        OperatorException Invalid(string reason, Exception? cause) =>
            new($"{file} is no proof of a token: {reason}; make one on the node with 'custodian doctor --make-proof'", inner: cause);
    }

    /// <summary>Has a token make a proof. Leaves nothing in the token.</summary>
    /// <param name="hsm">The token, which uses the node's listed keys.</param>
    /// <param name="listed">The keys that the node's database lists.</param>
    /// <param name="cancellation">Ends the wait for the HSM.</param>
    /// <exception cref="HsmException">The HSM failed.</exception>
    internal static async Task<CloneProof> MakeAsync(
        NodeId node,
        LocalHsm hsm,
        IReadOnlyList<TokenKey> listed,
        CancellationToken cancellation
    )
    {
        byte[] secret = Pinned.Bytes(32);
        RandomNumberGenerator.Fill(secret);
        byte[] context = ContextOf(node.Value);
        PreparedKey prepared;
        using (HsmAdmission first = await AdmitAsync(hsm, cancellation))
        {
            prepared = await hsm.PrepareAsync(first, BasePoint.Uncompressed, long.MaxValue, context);
        }

        using HsmAdmission second = await AdmitAsync(hsm, cancellation);
        AdoptedKey record = await hsm.AdoptAsync(second, prepared.SealedKey, 0, context, secret, context);
        var unsigned = new CloneProof
        {
            Format = CurrentFormat,
            NodeId = node.Value,
            TokenSerial = hsm.Token.Serial,
            Keys = [.. listed.Intersect(hsm.Keys.Fit)],
            AuditPublicKey = hsm.Keys.SigningPoint.ToArray(),
            SealedSecret = await hsm.SealAsync(secret, context),
            SecretSha256 = SHA256.HashData(secret),
            SealedRecord = record.SealedRecord ?? throw NotTaken(),
            EvaluatedSha256 = SHA256.HashData(prepared.Evaluated),
        };
        CryptographicOperations.ZeroMemory(secret);
        CryptographicOperations.ZeroMemory(prepared.Evaluated);
        return unsigned with { Signature = (await hsm.SignAsync(unsigned.SignedBytes())).Value };
    }

    /// <summary>Writes the proof to a new file.</summary>
    /// <exception cref="IOException">The file exists or cannot be written.</exception>
    internal void Write(string file)
    {
        using var stream = new FileStream(file, FileMode.CreateNew, FileAccess.Write);
        JsonSerializer.Serialize(stream, this, Terminal.Json);
        DiskSync.File(stream);
        DiskSync.FolderOf(file);
    }

    /// <summary>Whether nobody has changed the proof since its token made it.</summary>
    internal bool IsAuthentic()
    {
        try
        {
            using var key = ECDsa.Create(
                new ECParameters
                {
                    Curve = ECCurve.NamedCurves.nistP256,
                    Q = new ECPoint { X = AuditPublicKey[1..33], Y = AuditPublicKey[33..] },
                }
            );
            return key.VerifyData(SignedBytes(), Signature, HashAlgorithmName.SHA256);
        }
        catch (CryptographicException)
        {
            // The public key is not a point of the curve.
            return false;
        }
    }

    /// <summary>Whether a token opens the sealed secret.</summary>
    internal async Task<bool> OpensAsync(IHsm hsm)
    {
        try
        {
            byte[] secret = await hsm.OpenAsync(SealedSecret, ContextOf(NodeId));
            bool isSame = SecretSha256.AsSpan().SequenceEqual(SHA256.HashData(secret));
            CryptographicOperations.ZeroMemory(secret);
            return isSame;
        }
        catch (HsmException other) when (other.Class == HsmErrorClass.Data)
        {
            return false;
        }
    }

    /// <summary>Whether a token evaluates the record key to the same result.</summary>
    internal async Task<bool> EvaluatesAsync(IHsm hsm, CancellationToken cancellation)
    {
        try
        {
            using HsmAdmission admission = await AdmitAsync(hsm, cancellation);
            Evaluation evaluation = await hsm.EvaluateAsync(admission, SealedRecord, ContextOf(NodeId), BasePoint.Uncompressed);
            bool isSame = EvaluatedSha256.AsSpan().SequenceEqual(SHA256.HashData(evaluation.Evaluated));
            CryptographicOperations.ZeroMemory(evaluation.Evaluated);
            CryptographicOperations.ZeroMemory(evaluation.MaskedShare);
            return isSame;
        }
        catch (HsmException other) when (other.Class == HsmErrorClass.Data)
        {
            return false;
        }
    }

    private static BlobVersions VersionsOf(byte[] blob) => BlobVersions.TryRead(blob, out BlobVersions versions) ? versions : default;

    private static byte[] ContextOf(string node) => new LengthPrefixed("custodian/v1 clone proof").Lp(node).ToArray();

    private static async Task<HsmAdmission> AdmitAsync(IHsm hsm, CancellationToken cancellation) =>
        await hsm.AdmitAsync(cancellation) ?? throw NotTaken();

    private static HsmException NotTaken() => new(HsmErrorClass.Fatal, 0, "clone proof", "The HSM does not accept its own data.");

    private byte[] SignedBytes() =>
        new LengthPrefixed("custodian/v1 clone proof signature")
            .U32((uint)Format)
            .Lp(NodeId)
            .Lp(TokenSerial)
            .Lp(string.Join(' ', Keys.Select(key => $"{TokenKeys.LabelOf(key)}={key.Identity}")))
            .Lp(AuditPublicKey)
            .Lp(SealedSecret)
            .Lp(SecretSha256)
            .Lp(SealedRecord)
            .Lp(EvaluatedSha256)
            .ToArray();

    private string? FindWrongField() =>
        this switch
        {
            { Format: not CurrentFormat } => "format",
            { Keys: null or { Count: 0 or > 1000 } } => "keys",
            _ when Keys.Any(key => key is null or { Identity: null } || !Enum.IsDefined(key.Purpose)) => "keys",
            { AuditPublicKey: not { Length: 65 } } => "audit_public_key",
            { SealedSecret: null or { Length: 0 or > 1024 } } => "sealed_secret",
            { SecretSha256: not { Length: 32 } } => "secret_sha256",
            { SealedRecord: null or { Length: 0 or > 4096 } } => "sealed_record",
            { EvaluatedSha256: not { Length: 32 } } => "evaluated_sha256",
            { Signature: not { Length: 64 } } => "signature",
            { NodeId: null } => "node_id",
            { TokenSerial: null } => "token_serial",
            _ => null,
        };
}
