namespace Custodian.Client;

/// <summary>The key that a recovery sheet keeps, and whose sheet it is.</summary>
/// <remarks>
/// Anybody can make a sheet with a key of their choice, and send it to your user. So unless <see cref="IsOwn"/> is true, use the key only
/// to read: never encrypt or sign anything new with it.
/// </remarks>
public sealed class OpenedSheet : IDisposable
{
    private readonly SecretBytes _pass;

    internal OpenedSheet(SheetStanding sheet, EnvelopePayload payload, SecretBytes pass, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
    {
        PrivateKey = new SecretBytes(payload.Secret);
        (Label, ContentType, Issuer, Subject) = (payload.Label, payload.ContentType, payload.Issuer, payload.Subject);
        (IsOwn, Number, Kind, Record, Set) = (sheet.IsOwn, sheet.Number, sheet.Kind, sheet.Header.RecordId, sheet.Header.SetId);
        (_pass, Nodes) = (pass, nodes);
    }

    /// <summary>The private key.</summary>
    public SecretBytes PrivateKey { get; }

    /// <summary>The owner's name for the key.</summary>
    public string Label { get; }

    /// <summary>A media type that says how to read the key.</summary>
    public string ContentType { get; }

    /// <summary>The issuer of the login that made the sheet.</summary>
    public string Issuer { get; }

    /// <summary>The subject of the login that made the sheet.</summary>
    public string Subject { get; }

    /// <inheritdoc cref="SheetStanding.IsOwn"/>
    public bool IsOwn { get; }

    /// <inheritdoc cref="SheetSummary.Number"/>
    public int Number { get; }

    /// <inheritdoc cref="SheetStanding.Kind"/>
    public SheetKind Kind { get; }

    /// <inheritdoc cref="SheetSummary.Record"/>
    public RecordId Record { get; }

    /// <summary>How each node fared.</summary>
    public IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; }

    /// <inheritdoc cref="SheetSummary.Set"/>
    internal SetId Set { get; }

    /// <summary>Zeroes the private key.</summary>
    public void Dispose()
    {
        PrivateKey.Dispose();
        _pass.Dispose();
    }

    /// <summary>The key with which the holder reads the owner's vault, for the caller to dispose.</summary>
    internal SigningKey CopyPass() => SigningKey.Create(_pass.Span);
}
