using System.Collections.ObjectModel;
using System.Security.Cryptography;
using Custodian.Client.History;
using Custodian.Client.Operations;
using Custodian.Client.Stretching;

namespace Custodian.Client;

/// <summary>
/// Keeps a user's private key with several independent custodians, and gets it back on a new device with the user's secret.
/// </summary>
/// <remarks>
/// <para>
/// This is the lower level. Most apps begin with <c>CustodianAccount</c>, in the package Custodian.Vault.Client.
/// </para>
/// <para>
/// Build one client from the set of custodians and a function that gives access tokens, and keep it: it is thread-safe and holds the
/// connections.
/// </para>
/// <code>
/// CustodianSet custodians = CustodianSet.Load("custodians.json");
/// await using CustodianClient client = new(custodians, new CustodianClientOptions { Token = (node, ct) =&gt; tokens.ForAsync(node, ct) });
/// </code>
/// <para>
/// <b>Enrol.</b> The device encrypts the key under a recovery key, and splits the recovery key over the nodes, under the user's secret. No
/// node sees the key, the secret, or a share that it could use. The result has an owner key: keep it in the device's key store. If the user
/// forgets the secret, the owner key can replace or delete the record. It does not help anybody to guess the secret.
/// </para>
/// <code>
/// using EnrollResult enrolled = await client.EnrollAsync(privateKey, pin, new EnrollOptions { Label = "signing key" });
/// </code>
/// <para>
/// <b>Recover</b>, on a device that has nothing. Prepare while the user types, and show the attempts left beside the input field.
/// </para>
/// <code>
/// using RecoverySession session = await client.PrepareRecoveryAsync();
/// Show(session.AttemptsLeft, session.Delay);
/// using RecoverResult recovered = await session.RecoverAsync(pin);
/// recovered.PrivateKey.CopyTo(buffer);
/// </code>
/// <para>
/// The result comes as soon as threshold nodes have answered. <see cref="RecoverResult.Settlement"/> goes on and gives the attempts back;
/// disposing the client asynchronously waits for it. When
/// <see cref="RecoverResult.ForeignAttempts"/> is not empty, someone else was guessing: tell the user.
/// </para>
/// <para>
/// <b>Errors.</b> Exceptions that concern the user derive from <see cref="CustodyException"/> and say how each node fared:
/// <see cref="WrongSecretException"/>, <see cref="LockedException"/>, <see cref="TooFewNodesException"/>,
/// <see cref="TokenRejectedException"/>, <see cref="RecordNotFoundException"/>, <see cref="AlreadyEnrolledException"/> and others. Nodes
/// that lie are left out, and named as <see cref="NodeCondition.Faulty"/>.
/// </para>
/// <para>
/// <b>Change</b> the secret with <c>ChangeSecretAsync</c>; the key, or the nodes, with <c>ReplaceAsync</c>. The old secret or the new one
/// recovers at every instant. A change that fails may still take effect later, so keep the former key and the new one until a change or a
/// recovery has succeeded. If the secret then opens both, they are in <see cref="RecoverResult.OtherKeys"/>. When <see
/// cref="RecoverResult.MissingAt"/> names nodes, <see cref="RenewAsync"/> gives them a share again. To move to a set of another set_id,
/// recover with the client of the old set, enrol with that of the new one, and then delete with the old one.
/// </para>
/// <para>
/// <b>Leftovers.</b> No recovery destroys a record that may hold the only copy of another key. Tell the user of <see
/// cref="SettlementReport.Leftovers"/>: their secrets still work. <see cref="RetireAsync"/> and <see
/// cref="EnrollOptions.RemoveOtherRecords"/> remove them.
/// </para>
/// <para>
/// <b>Recovery sheets.</b> <see cref="BeginSheetAsync"/> makes a printed code that brings the key back after a wait, without the secret and
/// without the login. <see cref="SheetsAsync"/> shows the owner a claim, and <see cref="SheetHolder"/> is for whoever has the code.
/// </para>
/// <para>
/// <b>Weak secrets.</b> A weak new secret is refused, unless you set <see cref="CustodianClientOptions.AllowWeakSecret"/>. After a wrong
/// secret, <see cref="SecretAdvice.AfterWrong"/> names what they may have overlooked, such as a blank at the end.
/// </para>
/// <para>
/// Secrets are passed as spans and copied, before a method returns, into pinned memory that is zeroed; zero your own copies. Nothing here
/// retries a wrong secret, keeps one, or logs one.
/// </para>
/// </remarks>
public sealed partial class CustodianClient : IAsyncDisposable, IDisposable
{
    private readonly ClientCore _core;

    /// <summary>Builds a client. Nothing is connected before the first call.</summary>
    /// <param name="custodians">The set.</param>
    /// <param name="options">How to work; <see cref="CustodianClientOptions.Token"/> is required. Copied.</param>
    /// <exception cref="ArgumentException">An option is missing or out of range.</exception>
    public CustodianClient(CustodianSet custodians, CustodianClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(custodians);
        ArgumentNullException.ThrowIfNull(options);
        _core = new ClientCore(custodians, options);
    }

