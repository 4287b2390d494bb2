using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Vault.Sheets;

namespace Custodian.Vault;

/// <summary>
/// A recovery sheet that is being made, with its pass and the addresses for notices. Print its <see cref="Code"/>, ask for the code's last
/// group from the paper, and call <see cref="FinishAsync"/>. No server has anything before that. Make one call at a time, and dispose the
/// draft before the custodians' client.
/// </summary>
public sealed class UserSheetDraft : IAsyncDisposable
{
    private readonly UserServers _servers;
    private readonly SheetDraft _draft;
    private readonly SecretBytes _root;
    private readonly AddressChange? _addresses;

    /// <summary>The sheet, once every node has it. From then on the vault may have its pass.</summary>
    private SheetSummary? _stored;
    private bool _isFinished;
    private bool _isDisposed;

    private UserSheetDraft(UserServers servers, SheetDraft draft, SecretBytes root, AddressChange? addresses, NoticeOverview notices)
    {
        (_servers, _draft, _root, _addresses, Notices) = (servers, draft, root, addresses, notices);
        NotTelling =
        [
            .. Counting(servers, notices.Servers)
                .Where(node => node.Role == ServerRole.Custodian && !WillTell(node))
                .Select(node => NodeId.Parse(node.Name)),
        ];
    }

    /// <inheritdoc cref="SheetDraft.Code"/>
    public SheetCode Code => _draft.Code;

    /// <inheritdoc cref="SheetSummary.Number"/>
    public int Number => _draft.Number;

    /// <inheritdoc cref="SheetStanding.Kind"/>
    public SheetKind Kind => _draft.Kind;

    /// <inheritdoc cref="SheetStanding.Wait"/>
    public TimeSpan Wait => _draft.Wait;

    /// <inheritdoc cref="SheetDraft.SheetLabel"/>
    public string? SheetLabel => _draft.SheetLabel;

    /// <summary>How each server told the user when the draft began.</summary>
    public NoticeOverview Notices { get; }

    /// <summary>
    /// The custodians who will not tell the user of a claim, even with the new addresses. Unless there are none, warn the user before they
    /// print.
    /// </summary>
    public ImmutableArray<NodeId> NotTelling { get; }

    private PassFlow Passes => new(_servers.Vault, _root);

    /// <summary>Stores the sheet, then its pass, and then the addresses. If that fails, call it again: the printed page stays the same.</summary>
    /// <param name="lastGroup">The code's last four characters, as the person has typed them from the paper.</param>
    /// <param name="cancellation">Cancels. Some servers may have done their part.</param>
    /// <returns>The sheet, as it was stored.</returns>
    /// <exception cref="MistypedSheetCodeException">That is not the last group. Nothing was sent.</exception>
    /// <exception cref="TooFewNodesException">A node has not stored the sheet, or a server has not taken the addresses.</exception>
    /// <exception cref="TokenRejectedException">A node does not take the login.</exception>
    /// <exception cref="SheetRefusedException">Another sheet has got the number.</exception>
    /// <exception cref="VaultException">The vault has not stored the pass.</exception>
    /// <exception cref="InvalidOperationException">The draft was given up.</exception>
    public Task<SheetSummary> FinishAsync(ReadOnlySpan<char> lastGroup, CancellationToken cancellation = default) =>
        GoOnAsync(_draft.FinishAsync(lastGroup, cancellation), cancellation);

    /// <summary>Deletes sheet and pass, also of a finished sheet. The printed page is void. The addresses stay. It can be repeated.</summary>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    public async Task<UserSheetChange> GiveUpAsync(CancellationToken cancellation = default) =>
        new(
            await _draft.GiveUpAsync(cancellation).ConfigureAwait(false),
            await PassFlow
                .TryAsync(() => Passes.RemoveAsync(_stored is null ? [] : [_stored], cancellation), cancellation)
                .ConfigureAwait(false)
        );

