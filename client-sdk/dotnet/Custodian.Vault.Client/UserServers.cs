using Custodian.Client;
using Custodian.Client.Access;
using Custodian.Client.Notices;
using Custodian.Vault.Flows;
using Custodian.Vault.NewKeys;

namespace Custodian.Vault;

/// <summary>
/// All of a user's servers, and the operations that need them together: replacing the key, changing a forgotten secret (new-key.md), email
/// addresses for warnings (notices.md), and recovery sheets (sheets.md). Leave out the servers that the app does not have. It disposes none
/// of the clients. <see cref="CustodianAccount"/> is built on this class.
/// </summary>
/// <example>
/// <code>
/// var servers = new UserServers { Custodians = client, Vault = options };
/// var ask = new NewKeyQuestions { Secret = AskSecretAsync, SaveKey = OfferFileAsync };
/// using NewKeyResult done = await servers.ReplaceKeyAsync(new NewKeyOptions { Goal = NewKeyGoal.Theft, Ask = ask });
/// </code>
/// </example>
public sealed partial class UserServers
{
    /// <summary>The custodians; null if the app has none.</summary>
    public CustodianClient? Custodians { get; init; }

    /// <summary>The service's own nodes; null if the app has none.</summary>
    public ServiceCustody? Service { get; init; }

    /// <summary>The vault; null if the app has none. No operation of this class creates an account there.</summary>
    public VaultOptions? Vault { get; init; }

    /// <summary>Told about each step at the nodes; may be called from any thread. Default null.</summary>
    public IProgress<CustodyProgress>? Progress { get; init; }

    /// <summary>
    /// The tokens that an account keeps while its calls run; null without an account. A call that ends logins asks the app anew, because a
    /// token from before the user's new login would leave the thief's login valid.
    /// </summary>
    internal TokenCache? Tokens { get; init; }

