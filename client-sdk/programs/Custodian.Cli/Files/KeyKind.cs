namespace Custodian.Cli.Files;

/// <summary>The kinds of files that people may name as their private key. If a file has several parts, the highest value counts.</summary>
internal enum KeyKind
{
    /// <summary>A public key, a certificate, or other data that opens nothing.</summary>
    Public,

    /// <summary>No known format. It may be a private key: any 32 bytes can be one.</summary>
    Unknown,

    /// <summary>A private key that needs nothing else.</summary>
    Private,

    /// <summary>A file that is encrypted to another key.</summary>
    Sealed,

    /// <summary>A file under a passphrase of its own.</summary>
    Locked,

    /// <summary>A file that only points to a key in hardware, such as a security key, a smartcard or a TPM.</summary>
    Hardware,

    /// <summary>An owner key of <c>custody</c>.</summary>
    OwnerKey,

    /// <summary>A public file of this product, such as the file that names a vault.</summary>
    OwnFile,
}
