using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;
using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Reads the set file of a service that keeps the root, and finds the tokens for its nodes. The device never saves that set.</summary>
internal static class ServiceSet
{
    /// <summary>The option that names the file.</summary>
    internal const string OptionName = "--service";

    /// <param name="given">The tokens of the command line; null for the login of this device.</param>
    /// <exception cref="CommandFailedException">The file cannot be used, or there are no tokens.</exception>
    /// <exception cref="CustodianSetException">It is no usable set.</exception>
    internal static ClientInput Read(Caller caller, string path, TokenSource? given, VaultPlace vault)
    {
        SetInput service = ClientOptions.ReadSet(OptionName, path);
        SetCopy? setup = SavedSetup.Find(caller.Environment)?.Current;
        if (setup is not null)
        {
            RefuseCustodians(path, service.Set, setup.Parse().Set);
        }

        CustodianLogin? login = given is null ? BoundLogin(setup, service.Set) : LoginInput.Read(service, isNeeded: false, caller.Reporter);
        SavedVault.RefuseCustodian(service.Set, login, vault);
        TokenSource tokens = ContinuedTokens.Of(given, login ?? setup?.Parse().Login)
            ?? SavedLogin.Find(caller.Environment, login, caller.Reporter);
        return new ClientInput(service.Set, login, tokens, service.Files, State: null);
    }

    /// <summary>No fingerprint has confirmed this file. One node may serve both sets, but no other server may get its tokens.</summary>
    private static void RefuseCustodians(string path, CustodianSet service, CustodianSet custodians)
    {
        if (service.Id == custodians.Id)
        {
            throw CommandFailedException.Usage(
                $"{path} is the set of your custodians, not of a service",
                $"leave {OptionName} out: custody then asks for your secret"
            );
        }

        if (service.Nodes.Any(node => custodians.Nodes.Any(known => known.Id == node.Id && !IsSameServer(known, node))))
        {
            throw CommandFailedException.Usage(
                $"{path} cannot be used: another server would get the access tokens of one of your custodians",
                "do not use this file; tell the makers of the app"
            );
        }
    }

    private static bool IsSameServer(CustodianNode one, CustodianNode other) =>
        one.Address == other.Address
        && one.Pins.SequenceEqual(other.Pins)
        && one.Authorities.SequenceEqual(other.Authorities, (mine, its) => mine.RawDataMemory.Span.SequenceEqual(its.RawDataMemory.Span));

    /// <summary>A bound login signs a token for any node. Any other login has tokens only for the servers that it was made for.</summary>
    private static CustodianLogin BoundLogin(SetCopy? setup, CustodianSet service) =>
        setup is { Login: { } text } && setup.Parse().Login?.IsBound == true
            ? CustodianLogin.Parse(text, service)
            : throw CommandFailedException.Usage(
                "the login of this device has no tokens for the service",
                "name token files with --tokens, one for the vault and one for each node of the service"
            );
}
