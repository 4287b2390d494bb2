using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>The pass of a made-up sheet, with its private key. It calls the vault without the SDK.</summary>
internal sealed class HeldPass(string name = "pass") : IDisposable
{
    private readonly SigningKey _key = SigningKey.Create(SHA256.HashData(Encoding.UTF8.GetBytes(name)));

    internal ObjectHash KeyHash => ObjectHash.Of(_key.PublicKey);

    /// <summary>A new pass for this key.</summary>
    internal SheetPass Of(Person owner, ObjectHash? change) =>
        new(owner.Account, change!.Value, SetId.Parse("set.sheet-2"), RecordId.Draw(), _key.PublicKey.ToArray(), 1_700_000_000_000);

    /// <summary>Has the owner sign and store it.</summary>
    internal async Task<string> AddAsync(Device owner)
    {
        string pass = Of(owner.Person, owner.Last).Sign(owner.Person.Signing);
        await owner.PutSlotAsync(pass);
        return pass;
    }

    internal string TokenFor(Person owner, DateTimeOffset now, string? audience = null) =>
        KeyToken.Sign(_key, audience ?? Person.Vault.Value, now, (owner.Account.Issuer, owner.Account.Subject));

    /// <summary>The holder, who has the owner's keys but no login.</summary>
    internal Device At(ServedVault vault, Device owner, TimeProvider? clock = null) =>
        new(vault.ClientWith(TokenFor(owner.Person, (clock ?? TimeProvider.System).GetUtcNow())), owner.Person)
        {
            Counter = owner.Counter,
            Last = owner.Last,
        };

    public void Dispose() => _key.Dispose();
}
