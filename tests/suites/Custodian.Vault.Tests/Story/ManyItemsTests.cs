using System.Diagnostics;
using Custodian.Vault.Accounts;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>The SDK and the real service with as many items as an account can have.</summary>
[Trait("Stage", "vault")]
public sealed class ManyItemsTests(ITestOutputHelper output) : IDisposable
{
    private const int Attributes = 10_000;
    private const int InOneChange = 1000;
    private const int UploadsAtOnce = 16;

    private readonly VaultFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task ReplaceKeys_OfTenThousandItems_KeepsThemAll()
    {
        string[] limits = ["limits:account_rate=0", "limits:address_rate=0"];
        await using ServedVault vault = await ServedVault.StartAsync(_folder, clock: null, limits);
        await FillAsync(vault);
        using VaultClient anna = await MeasureAsync("a new device opens the account", () => OpenAsync(vault));
        await MeasureAsync("all keys are replaced", async () =>
        {
            await anna.ReplaceKeysAsync();
            return true;
        });
        using VaultClient laptop = await MeasureAsync("another new device opens it", () => OpenAsync(vault));
        Assert.Equal(Attributes, laptop.List().Count);
        Assert.Equal(anna.List(), laptop.List());
        Assert.Equal("P123", await People.ReadAsync(laptop, laptop.List().Single(item => item.Card.Name == "Passport")));
    }

    private static Task<VaultClient> OpenAsync(ServedVault vault) => VaultClient.OpenAsync(People.RootOf("anna"), vault.OptionsFor("anna"));

    /// <summary>Stores one real item, and the others with contents that nobody reads.</summary>
    private static async Task FillAsync(ServedVault vault)
    {
        using (VaultClient anna = await OpenAsync(vault))
        {
            await People.PutAsync(anna, "Passport", "P123");
        }

        using VaultSession session = await AccountOpening.OpenAsync(People.RootOf("anna"), vault.OptionsFor("anna"), default);
        foreach (int[] part in Enumerable.Range(1, Attributes - 1).Chunk(InOneChange))
        {
            var contents = new ObjectHash[part.Length];
            await Parallel.ForAsync(
                0,
                part.Length,
                new ParallelOptions { MaxDegreeOfParallelism = UploadsAtOnce },
                async (i, cancellation) =>
                {
                    byte[] ciphertext = RandomNumberGenerator.GetBytes(100);
                    contents[i] = ObjectHash.Of(ciphertext);
                    await session.Calls.UploadAsync(new MemoryStream(ciphertext), contents[i], progress: null, cancellation);
                }
            );
            await session.ChangeAsync(
                draft =>
                {
                    foreach ((int number, ObjectHash content) in part.Zip(contents))
                    {
                        using var key = ItemKey.Draw();
                        string card = new Card($"Document {number}", "application/pdf", File: null, Size: 50, session.NowMs).Seal(key);
                        draft.Put(AttributeId.Draw(), 1, key, card, content);
                    }
                },
                default
            );
        }
    }

    private async Task<T> MeasureAsync<T>(string what, Func<Task<T>> work)
    {
        long start = Stopwatch.GetTimestamp();
        T result = await work();
        output.WriteLine($"{what}: {Stopwatch.GetElapsedTime(start).TotalSeconds:0.0} s");
        return result;
    }
}
