using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Client;

/// <summary>How a <see cref="CustodianClient"/> works. The client copies it when it is built; a later change has no effect.</summary>
/// <remarks>The client calls these functions and stores on any thread, even if you called it on the UI thread.</remarks>
public sealed class CustodianClientOptions
{
    private const int DefaultMaxAttempts = 10;

    /// <summary>Longer ones are refused here, and not by a timer in the middle of an operation.</summary>
    private static readonly TimeSpan s_longestTime = TimeSpan.FromHours(24);

    /// <summary>
    /// Gives the access token for one node: a JWT whose one audience is <see cref="Audience"/> of that node (protocol.md section 12).
    /// Required. Called before a node's first call of an operation, for several nodes at once, and again when the token is about to expire.
    /// All tokens must name the same user. The client sends nothing else, such as the whole answer of a token endpoint. If the function
    /// throws, the client goes on without that node.
    /// </summary>
    public Func<NodeId, CancellationToken, ValueTask<string>>? Token { get; set; }

    /// <summary>
    /// The <c>aud</c> of a node's token, as the node's setting <c>issuers:N:audience</c> has it. Default the node's name. Must differ from
    /// node to node: a token with another <c>aud</c> is not sent.
    /// </summary>
    public Func<NodeId, string> Audience { get; set; } = node => node.Value;

    /// <summary>
    /// The claim that names the user, as the nodes' setting <c>issuers:N:subject_claim</c> has it: <c>sub</c> or <c>oid</c>. Default
    /// <c>sub</c>. It enters the account's name, so never change it for users who have enrolled.
    /// </summary>
    public string SubjectClaim { get; set; } = "sub";

    /// <summary>
    /// The public keys of the nodes' audit logs. With them <see cref="CustodianClient.HistoryAsync"/> checks the nodes' signatures. Default
    /// null: it checks only that each log is consistent.
    /// </summary>
    public CustodianLogKeys? LogKeys { get; set; }

    /// <summary>How long a connection to a node may take after the DNS lookup. Default 5 s; more than zero, up to 24 h.</summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long a node may be silent during one attempt at one call, connecting included. The next attempt gets a new connection. The DNS
    /// lookup does not count, and neither does a transfer of at least 1 kB a second. Default 10 s; 10 ms to 24 h.
    /// </summary>
    public TimeSpan AttemptTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How often a call is sent again after a transient failure. Default 2; 0..10. A resend costs the user no attempt: it names the try it
    /// belongs to. A recovery that your app repeats is a new try, and can cost one.
    /// </summary>
    public int MaxRetries { get; set; } = 2;

