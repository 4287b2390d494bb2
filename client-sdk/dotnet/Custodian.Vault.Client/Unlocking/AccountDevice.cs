using System.Collections.Concurrent;
using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Access;
using Custodian.Client.Operations;
using Custodian.Client.Retirement;
using Custodian.Client.Secrets;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Unlocking;

/// <summary>One user's servers, and what this device remembers of the user. It has no key.</summary>
internal sealed class AccountDevice : IAsyncDisposable
{
    private readonly ConcurrentDictionary<int, CustodianClient> _clients = [];
    private readonly AccountLink _link;
    private readonly bool _allowsWeakSecret;

    internal AccountDevice(UserServers servers, AccountOptions options)
    {
        ArgumentNullException.ThrowIfNull(servers);
        UserServers.Require(servers.Custodians is not null || servers.Vault is not null, "Custodians or Vault should be given");

        // The two sets must differ. Otherwise the service's public secret would be tried at the custodians' records, and use up their
        // attempts.
        bool isSameSet =
            servers is { Custodians: { } own, Service: { } service } && own.Custodians.OwnId == service.Client.Custodians.OwnId;
        UserServers.Require(!isSameSet, "the set_id of the service should differ from that of the custodians");
        UserServers.Require(servers.Vault is null || options.OwnerKeyStore is null, "OwnerKeyStore is for an account without a vault");
        IsKeyRandom = options.IsKeyRandom;
        (Notes, _allowsWeakSecret) = (new(options.Store("notes.json")), options.AllowWeakSecret);
        OwnerKeys = servers.Vault is null ? new(options.OwnerKeyStore, options.IsKeyRandom, Notes) : null;
        Unfinished = new(Notes);

        // Each client checks separately that its tokens stay those of one user, because custodians, service and vault may each know the
        // user under another name.
        _link = new(
            new SingleUser(Tokens),
            Unfinished.NoteSuccessor,
            (record, nodes) => Notes.NoteHolders($"{record}", nodes),
            NoteMissedNodes
        );
        AccountLink atService = new(new SingleUser(Tokens), Unfinished.NoteSuccessor);
        Servers = new()
        {
            Custodians = servers.Custodians,
            Service = servers.Service is null ? null : new(servers.Service.Client.ForAccount(atService, allowsWeakSecret: true)),
            Vault = servers.Vault is null ? null : servers.Vault with { User = new(Tokens) },
            Progress = servers.Progress,
        };
    }

    internal UserServers Servers { get; }

    internal NoteStore Notes { get; }

    internal TokenCache Tokens { get; } = new();

    internal UnfinishedWork Unfinished { get; }

    /// <summary>Null if the app has a vault.</summary>
    internal AppOwnerKeys? OwnerKeys { get; }

    /// <inheritdoc cref="AccountOptions.IsKeyRandom"/>
    internal bool IsKeyRandom { get; }

    /// <summary>
    /// The number of the enrolment that the user has picked, if fresh starts have left several. It is saved on the device only after a
    /// recovery or enrolment has succeeded under it.
    /// </summary>
    internal int? ChosenStart { get; set; }

    internal int Start => ChosenStart ?? Notes.Read().Start ?? 0;

    internal bool HasCustodians => Servers.Custodians is not null;

    internal bool HasVault => Servers.Vault is not null;

    internal ServiceCustody Service => Servers.Service ?? throw new InvalidOperationException("the account has no service");

    internal VaultOptions Vault => Servers.Vault ?? throw new InvalidOperationException("the account has no vault");

    internal IProgress<CustodyProgress>? Progress => Servers.Progress;

    internal static ImmutableArray<KeptStart> Kept(IEnumerable<KeyValuePair<int, AccountDescription>> all) =>
        [.. all.Where(at => at.Value.Record is not null).Select(at => new KeptStart(at.Key, at.Value.Record!.Created))];

    internal CustodianClient Custodians(int start) =>
        _clients.GetOrAdd(start, number =>
            Servers.Custodians?.ForAccount(_link, _allowsWeakSecret, number)
            ?? throw new InvalidOperationException("the account has no custodians")
        );

    internal UserServers ServersAt(int start, bool withCustodians = true, bool withService = true) =>
        new()
        {
            Custodians = HasCustodians && withCustodians ? Custodians(start) : null,
            Service = withService ? Servers.Service : null,
            Vault = Servers.Vault,
            Progress = Progress,
            Tokens = Tokens,
        };

    internal DateTimeOffset Now => (Servers.Custodians?.Options.TimeProvider ?? TimeProvider.System).GetUtcNow();

    /// <summary>Switches to the enrolment whose secret the user has just typed, and notes its number and the time.</summary>
    internal void RememberStart(int start) =>
        Notes.Change(notes =>
        {
            ChosenStart = start;
            return notes with { Start = start, SecretTyped = Now };
        });

    internal void NoteLoginsToEnd(IReadOnlyDictionary<NodeId, LoginsEnded> nodes) =>
        Notes.Change(notes =>
            notes with
            {
                LoginsToEnd = [.. nodes.Where(at => at.Value == LoginsEnded.Failed).Select(at => at.Key.Value)],
            }
        );