    /// <summary>
    /// Gives the user a new key, and treats the former one as stolen. With a vault, it also ends all sharing, replaces every key in the
    /// vault, and removes its passkeys. It deletes the recovery sheets of the former key. It cannot take back what a thief has read. After
    /// a theft, it begins with <see cref="LockOutAsync"/>.
    /// </summary>
    /// <remarks>It keeps no note of its progress. If it fails, nothing is lost: call it again, on this device or another one.</remarks>
    /// <param name="options">The goal, who keeps the present key and the new key, and the questions for the user.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The key, for the caller to dispose.</returns>
    /// <exception cref="ArgumentException">An option is missing or wrong, or the new key or secret is the present one.</exception>
    /// <exception cref="NewKeyException">The replacement has stopped. <see cref="NewKeyException.Obstacle"/> says why.</exception>
    /// <exception cref="CustodyException">A step failed at the nodes.</exception>
    /// <exception cref="VaultException">A step failed at the vault.</exception>
    public async Task<NewKeyResult> ReplaceKeyAsync(NewKeyOptions options, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        RequireFit(options);
        using IDisposable? call = Tokens?.BeginCall();
        using Walk walk = new(this, options);
        return await walk.RunAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Has every server refuse the user's logins that are older than this device's login. It needs no secret and no quorum, and removes no
    /// root and no passkey. A server's failure is reported in the result, and is not thrown.
    /// </summary>
    /// <remarks>
    /// First the user must change their password, end their sessions at the provider, and sign in again. Otherwise the thief signs in too.
    /// </remarks>
    /// <param name="root">The vault's root. If you give it, the call also ends all sharing. Default null.</param>
    /// <param name="cancellation">Cancels.</param>
    public async Task<LockOut> LockOutAsync(SecretBytes? root = null, CancellationToken cancellation = default)
    {
        using IDisposable? call = Tokens?.BeginCall();
        return await LockOutFlow.RunAsync(this, root, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Whether a key opens any account of this login that the vault shows, also one that a reset has set aside. Ask before you destroy a
    /// key.
    /// </summary>
    /// <param name="key">Any bytes.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException"><see cref="Vault"/> is null.</exception>
    /// <exception cref="VaultException">The vault gives no valid answer.</exception>
    public async Task<bool> OpensVaultAsync(SecretBytes key, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(key);
        return (await KeyringsAsync(cancellation).ConfigureAwait(false)).Shown.OpensAny(key);
    }

    /// <summary>Asks the vault once, for <see cref="KeyDestruction"/> and <see cref="FreshStartRule"/>. It needs only the login.</summary>
    /// <inheritdoc cref="OpensVaultAsync" path="/exception"/>
    public async Task<VaultKeyrings> KeyringsAsync(CancellationToken cancellation = default)
    {
        Require(Vault is not null, "Vault should be given");
        return new(await ShownKeyrings.AskAsync(Vault!, cancellation).ConfigureAwait(false));
    }

    /// <summary>
    /// Whether an account of this login may be lost if a key is destroyed. It also knows the accounts that a reset has set aside. Ask
    /// before you delete or replace a key in your own way.
    /// </summary>
    /// <param name="key">
    /// The key to be destroyed. Pass null if you cannot read it, as in a change with an owner key. It is then assumed to open every
    /// account.
    /// </param>
    /// <param name="staying">The key that replaces the destroyed key; null for a deletion.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <inheritdoc cref="OpensVaultAsync" path="/exception"/>
    public async Task<bool> VaultNeedsAsync(SecretBytes? key, SecretBytes? staying, CancellationToken cancellation = default)
    {
        KeyDestruction destruction = new(key is null ? [] : [key], HasUnknownKey: key is null, staying is null ? [] : [staying]);
        return destruction.NeedOf(await KeyringsAsync(cancellation).ConfigureAwait(false)) != VaultNeed.None;
    }

    /// <summary>
    /// Destroys the keys at the custodians or the service that do not open the user's present vault. The user must first save a key that
    /// opens another vault of theirs, or that they brought themselves. A record without attempts stays, because nobody can open or destroy
    /// it.
    /// </summary>
    /// <param name="holder">The custodians or the service.</param>
    /// <param name="ask">The questions for the user.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>False if the nodes keep the vault's present key. That key is not destroyed.</returns>
    /// <inheritdoc cref="ReplaceKeyAsync" path="/exception"/>
    public Task<bool> DestroyFormerKeyAsync(RootHolder holder, NewKeyQuestions ask, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(ask);
        Require(holder != RootHolder.Own, "holder should be Custodians or Service");
        Require(Vault is not null, "Vault should be given");
        RequireLevel(holder, ask);
        return FormerKeyFlow.RunAsync(this, holder, ask, cancellation);
    }

    /// <summary>
    /// Whether <see cref="ChangeForgottenSecretAsync"/> works now. If not, the user can enrol the key again under a new secret, beside the
    /// former record.
    /// </summary>
    /// <param name="root">The key that the custodians keep.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException"><see cref="Custodians"/> or <see cref="Vault"/> is null.</exception>
    /// <exception cref="TooFewNodesException">A node does not answer, and the change needs every node.</exception>
    /// <exception cref="VaultException">The vault gives no valid answer.</exception>
    public async Task<bool> CanChangeForgottenSecretAsync(SecretBytes root, CancellationToken cancellation = default)
    {
        using SecretBytes? ownerKey = await FindOwnerKeyAsync(root, cancellation).ConfigureAwait(false);
        return ownerKey is not null;
    }

    /// <summary>The present record's owner key from the vault, for the caller to dispose; null if this root opens none.</summary>
    /// <inheritdoc cref="CanChangeForgottenSecretAsync"/>
    public Task<SecretBytes?> FindOwnerKeyAsync(SecretBytes root, CancellationToken cancellation = default)
    {
        RequireOwnerKeyServers(root);
        return OwnerKeySlot.FindAsync(this, root, cancellation);
    }

    /// <summary>
    /// As <see cref="VaultClient.KeepOwnerKeyAsync"/>, without a recovery. The record must hold this very root, as after an enrolment or a
    /// change. It stores nothing unless the custodians keep that record, and no other.
    /// </summary>
    /// <returns>Whether the vault has the owner key now.</returns>
    /// <exception cref="VaultException">The vault gives no valid answer.</exception>
    public Task<bool> KeepOwnerKeyAsync(SecretBytes root, RecordId record, SecretBytes ownerKey, CancellationToken cancellation = default)
    {
        RequireOwnerKeyServers(root);
        ArgumentNullException.ThrowIfNull(ownerKey);
        return OwnerKeySlot.StoreAsync(this, new(Custodians!.Custodians.Id, record, root, ownerKey), cancellation);
    }

    /// <summary>
    /// Sets a new secret without asking for the former one, which stops working. It also works if the record has no attempts left. It uses
    /// the owner key of <see cref="VaultClient.KeepOwnerKeyAsync"/>, so the record loses its label and content type.
    /// </summary>
    /// <param name="root">The key that the custodians keep. Have the user show it again, as a passkey or a file.</param>
    /// <param name="newSecret">The secret from now on. Zero it when the task has ended.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>
    /// The recovery with the new secret, for the caller to dispose. Null if that failed: the secret is changed, and the next recovery
    /// finishes the change.
    /// </returns>
    /// <exception cref="OwnerKeyRejectedException">
    /// The vault has no owner key for the present record, or a second record is held.
    /// </exception>
    /// <inheritdoc cref="CanChangeForgottenSecretAsync" path="/exception"/>
    public Task<RecoverResult?> ChangeForgottenSecretAsync(
        SecretBytes root,
        ReadOnlyMemory<char> newSecret,
        CancellationToken cancellation = default
    )
    {
        RequireOwnerKeyServers(root);
        return OwnerKeySlot.ChangeSecretAsync(this, root, newSecret, new(), cancellation);
    }

    /// <summary>
    /// Asks every server whether it sends the user warnings about their key or vault, and to which email addresses. Needs only the login,
    /// and throws nothing for servers that fail.
    /// </summary>
    /// <param name="cancellation">Cancels.</param>
    public Task<NoticeOverview> NoticesAsync(CancellationToken cancellation = default) =>
        UserNoticesFlow.RunAsync(this, NoticeFlow.ReadAsync, cancellation);

    /// <summary>
    /// Adds and removes the user's email addresses at every server that sends mail. Needs only the login, and throws nothing for servers
    /// that fail: if <see cref="NoticeOverview.Failed"/> names some, make the same change again later.
    /// </summary>
    /// <param name="change">The email addresses.</param>
    /// <param name="cancellation">Cancels. Some servers may have made the change.</param>
    public Task<NoticeOverview> ChangeAddressesAsync(AddressChange change, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(change);
        return UserNoticesFlow.RunAsync(this, server => NoticeFlow.ChangeAsync(server, change), cancellation);
    }

    /// <summary>
    /// Has every server send a test mail to the user's present email addresses, at most once a day. Only the mail shows that warnings
    /// arrive. Needs only the login, and throws nothing for servers that fail. A server will write if it has a present address and no
    /// <see cref="ServerNotices.Problem"/>.
    /// </summary>
    /// <param name="cancellation">Cancels. Some servers may send their mail.</param>
    public Task<NoticeOverview> SendTestMailAsync(CancellationToken cancellation = default) =>
        UserNoticesFlow.RunAsync(this, NoticeFlow.SendTestMailAsync, cancellation);

    internal static void Require(bool holds, string message)
    {
        if (!holds)
        {
            throw new ArgumentException(message);
        }
    }

    private void RequireOwnerKeyServers(SecretBytes root)
    {
        ArgumentNullException.ThrowIfNull(root);
        Require(Custodians is not null && Vault is not null, "Custodians and Vault should be given");
    }

    private void RequireFit(NewKeyOptions options)
    {
        (NewKeyGoal goal, RootHolder holder, RootHolder next) = (options.Goal, options.Holder, options.NewHolder ?? options.Holder);
        bool makesKey = goal is NewKeyGoal.Theft or NewKeyGoal.Move;
        Require(Enum.IsDefined(goal) && options.Ask is not null, "Goal and Ask should be given");
        Require(next != holder || goal != NewKeyGoal.Move, "NewHolder should be another holder for a move");
        Require(
            next == holder || (makesKey && next != RootHolder.Service),
            "NewHolder should be the present holder, or for a new key not the service"
        );
        Require(holder != RootHolder.Own || options.Root is not null, "Root should be given for the holder Own");
        Require(next != RootHolder.Own || !makesKey || options.Ask!.NewFile is not null, "Ask.NewFile should be given for the holder Own");
        Require(Vault is null || !options.LeavesVaultOut, "Vault should be null with LeavesVaultOut");
        RequireLevel(holder, options.Ask!);
        RequireLevel(next, options.Ask!);
    }

    private void RequireLevel(RootHolder holder, NewKeyQuestions ask)
    {
        Require(Enum.IsDefined(holder), "a holder should be Custodians, Service or Own");
        Require(holder != RootHolder.Service || Service is not null, "Service should be given for this holder");
        Require(
            holder != RootHolder.Custodians || (Custodians is not null && ask.Secret is not null),
            "Custodians and Ask.Secret should be given for this holder"
        );
    }
}