    /// <summary>Gives the sheet up unless it is finished, and zeroes the code and the root.</summary>
    public async ValueTask DisposeAsync()
    {
        bool isLeftHalf = !_isDisposed && !_isFinished && _stored is not null;
        _isDisposed = true;
        try
        {
            await (isLeftHalf ? GiveUpAsync(CancellationToken.None) : Task.CompletedTask).ConfigureAwait(false);
        }
        finally
        {
            _root.Dispose();
            await _draft.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>See <see cref="UserServers.BeginSheetAsync"/>. Everything that can be checked is checked here, before the user prints.</summary>
    internal static async Task<UserSheetDraft> BeginAsync(
        UserServers servers,
        SecretBytes anySpelling,
        SheetOptions options,
        AddressChange? addresses,
        CancellationToken cancellation
    )
    {
        (VaultSession? opened, SecretBytes spelling) = await new PassFlow(servers.Vault, anySpelling)
            .OpenAsync(cancellation)
            .ConfigureAwait(false);
        using VaultSession? session = opened;
        using SecretBytes root = spelling;
        session?.RequireWritable();
        NoticeOverview notices = await servers.NoticesAsync(cancellation).ConfigureAwait(false);
        if (
            addresses is not null
            && Counting(servers, notices.Servers).FirstOrDefault(at => at.SendsMail && addresses.ApplyTo(at.Present) is null) is { } full
        )
        {
            throw new ArgumentException($"{full.Name} would get more than two addresses; remove one", nameof(addresses));
        }

        SheetOptions chosen = IsMade(root) ? options with { KeyIsRandom = true } : options;
        SheetDraft draft = await servers.Custodians!.BeginSheetAsync(root.Span, chosen, cancellation).ConfigureAwait(false);
        if (session is not null && (session.Account.Issuer, session.Account.Subject) != (draft.Issuer, draft.Subject))
        {
            // The holder finds the vault by the login in the sheet.
            await draft.DisposeAsync().ConfigureAwait(false);
            throw VaultException.NoToken("it names another user than the custodians' tokens, so no sheet could open this vault");
        }

        return new UserSheetDraft(servers, draft, new SecretBytes(root.Span), addresses, notices);
    }

    /// <summary>An editor may have changed the line ends of a root before the vault began under it.</summary>
    private static bool IsMade(SecretBytes root)
    {
        using var spellings = RootSpellings.Of(root.Span);
        return spellings.All.Any(spelling => VaultRoots.MadeFor(spelling) is not null);
    }

    /// <summary>A service's nodes have no sheets, and retired nodes get no new one.</summary>
    private static IEnumerable<ServerNotices> Counting(UserServers user, IEnumerable<ServerNotices> servers) =>
        servers.Where(server =>
            server.Role == ServerRole.Vault
            || (server.Role == ServerRole.Custodian && user.Custodians!.Custodians.Participants.Any(node => node.Id.Value == server.Name))
        );

    private bool WillTell(ServerNotices node) =>
        node.HasWebhook || (node.SendsMail && (_addresses?.ApplyTo(node.Present) ?? node.Present).Any());

    /// <summary>A crash after the nodes' part leaves a sheet without its pass. The next device that tidies up adds it.</summary>
    private async Task<SheetSummary> GoOnAsync(Task<SheetSummary> atNodes, CancellationToken cancellation)
    {
        SheetSummary sheet = _stored = await atNodes.ConfigureAwait(false);
        await Passes.AddAsync(sheet, cancellation).ConfigureAwait(false);
        if (_addresses is not null)
        {
            NoticeOverview changed = await _servers.ChangeAddressesAsync(_addresses, cancellation).ConfigureAwait(false);
            if (Counting(_servers, changed.Failed).ToArray() is [_, ..] failed)
            {
                int needed = Counting(_servers, changed.Servers).Count();
                throw new TooFewNodesException(
                    needed,
                    needed - failed.Length,
                    failed.ToDictionary(at => NodeId.Parse(at.Name), at => at.Outcome)
                );
            }
        }

        _isFinished = true;
        return sheet;
    }
}
