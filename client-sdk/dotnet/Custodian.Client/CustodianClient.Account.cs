using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.History;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Retirement;
using Custodian.Client.Secrets;

namespace Custodian.Client;

/// <content>The internal methods that the vault's SDK needs for its account classes, and to replace a key (new-key.md).</content>
public sealed partial class CustodianClient
{
    internal CustodianClientOptions Options => _core.Options;

    /// <inheritdoc cref="ClientCore.IsOfAccount"/>
    internal bool IsOfAccount => _core.IsOfAccount;

    /// <summary>How many present nodes must store a new record.</summary>
    internal int NodesNeeded => EnrolmentFlow.NodesNeeded(_core);

    /// <summary>Makes an account's client, which shares this client's connections. Dispose the new client before this client.</summary>
    /// <param name="account">The account's user, and what its device notes.</param>
    /// <param name="allowsWeakSecret">Replaces <see cref="CustodianClientOptions.AllowWeakSecret"/>.</param>
    /// <param name="start">The user's enrolment: 0 for the first, or the number of a fresh start.</param>
    internal CustodianClient ForAccount(AccountLink account, bool allowsWeakSecret, int start = 0)
    {
        CustodianClientOptions options = Options.Checked();
        options.AllowWeakSecret = allowsWeakSecret;
        return new(new ClientCore(_core, start == 0 ? Custodians : FreshStartSet(start), options) { Account = account });
    }

    /// <summary>Makes the holder of one of the user's own sheets. It accepts only the tokens that this client accepts.</summary>
    internal SheetHolder HolderOf(SheetCode code) => new(Custodians, code, Options, _core.Account);

    /// <summary>Enrols a key, unless <paramref name="check"/> throws for the user's records. Both share one round of Describes.</summary>
    internal Task<EnrollResult> CheckAndEnrollAsync(
        Func<AccountDescription, Task> check,
        SecretBytes key,
        ReadOnlyMemory<char> secret,
        EnrollOptions options,
        IProgress<CustodyProgress>? progress,
        CancellationToken cancellation
    ) => CallAsync(progress, async operation =>
        {
            AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
            await check(Leftovers.Describe(operation, view, recovered: null)).ConfigureAwait(false);
            using KeyMaterial material = KeyMaterial.CopyNew(key.Span, options);
            using SecretBytes utf8 = NormaliseNewOr(material, secret.Span);
            return await FirstEnrolment.RunAsync(operation, view, material, utf8, cancellation).ConfigureAwait(false);
        });

    /// <summary>Asks what the nodes hold, and uses what a recovery has proved about the records.</summary>
    internal Task<AccountDescription> DescribeAfterAsync(
        RecoverResult? recovered,
        IProgress<CustodyProgress>? progress,
        CancellationToken cancellation
    ) =>
        CallAsync(progress, async operation =>
            Leftovers.Describe(operation, await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false), recovered)
        );

    /// <summary>Asks for the records and the history at once, with one token for each node.</summary>
    internal Task<(AccountDescription, AccountHistory)> DescribeWithHistoryAsync(CancellationToken cancellation) =>
        CallAsync(progress: null, async operation =>
        {
            Task<AccountView> view = AccountQuery.AskAllAsync(operation, cancellation);
            AccountHistory history = await new HistoryFlow(operation).RunAsync(cancellation).ConfigureAwait(false);
            return (AccountReading.Describe(operation, await view.ConfigureAwait(false)), history);
        });

    /// <summary>Has each node refuse the user's logins that are older than this client's. Throws nothing for nodes that fail.</summary>
    internal Task<KeyValuePair<NodeId, NodeOutcome>[]> EndLoginsAsync(IEnumerable<CustodianNode> nodes, CancellationToken cancellation) =>
        CallAsync(progress: null, operation =>
            Task.WhenAll(
                nodes.Select(async node =>
                    KeyValuePair.Create(node.Id, (await operation.EndLoginsAsync(node.Id, cancellation).ConfigureAwait(false)).Outcome)
                )
            )
        );

    /// <summary>Why a new record could not be stored now; null if enough nodes have answered.</summary>
    /// <param name="nodes">The outcome of the last call to each node.</param>
    /// <param name="isDeletion">Whether the record is to be deleted instead. An account needs every present node for that.</param>
    internal CustodyException? FindShortage(IReadOnlyDictionary<NodeId, NodeOutcome> nodes, bool isDeletion = false)
    {
        if (IsOfAccount)
        {
            return ChangeRule.Shortage(Custodians, nodes, isDeletion ? Custodians.Participants.Length : NodesNeeded);
        }

        int needed = NodesNeeded;
        int ready = Custodians.Participants.Count(node => nodes[node.Id].Condition == NodeCondition.Answered);
        return ready >= needed ? null
            : nodes.Values.Count(MissingRecordReason.IsTokenTrouble) >= needed - ready
                ? new TokenRejectedException("too few nodes take the access tokens", nodes)
            : new EnrollmentRefusedException(needed, ready, retryAfter: null, nodes)
            {
                IsEnoughForPartialEnrolment =
                    ready >= Majority.ToActivate(Custodians.Participants.Length, Custodians.Threshold, allowPartial: true),
            };
    }

    /// <summary>Checks a new secret before anything depends on it.</summary>
    /// <param name="secret">The new secret.</param>
    /// <param name="former">The recovery of the record that it replaces; null if there is none.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="UnsupportedSecretException">The secret is not acceptable as a new secret.</exception>
    /// <exception cref="ArgumentException">The new secret is the same as the former secret.</exception>
    internal async Task RequireNewSecretAsync(ReadOnlyMemory<char> secret, RecoverResult? former, CancellationToken cancellation)
    {
        NewSecret.Normalise(secret.Span, _core.Options.AllowWeakSecret).Dispose();
        if (former is not null && await IsSecretOfAsync(former, secret, cancellation).ConfigureAwait(false))
        {
            throw new ArgumentException("the new secret is the same as the present one", nameof(secret));
        }
    }

    /// <summary>Checks a secret that is typed a second time, before a new record depends on it.</summary>
    /// <exception cref="ArgumentException">The secret differs from the secret that opened the recovered record.</exception>
    internal async Task RequireSecretOfAsync(RecoverResult recovered, ReadOnlyMemory<char> secret, CancellationToken cancellation)
    {
        if (!await IsSecretOfAsync(recovered, secret, cancellation).ConfigureAwait(false))
        {
            throw new ArgumentException("the secret is not the one that recovered the key", nameof(secret));
        }
    }

    private async Task<bool> IsSecretOfAsync(RecoverResult recovered, ReadOnlyMemory<char> secret, CancellationToken cancellation)
    {
        using SecretBytes given = Normalise(secret.Span);
        return await CallAsync(progress: null, operation => SecretComparison.HasOpenedAsync(operation, recovered, given, cancellation))
            .ConfigureAwait(false);
    }
}
