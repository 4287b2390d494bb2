using Custodian.Client;

namespace Custodian.Vault.Unlocking;

/// <summary>Makes an account's clients and stores from the operator's published files.</summary>
internal static class PublishedFiles
{
    internal static UserServers Read(string folder, Func<string, CancellationToken, ValueTask<string>> token, AccountOptions options)
    {
        ArgumentNullException.ThrowIfNull(token);
        (CustodianSet? set, CustodianSet? service) = (Load("custodians.json", CustodianSet.Load), Load("service.json", CustodianSet.Load));
        VaultPlace? place = Load("vault.json", VaultPlace.Load);
        if (set is null && place is null)
        {
            throw new FileNotFoundException($"the folder {folder} should have custodians.json or vault.json");
        }

        VaultOptions? vault = place is null
            ? null
            : place.ToOptions(cancellation => token(place.Id.Value, cancellation)) with
            {
                LogKeys = Load("vault-keys.json", CustodianLogKeys.Load),
                Store = options.Store("vault"),
            };
        CustodianClientOptions nodes = new()
        {
            Token = (node, cancellation) => token(node.Value, cancellation),
            LogKeys = Load(CustodianLogKeys.FileName, CustodianLogKeys.Load),
            AttemptStore = options.StateFolder is { } state
                ? new FileAttemptStore(Path.Combine(state, "attempts"))
                : new MemoryAttemptStore(),
        };
        options.ConfigureNodes?.Invoke(nodes);
        return new()
        {
            Vault = vault is null ? null : options.ConfigureVault?.Invoke(vault) ?? vault,
            Custodians = set is null ? null : new(set, nodes),
            Service = service is null ? null : new(service, nodes),
        };

        T? Load<T>(string name, Func<string, T> load)
            where T : class
        {
            string path = Path.Combine(folder, name);
            try
            {
                return Path.Exists(path) ? load(path) : null;
            }
            catch (FormatException wrong)
            {
                throw new FormatException($"{path}: {wrong.Message}", wrong);
            }
        }
    }
}
