using System.Collections.Immutable;
using System.Security.Cryptography.X509Certificates;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>The address of a vault, and the settings of a <see cref="VaultClient"/>.</summary>
/// <remarks>The client calls these functions and the store on any thread, even if you called it on the UI thread.</remarks>
public sealed record VaultOptions
{
    /// <summary>The vault's name. Keys are derived from it, so it must never change.</summary>
    public required VaultId Vault { get; init; }

    /// <summary>The vault's address: <c>https://host:port</c>, without path.</summary>
    public required Uri Address { get; init; }

    /// <summary>
    /// Gives the access token: a JWT whose one audience is <see cref="Audience"/>. Called before the first call, and again when the token
    /// is about to expire.
    /// </summary>
    public required Func<CancellationToken, ValueTask<string>> Token { get; init; }

    /// <summary>The <c>aud</c> of the token. Default the vault's name. A token with another one is not sent.</summary>
    public string? Audience { get; init; }

    /// <summary>The claim that names the user, <c>sub</c> or <c>oid</c>, as the vault is set. Default <c>sub</c>.</summary>
    public string SubjectClaim { get; init; } = "sub";

    /// <summary>
    /// SHA-256 of the SubjectPublicKeyInfo of the vault's certificate, in base64. Default none: then the certificate must lead to
    /// <see cref="Authorities"/>, or to a root of the system.
    /// </summary>
    public ImmutableArray<string> Pins { get; init; } = [];

    /// <summary>The roots that the vault's certificate must lead to. Default none.</summary>
    public ImmutableArray<X509Certificate2> Authorities { get; init; } = [];

    /// <summary>
    /// The public keys of the vault's log. With them, <see cref="VaultClient.HistoryAsync"/> checks the log's signatures, and that the
    /// vault hides no newer entries. Default null.
    /// </summary>
    public CustodianLogKeys? LogKeys { get; init; }

    /// <summary>
    /// Keeps the device's knowledge of the vault. Default: in memory. With a <see cref="FileVaultStore"/> the next start is quick, and the
    /// device notices a vault that shows older data than before.
    /// </summary>
    public IVaultStore Store { get; init; } = new MemoryVaultStore();

    /// <summary>
    /// Whether <see cref="VaultClient.OpenAsync"/> discards the text in <see cref="Store"/>, and believes the vault as a new device does.
    /// Set it for one start, if the vault's operator says that it was restored from a backup, or if another device of the user deleted the
    /// account. Grants that this device saw withdrawn are withdrawn again. The others stay paused; see
    /// <see cref="VaultClient.IsPaused"/>. Default false.
    /// </summary>
    public bool DiscardStore { get; init; }

    /// <summary>
    /// Whether <see cref="VaultClient.OpenAsync"/> makes the account if the vault has none. If false, it fails with
    /// <see cref="VaultFailure.NotFound"/> then, and changes nothing. Use that to check a root before a new account depends on it.
    /// Default true.
    /// </summary>
    public bool CreateAccount { get; init; } = true;

    /// <summary>
    /// Whether the user can share with <see cref="VaultClient.UnconfirmedContacts"/>. Set it only if the app replaces keys although nothing
    /// was stolen, or checks contacts in another way. Default false.
    /// </summary>
    public bool AllowUnconfirmedContacts { get; init; }

    /// <summary>
    /// Whether the app's operator keeps the root, as with <see cref="ServiceCustody"/>, and so could sign for the user. Answers to a
    /// business then say <c>holder: "platform"</c>. Default false: they say so only if the root's first line names a service.
    /// </summary>
    public bool IsKeyHeldByPlatform { get; init; }

    /// <summary>
    /// Whether <see cref="VaultClient.OpenRequestAsync"/> takes a request from <c>localhost</c> with a port, and reads its contact file
    /// over plain http. Set it only for trials: any program on the device could ask. Default false.
    /// </summary>
    public bool AllowLocalRequests { get; init; }

