using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Operations;
using Custodian.Client.Secrets;

namespace Custodian.Client;

/// <content>What the account and the walk to a new key (new-key.md) need beyond the public methods. Both are in the vault's SDK.</content>
public sealed partial class CustodianClient
{
    internal CustodianClientOptions Options => _core.Options;

    /// <summary>A client with other options, for the first key or a fresh start, over the same connections. Dispose it first.</summary>
    internal CustodianClient With(Action<CustodianClientOptions> change, int start = 0)
    {
        CustodianClientOptions options = Options.Checked();
        change(options);
        return new(start == 0 ? new ClientCore(_core, Custodians, options) : FreshStartCore(start, options));
    }

    /// <summary>Asks what the nodes hold, and uses what a recovery has proved about the records.</summary>
    internal Task<AccountDescription> DescribeAfterAsync(RecoverResult? recovered, CancellationToken cancellation) =>
        CallAsync(progress: null, told => _flows.DescribeAsync(recovered, told, cancellation));

    /// <summary>Renews a record if the rule allows that unasked. It asks the nodes again before it decides.</summary>
    /// <exception cref="CustodyException">It cannot be made now, and the record stays.</exception>
    internal async Task RenewUnaskedAsync(RecoverResult recovered, ReadOnlyMemory<char> secret, bool sawDepositFail = false)
    {
        using CustodianClient unasked = With(options => (options.IsUnasked, options.SawDepositFail) = (true, sawDepositFail));
        (await unasked.RenewAsync(recovered, secret.Span).ConfigureAwait(false)).Dispose();
    }

    /// <summary>Deletes a recovered record, and the former ones at nodes that have missed a change. It can be repeated.</summary>
    internal Task<DeleteResult> DeleteRecoveredAsync(
        RecoverResult recovered,
        IProgress<CustodyProgress>? progress,
        CancellationToken cancellation
    ) => CallAsync(progress, async told =>
        {
            using OwnerKeyRing owners = recovered.Owners();
            Operation operation = new(_core, told);
            AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
            return await new Removal(operation, view.WithStrays(), owners).RunAsync(cancellation).ConfigureAwait(false);
        });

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
    /// <param name="nodes">How each node has fared.</param>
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
    /// <exception cref="UnsupportedSecretException">It cannot be used.</exception>
    /// <exception cref="ArgumentException">It opens the former record.</exception>
    internal async Task RequireNewSecretAsync(ReadOnlyMemory<char> secret, RecoverResult? former, CancellationToken cancellation)
    {
        NewSecret.Normalise(secret.Span, _core.Options.AllowWeakSecret).Dispose();
        if (former is not null && await IsSecretOfAsync(former, secret, cancellation).ConfigureAwait(false))
        {
            throw new ArgumentException("the new secret is the same as the present one", nameof(secret));
        }
    }

    /// <summary>Checks a secret that is typed a second time, before a new record depends on it.</summary>
    /// <exception cref="ArgumentException">It did not open the recovered record.</exception>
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
