namespace Custodian.Server.Calls;

/// <summary>The keys whose tokens a service takes in place of a login (sheets.md section 4).</summary>
internal interface IKeyDirectory
{
    /// <summary>The <c>typ</c> of these tokens.</summary>
    string TokenType { get; }

    /// <summary>Their <c>aud</c>: the name of this server.</summary>
    string Audience { get; }

    /// <summary>Whether such a token may call this method. The method must then keep to what <see cref="CallScope.Holder"/> names.</summary>
    bool Allows(string method);

    /// <summary>
    /// Looks a token's key up; null if it is unknown. Any stranger can cause this, because the signature is not checked yet. So it must be one
    /// query by an index, and must refuse nothing that depends on the key.
    /// </summary>
    Task<KeyHolder?> FindAsync(KeyToken token, CancellationToken waiting);

    /// <summary>Says whose limits the calls of a key count against. It is asked only after the token's signature was checked.</summary>
    Task<Caller> FindCallerAsync(KeyHolder holder, CancellationToken waiting);
}
