using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Custodian.Client;
using Custodian.Vault;

namespace Custodian.Device;

/// <summary>
/// One visit of a person to an app with <see cref="CustodianAccount"/>. The current folder has <c>published/</c> and <c>tokens/</c>, and
/// gets what the device remembers. Each method returns what the person has seen, as JSON.
/// </summary>
internal static class Visit
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    internal static async Task<string> CreateAsync(string secret, string passport, string address)
    {
        await using CustodianAccount account = Open();
        await using UnlockedAccount unlocked = await account.CreateAsync(secret);
        using MemoryStream content = new(Encoding.UTF8.GetBytes(passport));
        await unlocked.Vault.PutAsync(content, new VaultCard("Passport", "text/plain"));
        await unlocked.Notices.ChangeAsync(new AddressChange { Add = [NoticeAddress.Parse(address)] });
        return await LookAroundAsync(unlocked, secret);
    }

    internal static async Task<string> UnlockAsync(string secret)
    {
        await using CustodianAccount account = Open();
        await using UnlockedAccount unlocked = await account.UnlockAsync(secret);
        return await LookAroundAsync(unlocked, secret);
    }

    /// <summary>Reads the passport, renews and confirms addresses if the app asks, and stays until the app has done its work.</summary>
    private static async Task<string> LookAroundAsync(UnlockedAccount unlocked, string secret)
    {
        IReadOnlyList<Attention> attention = await unlocked.AttentionAsync();
        using MemoryStream passport = new();
        await unlocked.Vault.GetAsync(unlocked.Vault.List().Single().Id, passport);
        if (attention.Any(entry => entry.Kind == AttentionKind.RenewalDue))
        {
            await unlocked.RenewAsync(secret);
        }

        if (attention.Any(entry => entry.Kind == AttentionKind.AddressesMissing) && await unlocked.Notices.ToConfirmAsync() is { } question)
        {
            await unlocked.Notices.ChangeAsync(new AddressChange { Add = question.Addresses });
        }

        await unlocked.IdleAsync();
        byte[] key = new byte[unlocked.Key.Length];
        unlocked.Key.CopyTo(key);
        return JsonSerializer.Serialize(
            new
            {
                key = Convert.ToHexStringLower(SHA256.HashData(key)),
                passport = Encoding.UTF8.GetString(passport.ToArray()),
                attention = attention.Select(entry => JsonNamingPolicy.CamelCase.ConvertName(entry.Kind.ToString())),
            }
        );
    }

    private static CustodianAccount Open() =>
        CustodianAccount.FromFiles(
            "published",
            async (server, cancellation) => await File.ReadAllTextAsync($"tokens/{server}.jwt", cancellation),
            new AccountOptions
            {
                StateFolder = "state",
                ConfigureNodes = nodes =>
                {
                    nodes.Stretching = new StretchingCost(19456, 1, 1);
                    nodes.ConnectTimeout = nodes.AttemptTimeout = nodes.SlowNodeGrace = nodes.Patience = Patience;
                    nodes.RetryDelay = TimeSpan.FromMilliseconds(1);
                },
                ConfigureVault = vault => vault with { ConnectTimeout = Patience, SilenceTimeout = Patience },
            }
        );
}
