namespace Custodian.Vault.Protocol;

/// <summary>The reasons why a person's app refuses a request.</summary>
internal enum RequestFault
{
    /// <summary>The text has no link with a request.</summary>
    NoLink,

    /// <summary>The link is cut off or changed, or its request breaks the format.</summary>
    Damaged,

    /// <summary>The text has different requests.</summary>
    Several,

    /// <summary>The request, or the text around it, is longer than the format allows.</summary>
    TooLong,

    /// <summary>The business uses another vault than the person.</summary>
    OtherVault,

    /// <summary>The time for an answer is over.</summary>
    Expired,

    /// <summary>The request comes from localhost, and trials are not allowed.</summary>
    Trial,

    /// <summary>The domain serves something else than a contact file.</summary>
    NoContactFile,

    /// <summary>The domain's contact file names another account or another key.</summary>
    NotTheDomains,

    /// <summary>The domain's key did not sign the request.</summary>
    WrongSignature,
}