    /// <summary>
    /// The wait before the first resend. It doubles each time, with jitter. If a node asks for a longer wait, that one counts, and up to
    /// half as long is added. A node that asks for more than 5 s is not asked again within the operation. Default 200 ms; up to 1 h.
    /// </summary>
    public TimeSpan RetryDelay { get; set; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// How long a recovery keeps resending a try that too few nodes have answered, if some node may have charged it. An outage that ends
    /// in this time then costs no attempt, but a failure takes longer. Default 1 minute; zero to 24 h.
    /// </summary>
    public TimeSpan OutageTimeout { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long <see cref="CustodianClient.PrepareRecoveryAsync"/> waits for slow nodes when enough others have answered. Slow nodes are
    /// still asked when the secret comes. Calls that get the secret at once wait only if a slow node could hold a newer record, or if no
    /// record can be tried yet. Default 500 ms; up to 24 h.
    /// </summary>
    public TimeSpan SlowNodeGrace { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How long a recovery waits for more nodes if enough have answered, but their answers do not give the key. After that it reports a
    /// wrong secret. Default 5 s; up to 24 h.
    /// </summary>
    public TimeSpan Patience { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How the user's secret of a new record is stretched. Default Argon2id with 64 MiB, 3 passes, 4 lanes (protocol.md section 5). With
    /// the default, a change after a recovery keeps the stretching of the former record if that costs more.
    /// </summary>
    public StretchingCost Stretching { get; set; } = StretchingCost.Default;

    /// <summary>
    /// How many wrong secrets in a row a new record takes before every node refuses. Default 10; 1..100. With 10, a record that replaces
    /// another one keeps a lower number. <see cref="EnrollOptions.MaxAttempts"/> sets the number for one record, also to 10.
    /// </summary>
    public int MaxAttempts { get; set; } = DefaultMaxAttempts;

    /// <summary>
    /// Let an enrolment succeed when threshold + 1 nodes have stored the record, though not all: it then survives one lost or lying node,
    /// and no more. If two devices make a user's first enrolment at the same moment, both may fail, and the user must then make a fresh
    /// start: see <see cref="CustodianClient.ForRestart"/>. Default false.
    /// </summary>
    public bool AllowPartialEnrolment { get; set; }

    /// <summary>
    /// Whether a secret that has opened a record is also tried at an older one with few attempts left. That may find another key under the
    /// same secret. But if the older record has another secret, each try uses up one of its attempts, and at last locks its key away. So
    /// set this only when the user asks: see <see cref="LeftoverReason.FewAttempts"/>. Default false: such a record is tried only while
    /// more than half of its attempts are left, and never with its last one.
    /// </summary>
    public bool TryOlderRecords { get; set; }

    /// <summary>
    /// Whether the set may be false, as after a change of it that nobody has confirmed. Such a set could make a record that is still needed
    /// look redundant. So recoveries, changes and <see cref="CustodianClient.RetireAsync"/> then destroy no record, and former secrets keep
    /// working. A deletion works as usual. Default false.
    /// </summary>
    public bool IsSetUnconfirmed { get; set; }

    /// <summary>
    /// Whether a new record may have a secret that is hard to type again or easy to guess. Default false: enrolments and changes refuse
    /// what <see cref="SecretAdvice.ThrowIfWeak"/> refuses. Set it only if your app has rules of its own. A secret that has recovered the
    /// key is never refused for this, so a renewal or a change can keep it.
    /// </summary>
    public bool AllowWeakSecret { get; set; }

    /// <summary>
    /// Decides whether to try a secret a second time, with U+FEFF at its start. Text editors write this character at the start of a file,
    /// and some stored records have it in their secret. So the client first tries the secret without it. The second try costs another
    /// attempt, after any delay. Default null: <see cref="WrongSecretException.AllowsSecondReading"/> decides. If too few attempts are left
    /// for both tries, the client does not ask, and tries once: with the character if the record is from before 2026-12-19.
    /// </summary>
    public Func<WrongSecretException, CancellationToken, ValueTask<bool>>? TryByteOrderMark { get; set; }

    /// <summary>
    /// Saves the owner key of each new record. Called after enough nodes have stored the record, and before the first node puts it into
    /// effect. So the owner key is safe if the device crashes later. Keep the former owner key until <see cref="EnrollResult.IsComplete"/>
    /// is true: a node that did not answer may still need it. If the function throws, the new record is deleted again. Default null: only
    /// the result has the owner key.
    /// </summary>
    public Func<NewOwnerKey, ValueTask>? KeepOwnerKey { get; set; }

    /// <summary>
    /// Remembers which tries this device made, so that a wrong secret of yesterday is not reported as somebody's guess. Default: in memory,
    /// for this client alone. An app that ends between two tries should use a <see cref="FileAttemptStore"/>, or a store of its own.
    /// </summary>
    public IAttemptStore AttemptStore { get; set; } = new MemoryAttemptStore();

    /// <summary>The clock and the timers. Default the system's.</summary>
    public TimeProvider TimeProvider { get; set; } = TimeProvider.System;

    /// <summary>Where the client logs. Default nowhere. No secret, token, share or account name is ever logged.</summary>
    public ILoggerFactory LoggerFactory { get; set; } = NullLoggerFactory.Instance;

    /// <summary>
    /// How the secret of a new record is stretched, given the record that it replaces; null for a first enrolment. Somebody who knew the
    /// former secret may have made that record, with little stretching. So only more than the default is kept.
    /// </summary>
    internal StretchingCost StretchingFor(Header? replaced) =>
        replaced is not null
        && Stretching == StretchingCost.Default
        && StretchingCost.Of(replaced.Kdf) is var former
        && former.Work > Stretching.Work
            ? former
            : Stretching;

    /// <summary>
    /// How many attempts a new record has, given the record that it replaces; null for a first enrolment. Only fewer than the default are
    /// kept, for the same reason.
    /// </summary>
    internal int MaxAttemptsFor(Header? replaced) =>
        replaced is not null && MaxAttempts == DefaultMaxAttempts ? Math.Min(MaxAttempts, replaced.MaxAttempts) : MaxAttempts;

    /// <summary>A copy for a few calls at once, which asks the app once for the token of each node.</summary>
    internal CustodianClientOptions WithTokensAskedOnce()
    {
        var copy = (CustodianClientOptions)MemberwiseClone();
        ConcurrentDictionary<NodeId, Lazy<Task<string>>> tokens = [];
        copy.Token = (node, cancellation) =>
            new(tokens.GetOrAdd(node, _ => new Lazy<Task<string>>(() => Token!(node, cancellation).AsTask())).Value);
        return copy;
    }

    /// <summary>A copy that has this function if <see cref="Token"/> is not set.</summary>
    internal CustodianClientOptions WithTokenOr(Func<NodeId, CancellationToken, ValueTask<string>> token)
    {
        var copy = (CustodianClientOptions)MemberwiseClone();
        copy.Token ??= token;
        return copy;
    }

    /// <summary>A copy that was checked.</summary>
    /// <exception cref="ArgumentException">An option is missing or out of range.</exception>
    internal CustodianClientOptions Checked()
    {
        if (Token is null)
        {
            throw new ArgumentException($"{nameof(Token)} is required: it gives the access token for a node");
        }

        if (SubjectClaim is not ("sub" or "oid"))
        {
            throw new ArgumentException($"{nameof(SubjectClaim)} is sub or oid");
        }

        ArgumentNullException.ThrowIfNull(Audience);
        ArgumentNullException.ThrowIfNull(AttemptStore);
        ArgumentNullException.ThrowIfNull(TimeProvider);
        ArgumentNullException.ThrowIfNull(LoggerFactory);
        ArgumentNullException.ThrowIfNull(Stretching);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(ConnectTimeout, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(ConnectTimeout, s_longestTime);
        ArgumentOutOfRangeException.ThrowIfLessThan(AttemptTimeout, TimeSpan.FromMilliseconds(10));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(AttemptTimeout, s_longestTime);
        ArgumentOutOfRangeException.ThrowIfNegative(MaxRetries);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(MaxRetries, 10);
        ArgumentOutOfRangeException.ThrowIfLessThan(RetryDelay, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(RetryDelay, TimeSpan.FromHours(1));
        ArgumentOutOfRangeException.ThrowIfLessThan(SlowNodeGrace, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(SlowNodeGrace, s_longestTime);
        ArgumentOutOfRangeException.ThrowIfLessThan(OutageTimeout, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(OutageTimeout, s_longestTime);
        ArgumentOutOfRangeException.ThrowIfLessThan(Patience, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Patience, s_longestTime);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxAttempts, Limits.MinAttempts);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(MaxAttempts, Limits.MaxAttempts);
        Stretching.ThrowIfOutOfRange();
        return (CustodianClientOptions)MemberwiseClone();
    }
}
