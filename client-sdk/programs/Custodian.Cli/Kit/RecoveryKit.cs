using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;
using Custodian.Vault;

namespace Custodian.Cli.Kit;

/// <summary>Everything that a person needs when this device is lost, except the secret. It holds no secret and no key.</summary>
/// <param name="Content">The custodians, for a program.</param>
/// <param name="Set">The custodians, for the person.</param>
/// <param name="Issuer">Where the person logs in; null if the custodians came without a login server.</param>
/// <param name="User">The name that the person logs in with; null if nobody is logged in.</param>
/// <param name="WayToLogIn">How the person logs in without this device; null if that was never said.</param>
/// <param name="FreshStart">The number for <c>--started-over</c>; null for the first key.</param>
/// <param name="Vault">The vault that the key opens; null if this device has none.</param>
internal sealed record RecoveryKit(
    KitContent Content,
    CustodianSet Set,
    string Fingerprint,
    string? Issuer,
    string? User,
    string? WayToLogIn,
    int? FreshStart,
    VaultPlace? Vault,
    DateOnly Made
)
{
    /// <summary>Gathers what this device knows.</summary>
    internal static RecoveryKit Of(FoundSet setup, StateFolder folder, VaultPlace? vault, DateOnly today)
    {
        (CustodianSet set, CustodianLogin? login) = setup.Copy.Parse();
        OpenIdUser? user = SavedLogin.User(folder, login);
        var account = SavedAccount.Last(folder, set.Id, login);
        return new RecoveryKit(
            new KitContent(SetSource.IsAddress(setup.Source) ? setup.Source : null, setup.Copy),
            set,
            setup.Copy.Fingerprint().OfAll,
            login?.Issuer,
            user?.Name,
            account?.WayToLogIn,
            account?.FreshStart,
            vault,
            today
        );
    }
}
