using Custodian.Client.Testing;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Business;

/// <summary>Tests of a bank's server, with a vault inside the test.</summary>
public abstract class BusinessTests : IAsyncLifetime
{
    internal static readonly BusinessSite Site = new("bank.example");

    private protected TestVault Vault { get; private set; } = null!;

    private protected BusinessClient Bank { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Vault = await TestVault.StartAsync();
        Bank = NewProcess();
    }

    public async ValueTask DisposeAsync()
    {
        Bank.Dispose();
        await Vault.DisposeAsync();
    }

    /// <summary>Asks for a name and a date of birth.</summary>
    internal static BusinessRequest RequestFor(string reference) =>
        new(reference, [new("name"), new("birthdate")], People.Words, TimeSpan.FromDays(30));

    /// <summary>All answers that the vault has for a business.</summary>
    internal static async Task<SealedAnswer[]> AnswersAsync(BusinessClient business) =>
        [.. (await business.ReadNewsAsync(cursor: null)).Events.OfType<AnswerArrived>().Select(arrived => arrived.Answer)];

    internal static async Task<string> ReadAsync(BusinessClient business, ReleasedItem item, long maxSize = 100)
    {
        using var content = new MemoryStream();
        await business.ReadAsync(item, content, maxSize);
        return Encoding.UTF8.GetString(content.ToArray());
    }

    private protected BusinessClient NewProcess(VaultOptions? options = null) =>
        new(People.RootOf("bank"), options ?? Vault.OptionsFor("bank"), Site);

    private protected async Task<string> LinkAsync(string reference) => (await Bank.MakeRequestAsync(RequestFor(reference))).Link;

    private protected async Task<Customer> CustomerAsync(string user) =>
        await Customer.BeginAsync(Vault.OptionsFor(user), await Bank.GetContactFileAsync());
}
