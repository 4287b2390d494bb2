using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Secrets;

namespace Custodian.Client;

/// <content>The internal methods that the vault's SDK needs for its account classes, and to replace a key (new-key.md).</content>
public sealed partial class CustodianClient
{
    internal CustodianClientOptions Options => _core.Options;

    /// <summary>
    /// Makes a client with changed options that shares this client's connections. <paramref name="start"/> selects one of the user's
    /// enrolments: 0 for the first, or the number that they got when they started over. Dispose the new client before this client.
    /// </summary>
    internal CustodianClient With(Action<CustodianClientOptions> change, int start = 0)
    {
        CustodianClientOptions options = Options.Checked();
        change(options);
        return new(start == 0 ? new ClientCore(_core, Custodians, options) : FreshStartCore(start, options));
    }

    /// <summary>Asks what the nodes hold, and uses what a recovery has proved about the records.</summary>
    internal Task<AccountDescription> DescribeAfterAsync(RecoverResult? recovered, CancellationToken cancellation) =>
        CallAsync(progress: null, told => _flows.DescribeAsync(recovered, told, cancellation));

    /// <summary>Asks for the records and the history at once, with one token for each node.</summary>
    internal Task<(AccountDescription, AccountHistory)> DescribeWithHistoryAsync(CancellationToken cancellation) =>
        CallAsync(progress: null, told => _flows.DescribeWithHistoryAsync(told, cancellation));

    /// <summary>
    /// Renews a record without the user's request, if the renewal rule allows that. It asks the nodes again before it decides.
    /// </summary>
    /// <exception cref="CustodyException">The renewal is not possible now. The present record stays.</exception>
    internal async Task RenewUnaskedAsync(RecoverResult recovered, ReadOnlyMemory<char> secret, bool sawDepositFail = false)
    {
        using CustodianClient unasked = With(options => (options.IsUnasked, options.SawDepositFail) = (true, sawDepositFail));
        (await unasked.RenewAsync(recovered, secret.Span).ConfigureAwait(false)).Dispose();
    }

    /// <summary>Has each node refuse the user's logins that are older than this client's. Throws nothing for nodes that fail.</summary>
    internal Task<KeyValuePair<NodeId, NodeOutcome>[]> EndLoginsAsync(IEnumerable<CustodianNode> nodes, CancellationToken cancellation) =>
        CallAsync(progress: null, told =>
        {
            Operation operation = new(_core, told);
            return Task.WhenAll(
                nodes.Select(async node =>
                    KeyValuePair.Create(node.Id, (await operation.EndLoginsAsync(node.Id, cancellation).ConfigureAwait(false)).Outcome)
                )
            );
        });

    /// <summary>Why a new record could not be stored now; null if enough nodes have answered.</summary>
    /// <param name="nodes">The outcome of the last call to each node.</param>
    /// <param name="isDeletion">Whether the record is to be deleted instead. An account needs every present node for that.</param>
    internal CustodyException? FindShortage(IReadOnlyDictionary<NodeId, NodeOutcome> nodes, bool isDeletion = false)
    {
        if (Options.IsOfAccount)
        {
            return ChangeRule.Shortage(Custodians, nodes, isDeletion ? Custodians.Participants.Length : Options.NodesNeeded(Custodians));
        }

        int needed = Options.NodesNeeded(Custodians);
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
        return await CallAsync(progress: null, told =>
                ClientFlows.IsSecretOfAsync(new Operation(_core, told), recovered, given, cancellation)
            )
            .ConfigureAwait(false);
    }
}