    /// <summary>
    /// Ends the user's older logins at the custodians that failed to do so after a theft, and remembers which of them fail again.
    /// </summary>
    internal async Task EndLoginsLateAsync()
    {
        if (HasCustodians && Notes.Read().LoginsToEnd is [_, ..] names)
        {
            CustodianClient client = Custodians(Start);
            var nodes = client.Custodians.Nodes.Where(node => names.Contains(node.Id.Value));
            var outcomes = await client.EndLoginsAsync(nodes, CancellationToken.None).ConfigureAwait(false);
            NoteLoginsToEnd(outcomes.ToDictionary(at => at.Key, at => LockOut.ResultOf(at.Value)));
        }
    }

    internal async Task<AccountStarts> StartsAsync(CancellationToken cancellation)
    {
        AccountDescription first = await Custodians(0).DescribeAsync(null, cancellation).ConfigureAwait(false);
        var all = (await Custodians(0).DescribeRestartsAsync(cancellation).ConfigureAwait(false)).Prepend(new(0, first));

        // An enrolment number is taken even if only a few nodes hold a record under it. They are too few to recover a key, but would refuse
        // a new enrolment.
        var taken = all.Where(at => at.Value.Certain().Absence is not RecordNotFoundException { Remains: [] }).ToDictionary();
        return new(Start, Kept(taken), [.. Enumerable.Range(0, SetId.MaxFreshStarts + 1).Except(taken.Keys)]);
    }

    /// <summary>The number for a fresh start: that of an unfinished one, or else the lowest that is free.</summary>
    internal async Task<int> FreeStartAsync(CancellationToken cancellation) =>
        Unfinished.FailedCall is { FreshStart: int start } own
        && await own.FindAsync(Custodians(start), cancellation).ConfigureAwait(false) is not null
            ? start
        : (await StartsAsync(cancellation).ConfigureAwait(false)).Free is [int lowest, ..] ? lowest
        : throw new AccountException(AccountProblem.NoFreeStart);

    /// <summary>Whether it is certain that the custodians keep no key under the enrolment number that this device uses.</summary>
    internal async Task<bool> LacksRecordAsync(CancellationToken cancellation)
    {
        if (!HasCustodians)
        {
            return true;
        }

        try
        {
            using RecoverySession session = await Custodians(Start).PrepareRecoveryAsync(null, cancellation).ConfigureAwait(false);
            return false;
        }
        catch (CustodyException failure)
        {
            return failure is RecordNotFoundException;
        }
    }

    /// <summary>Asks the service's nodes for the user's record. Throws if their answers leave it unknown whether a record exists.</summary>
    internal async Task<AccountDescription> DescribeServiceAsync(CancellationToken cancellation)
    {
        AccountDescription kept = await Service.DescribeAsync(null, cancellation).ConfigureAwait(false);
        return kept.Doubt is { } doubt ? throw AccountException.OfService(doubt) : kept;
    }

    /// <summary>
    /// Renews the service's record if that is due, and disposes the recovery. The user is never asked, because users do not manage the
    /// service's nodes.
    /// </summary>
    internal async Task RenewAtServiceAsync(RecoverResult recovered)
    {
        using RecoverResult owned = recovered;
        SettlementReport settled = await owned.Settlement.ConfigureAwait(false);

        // If nodes have left the service's set, the record is renewed however much the set has changed. With custodians, a large change
        // needs the user's consent, but the service knows the key anyway.
        bool haveNodesLeft = owned.Record.Participants.Except(Service.Client.Custodians.Participants.Select(node => node.Id)).Any();
        bool isCrowded = 1 + settled.Leftovers.Length >= RenewalRule.MostRecordsForNodeReports;
        if (settled.MayRenewalBeDue && !haveNodesLeft)
        {
            (await Service.Client.RenewForAsync(RenewalCause.Due, owned, NewSecret.Public).ConfigureAwait(false)).Dispose();
        }
        else if (haveNodesLeft || (!owned.MissingAt.IsEmpty && !isCrowded))
        {
            (await Service.Client.RenewAsync(owned, NewSecret.Public).ConfigureAwait(false)).Dispose();
        }
    }

    /// <summary>The state of the user's account as the vault reports it, unverified; null if the app has no vault.</summary>
    internal async Task<Protocol.Wire.AccountState?> DescribeVaultAsync(CancellationToken cancellation)
    {
        using VaultCalls? calls = HasVault ? new(Vault) : null;
        return calls is null ? null : await calls.StateAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Whether the key, byte for byte, opens the user's vault or a vault that a reset has replaced. Also true if the user has no vault.
    /// </summary>
    internal async Task<bool> FitsVaultAsync(SecretBytes key, CancellationToken cancellation)
    {
        ShownKeyrings? shown = HasVault ? await ShownKeyrings.AskAsync(Vault, cancellation).ConfigureAwait(false) : null;
        using SecretBytes? fitting = shown?.SpellingOfAny(key);
        return shown is null or { Present: [] } || fitting?.FixedTimeEquals(key) == true;
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_clients.Values.Select(client => client.DisposeAsync().AsTask())).ConfigureAwait(false);
        await (Servers.Service?.DisposeAsync().AsTask() ?? Task.CompletedTask).ConfigureAwait(false);
    }

    private void NoteMissedNodes(RecordId record, ImmutableArray<NodeId> missed) =>
        Notes.Change(notes => notes with { Missed = missed.IsEmpty ? null : new($"{record}", [.. missed.Select(node => node.Value)]) });
}
