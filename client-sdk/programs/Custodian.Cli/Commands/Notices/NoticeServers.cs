using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State.Setup;
using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Notices;

/// <summary>
/// The servers that <c>custody notices</c> asks: custodians, a vault, or both. A service's nodes can stand for the custodians.
/// </summary>
internal sealed class NoticeServers
{
    private readonly VaultAccess _access = new();

    private readonly Option<bool> _vaultOnly = new("--vault-only")
    {
        Description = "ask no custodians, because you keep your key yourself",
    };

    /// <summary>Adds the options that name the servers.</summary>
    internal NoticeServers(Command command)
    {
        _access.AddServersTo(command);
        command.Add(_vaultOnly);
        string[] choices = ["--set", ServiceSet.OptionName, _vaultOnly.Name];
        command.RefuseIf(
            result => command.Options.Count(option => choices.Contains(option.Name) && result.GetResult(option) is { Implicit: false }) > 1,
            $"use only one of {string.Join(", ", choices)}"
        );
    }

    /// <param name="change">Null to read only.</param>
    /// <exception cref="CommandFailedException">The servers or the login cannot be found.</exception>
    internal Task<NoticeOverview> AskAsync(Caller caller, AddressChange? change, CancellationToken cancellation) =>
        AsksCustodians(caller) ? WithCustodiansAsync(caller, change, cancellation) : WithoutCustodiansAsync(caller, change, cancellation);

    private static async Task<NoticeOverview> AskAsync(
        Caller caller,
        UserServers servers,
        AddressChange? change,
        CancellationToken cancellation
    )
    {
        using IDisposable wait = caller.Reporter.Wait("your servers");
        return await (change is null ? servers.NoticesAsync(cancellation) : servers.ChangeAddressesAsync(change, cancellation));
    }

    /// <summary>A device that knows nothing takes this way too, and is told of <c>custody setup</c>.</summary>
    private bool AsksCustodians(Caller caller) =>
        !caller.Parsed.GetValue(_vaultOnly)
        && !_access.NamesService(caller.Parsed)
        && (
            _access.Custodians.NamesSet(caller.Parsed)
            || SavedSetup.Find(caller.Environment) is not null
            || (!_access.NamesVault(caller.Parsed) && !SavedVault.IsAny(caller.Environment))
        );

    private async Task<NoticeOverview> WithCustodiansAsync(Caller caller, AddressChange? change, CancellationToken cancellation)
    {
        await using ClientInput input = await _access.Custodians.ReadAsync(caller, isLoginNeeded: false, cancellation);
        await using KeyCommandContext call = await KeyCommandContext.OpenAsync(caller, input, freshStart: 0, adjust: null, cancellation);
        await using VaultForKeyCommand? vault = VaultForKeyCommand.Find(call, _access);
        return await AskAsync(caller, new UserServers { Custodians = call.Client, Vault = vault?.Options }, change, cancellation);
    }

    private async Task<NoticeOverview> WithoutCustodiansAsync(Caller caller, AddressChange? change, CancellationToken cancellation)
    {
        await using TokenSource tokens = _access.Tokens(caller);
        await using ClientInput? input = _access.NamesService(caller.Parsed) ? _access.ReadService(caller) : null;
        VaultOptions vault = _access.Options(caller, tokens);
        await using ServiceCustody? service = input is null
            ? null
            : await ServiceOpening.ConnectAsync(caller, input, vault.SubjectClaim, cancellation);
        UserServers servers = new() { Service = service, Vault = vault };
        return await tokens.AtVaultAsync(vault.Vault, () => AskAsync(caller, servers, change, cancellation), cancellation);
    }
}