    /// <summary>
    /// Makes the HTTP handler for the website that a request names. The client disposes each handler. Default null: the system's roots and
    /// proxy. After <see cref="CustodianProxy.UseOnly"/>, it must be a <see cref="SocketsHttpHandler"/> without a ConnectCallback.
    /// </summary>
    public Func<HttpMessageHandler>? NewWebHandler { get; init; }

    /// <summary>
    /// A folder for ciphertexts whose upload has not ended, one for each account. With it, <see cref="VaultClient.ResumeAsync"/> continues
    /// an upload after the app was closed. Default null: such an upload must begin again.
    /// </summary>
    public string? UploadFolder { get; init; }

    /// <summary>
    /// The length of a new account's RSA key, with which others encrypt for the user: 2048 to 4096 bits, or 0 for a key on P-256. Default
    /// 3072. <see cref="VaultClient.ChangeReadingKeyAsync"/> changes it later.
    /// </summary>
    public int ReadingKeyBits { get; init; } = 3072;

    /// <summary>
    /// Publishes the hybrid key of an account that this client creates. Others then share with the user in a way that a future quantum
    /// computer cannot decrypt. If publishing fails, the account still opens. Default true.
    /// </summary>
    public bool PublishHybridKeyIfNew { get; init; } = true;

    /// <summary>
    /// Also publishes the hybrid key whenever the client opens an existing account and finds none, or a foreign one. Default false.
    /// </summary>
    public bool PublishHybridKey { get; init; }

    /// <summary>
    /// Shares, answers and asks only if the reader has published a hybrid key; else fails with <see cref="VaultCause.NoHybridKey"/>.
    /// Default false.
    /// </summary>
    public bool RequireHybridKey { get; init; }

    /// <summary>
    /// Decides whether to use the classical key of a reader who has had a hybrid share from the user, and whose hybrid key the vault no
    /// longer shows. If it returns false, the call fails with <see cref="VaultCause.NoHybridKey"/>. Default: always false.
    /// </summary>
    public Func<VaultContact, CancellationToken, Task<bool>> AllowDowngrade { get; init; } = (_, _) => Task.FromResult(false);

    /// <summary>How long a connection may take after the DNS lookup. Default 5 s.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long the vault or the website of a request may be silent, or slower than 1 kB a second. Default 30 s.</summary>
    public TimeSpan SilenceTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How often a call is sent again after a transient failure. When an upload makes progress, the count begins again. Default 4.
    /// </summary>
    public int MaxRetries { get; init; } = 4;

    /// <summary>The wait before the first resend. It doubles each time, and varies at random. Default 200 ms.</summary>
    public TimeSpan RetryDelay { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>The device's clock and the timers. Default the system's. See also <see cref="VaultClient.Now"/>.</summary>
    public TimeProvider TimeProvider { get; init; } = TimeProvider.System;

    /// <summary>Whether the client never reads the list of the grants that others gave it.</summary>
    internal bool LeavesOutGrants { get; init; }

    /// <summary>The key of the recovery sheet that signs the tokens; null for a login. The client disposes it.</summary>
    internal SigningKey? Pass { get; init; }

    /// <summary>Describes the vault as a node, because it uses the same transport as custodian nodes.</summary>
    internal CustodianNode Server =>
        new()
        {
            Id = NodeId.Parse(Vault.Value),
            Region = "vault",
            Operator = "vault",
            Address = Address,
            Pins = Pins,
            Authorities = Authorities,
        };

    /// <summary>The time limits of these options, for that transport.</summary>
    internal CustodianClientOptions Transport =>
        new CustodianClientOptions
        {
            Token = (_, cancellation) => Token(cancellation),
            ConnectTimeout = ConnectTimeout,
            MaxRetries = MaxRetries,
            RetryDelay = RetryDelay,
            TimeProvider = TimeProvider,
        }.Checked();

    /// <summary>The user whom the tokens of all clients with these options must name; null if each client may have another.</summary>
    internal Client.Access.SingleUser? User { get; init; }
}