    internal CustodianClient(ClientCore core) => _core = core;

    /// <summary>The set.</summary>
    public CustodianSet Custodians => _core.Set;

    /// <summary>
    /// Connects, and asks the nodes what to show beside the secret's input field: attempts left, delay, nodes reached. Costs no attempt.
    /// </summary>
    /// <param name="progress">
    /// Told about each step, of the recovery too; may be called from any thread. Between the two calls, <see cref="RecoverySession.Nodes"/>
    /// shows the slow nodes.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The session, for the caller to dispose.</returns>
    /// <exception cref="RecordNotFoundException">The user has no record.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered to tell.</exception>
    /// <exception cref="TokenRejectedException">Too few nodes took the tokens.</exception>
    public Task<RecoverySession> PrepareRecoveryAsync(IProgress<CustodyProgress>? progress = null, CancellationToken cancellation = default)
    {
        _core.ThrowIfDisposed();
        return CallAsync(progress, operation => RecoverySession.PrepareAsync(operation, isShown: true, cancellation));
    }

    /// <summary>
    /// <see cref="PrepareRecoveryAsync"/> and <see cref="RecoverySession.RecoverAsync(ReadOnlySpan{char}, CancellationToken)"/> in one.
    /// </summary>
    /// <param name="secret">The user's secret. Copied before this returns.</param>
    /// <param name="progress">Told about each step; may be called from any thread.</param>
    /// <param name="cancellation">Cancels. Attempts that were sent stay charged until the next recovery.</param>
    /// <returns>The key, for the caller to dispose.</returns>
    /// <inheritdoc cref="RecoverySession.RecoverAsync(ReadOnlySpan{char}, CancellationToken)" path="/exception"/>
    public Task<RecoverResult> RecoverAsync(
        ReadOnlySpan<char> secret,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        SecretBytes utf8 = Normalise(secret);
        return CallAsync(progress, operation => RecoverAtOnceAsync(operation, utf8, awaitsSettlement: false, cancellation), utf8);
    }

    /// <summary>
    /// Tests whether the user still knows the secret. Does not return the key. The right secret gives all attempts back, and a wrong one
    /// costs an attempt.
    /// </summary>
    /// <inheritdoc cref="RecoverAsync(ReadOnlySpan{char}, IProgress{CustodyProgress}, CancellationToken)" path="/param"/>
    /// <inheritdoc cref="RecoverySession.RecoverAsync(ReadOnlySpan{char}, CancellationToken)" path="/exception"/>
    public Task<CheckResult> CheckAsync(
        ReadOnlySpan<char> secret,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        SecretBytes utf8 = Normalise(secret);
        return CallAsync(progress, operation => CheckAsync(operation, utf8, cancellation), utf8);
    }

    /// <summary>
    /// Asks every node what it holds of the user, and waits for all of them. Costs no attempt, and throws nothing for nodes that fail.
    /// </summary>
    /// <param name="progress">Told about each node; may be called from any thread.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="TokenRejectedException">The tokens name different users, or none does.</exception>
    public Task<AccountDescription> DescribeAsync(IProgress<CustodyProgress>? progress = null, CancellationToken cancellation = default) =>
        DescribeAfterAsync(recovered: null, progress, cancellation);

    /// <summary>
    /// Reads everything that happened to the user's records from the nodes' audit logs, and checks it. Costs no attempt, and throws nothing
    /// for nodes that fail. A node shows what happened at least a second or two ago.
    /// </summary>
    /// <param name="progress">Told about each node; may be called from any thread.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<AccountHistory> HistoryAsync(IProgress<CustodyProgress>? progress = null, CancellationToken cancellation = default) =>
        CallAsync(progress, operation => new HistoryFlow(operation).RunAsync(cancellation));

    /// <summary>
    /// Makes a client for a fresh start: the user forgot the secret and has no owner key, but the app still has the private key. It
    /// uses another account at the same nodes, with its own secret and its own attempts. The first record stays as it is. Enrol with the
    /// first number that <see cref="DescribeRestartsAsync"/> does not name.
    /// </summary>
    /// <param name="number">The number of the fresh start, 1..9.</param>
    /// <returns>The client. It uses the connections of this one: dispose it first.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The number is not 1..9.</exception>
    /// <exception cref="NotSupportedException">
    /// The set's name has more than 55 characters, or this client is itself one for a fresh start.
    /// </exception>
    public CustodianClient ForRestart(int number) => new(new ClientCore(_core, FreshStartSet(number), _core.Options));

