using Custodian.Client;
using Custodian.Client.Testing;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>Tests in which Anna has three custodians, of which two are needed, and a vault with her passport.</summary>
public abstract class SheetOwnerTests : IAsyncLifetime
{
    private protected static readonly SheetOptions Drawer = new() { Kind = SheetKind.Drawer };

    private protected readonly SecretBytes _root = VaultRoots.Make(RootHolder.Custodians);
    private protected TestCustodians _nodes = null!;
    private protected People _people = null!;
    private protected VaultClient _anna = null!;
    private protected VaultItem _passport = null!;
    private protected UserServers _servers = null!;

    private protected TestVault Vault => _people.Vault;

    private protected GetSlotsResponse Slots => Vault.Memory.Account(new(Vault.Memory.Id, TestTokens.Issuer, "anna")).Slots.Read();

    public async ValueTask InitializeAsync()
    {
        (_nodes, _people) = (await TestCustodians.StartAsync(nodes: 3, threshold: 2), await People.StartAsync());
        _anna = await _people.DeviceOf("anna", root: BytesOf(_root));
        _passport = await People.PutAsync(_anna, "Passport", "P123");
        _servers = new UserServers { Custodians = _nodes.NewClient("anna"), Vault = Vault.OptionsFor("anna") };
    }

    public async ValueTask DisposeAsync()
    {
        await _servers.Custodians!.DisposeAsync();
        await _people.DisposeAsync();
        await _nodes.DisposeAsync();
        _root.Dispose();
    }

    private protected static byte[] BytesOf(SecretBytes secret)
    {
        byte[] bytes = new byte[secret.Length];
        secret.CopyTo(bytes);
        return bytes;
    }

    /// <summary>Options for another device of Anna's.</summary>
    private protected static CustodianClientOptions OptionsOf(string issuer, TimeProvider clock)
    {
        CustodianClientOptions options = TestCustodians.OptionsFor("anna");
        options.Token = (node, _) => ValueTask.FromResult(TestTokens.For(node.Value, "anna", issuer));
        options.TimeProvider = clock;
        return options;
    }

    private protected static string LastGroup(SheetCode code) => code.ToGroups()[^4..];

    /// <summary>Makes a sheet for the drawer.</summary>
    private protected async Task<(SheetSummary Sheet, string Code)> MakeAsync(SecretBytes? root = null, UserServers? servers = null)
    {
        await using UserSheetDraft draft = await (servers ?? _servers).BeginSheetAsync(root ?? _root, Drawer);
        return (await draft.FinishAsync(LastGroup(draft.Code)), draft.Code.ToGroups());
    }

    /// <summary>Makes a sheet on a device that knows no vault, so it has no pass.</summary>
    private protected Task<(SheetSummary Sheet, string Code)> MakeAtNodesAsync(SecretBytes? root = null) =>
        MakeAsync(root, new UserServers { Custodians = _servers.Custodians });

    /// <summary>Opens a sheet: at once with its owner's login, and else after a claim and the wait.</summary>
    private protected async Task<OpenedSheet> OpenAsync(string text, string? user = null)
    {
        using var code = SheetCode.Parse(text);
        await using SheetHolder holder = _nodes.NewHolder(code, user);
        if (!(await holder.CheckAsync()).CanOpen)
        {
            await holder.ClaimAsync();
            _nodes.LetTimePass(TimeSpan.FromDays(8));
        }

        return await holder.OpenAsync();
    }

    /// <summary>Opens the vault as a holder, whose device has no login.</summary>
    private protected Task<VaultClient> ReadWithAsync(OpenedSheet sheet) =>
        VaultClient.OpenWithSheetAsync(
            sheet,
            Vault.OptionsFor("nobody") with
            {
                Token = _ => throw new InvalidOperationException("no login"),
            }
        );

    /// <summary>Has nodes refuse calls; without methods, they answer again.</summary>
    private protected void Refuse(Range nodes, params string[] methods)
    {
        foreach (TestNode node in _nodes.Nodes.Take(nodes))
        {
            node.Scripted.Script.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), methods);
        }
    }
}