    /// <summary>
    /// Asks every node for the accounts of the user's fresh starts. Costs no attempt. Anybody who can log in as the user can
    /// enrol there too. So an app must never try a secret at one of these accounts on its own: a thief who enrolled a guess would learn
    /// whether it was right. Show the user the dates, and try only the accounts that the user recognises.
    /// </summary>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>
    /// The account under each number. A number is left out if the nodes hold nothing there: the next fresh start can use it. All are left
    /// out if <see cref="ForRestart"/> is not supported.
    /// </returns>
    /// <exception cref="TokenRejectedException">The tokens name different users, or none does.</exception>
    public async Task<IReadOnlyDictionary<int, AccountDescription>> DescribeRestartsAsync(CancellationToken cancellation = default)
    {
        _core.ThrowIfDisposed();
        if (_core.Set.FreshStart(1) is null)
        {
            return ReadOnlyDictionary<int, AccountDescription>.Empty;
        }

        CustodianClientOptions options = _core.Options.WithTokensAskedOnce();
        var found = await Task.WhenAll(Enumerable.Range(1, SetId.MaxFreshStarts).Select(DescribeAsync)).ConfigureAwait(false);
        return found
            .Where(f => f.Account.Absence is not RecordNotFoundException { Remains: [] })
            .ToImmutableSortedDictionary(f => f.Number, f => f.Account);

        async Task<(int Number, AccountDescription Account)> DescribeAsync(int number)
        {
            await using CustodianClient client = new(new ClientCore(_core, FreshStartSet(number), options));
            return (number, await client.DescribeAsync(null, cancellation).ConfigureAwait(false));
        }
    }

    /// <summary>
    /// Waits for settlements that still run, and for enrolments and changes that store their record. Each ends by the timeouts of its
    /// calls. Then closes the connections.
    /// </summary>
    public ValueTask DisposeAsync() => _core.DisposeAsync();

    /// <summary>
    /// Closes the connections at once. Settlements that still run end, and attempts they had not given back stay used up. An enrolment or a
    /// change returns what it had reached: see <see cref="EnrollResult.IsInEffect"/>.
    /// </summary>
    public void Dispose() => _core.Dispose();

    private CustodianSet FreshStartSet(int number)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(number, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(number, SetId.MaxFreshStarts);
        return _core.Set.FreshStart(number)
            ?? throw new NotSupportedException($"users of the set {_core.Set.Id} cannot make a fresh start");
    }

    /// <exception cref="UnsupportedSecretException">The secret cannot be used.</exception>
    internal static SecretBytes Normalise(ReadOnlySpan<char> secret) =>
        UserSecret.TryNormalise(secret, out SecretBytes? utf8, out SecretProblem problem)
            ? utf8
            : throw new UnsupportedSecretException(problem);

    /// <summary>Makes a copy. If the source was disposed, zeroes the earlier copies and throws.</summary>
    /// <exception cref="ObjectDisposedException">The source was disposed.</exception>
    internal static T CopyOr<T>(Func<T> copy, params ReadOnlySpan<IDisposable> copied)
    {
        try
        {
            return copy();
        }
        catch
        {
            foreach (IDisposable secret in copied)
            {
                secret.Dispose();
            }

            throw;
        }
    }

    /// <summary>Recovers with a secret that is already typed, so it does not wait for slow nodes once a record can be tried.</summary>
    private static async Task<RecoverResult> RecoverAtOnceAsync(
        Operation operation,
        SecretBytes utf8,
        bool awaitsSettlement,
        CancellationToken cancellation
    )
    {
        using RecoverySession session = await RecoverySession.PrepareAsync(operation, isShown: false, cancellation).ConfigureAwait(false);
        return await session.RecoverAsync(utf8, awaitsSettlement, cancellation).ConfigureAwait(false);
    }

    private static async Task<CheckResult> CheckAsync(Operation operation, SecretBytes utf8, CancellationToken cancellation)
    {
        using RecoverySession session = await RecoverySession.PrepareAsync(operation, isShown: false, cancellation).ConfigureAwait(false);
        using RecoverResult recovered = await session.RecoverAsync(utf8, awaitsSettlement: true, cancellation).ConfigureAwait(false);
        SettlementReport settlement = await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        return new CheckResult
        {
            Record = recovered.Record,
            PrivateKeySha256 = SHA256.HashData(recovered.PrivateKey.Span),
            OtherKeys = [.. recovered.OtherKeys.Select(k => k.Record)],
            IsOlderRecord = recovered.IsOlderRecord,
            HasFormerRecord = recovered.HasFormerRecord,
            HasUnreadableRecord = recovered.HasUnreadableRecord,
            NewerRecordError = recovered.NewerRecordError,
            ForeignAttempts = settlement.ForeignAttempts,
            MissingAt = await session.FindLackingAsync(recovered, cancellation).ConfigureAwait(false),
            Settlement = settlement,
        };
    }

    /// <summary>
    /// Runs one operation, which reports to the caller's progress until it returns. Then zeroes <paramref name="secrets"/>, whatever
    /// happened.
    /// </summary>
    private async Task<T> CallAsync<T>(IProgress<CustodyProgress>? progress, Func<Operation, Task<T>> call, params IDisposable[] secrets)
    {
        GuardedProgress told = new(progress, _core.Log);
        try
        {
            return await told.DuringAsync(() => call(new Operation(_core, told))).ConfigureAwait(false);
        }
        finally
        {
            Array.ForEach(secrets, secret => secret.Dispose());
        }
    }
}
