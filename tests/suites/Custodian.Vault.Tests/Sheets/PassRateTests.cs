using Custodian.Vault.Tests.Service;
using Grpc.Core;

namespace Custodian.Vault.Tests.Sheets;

public sealed class PassRateTests
{
    [Fact]
    public async Task Open_WithTwoPassesOfOneAccount_SharesOneRateApartFromTheLogin()
    {
        using VaultFolder folder = new();
        var clock = new TestClock(TimeProvider.System.GetUtcNow());
        await using ServedVault vault = await ServedVault.StartAsync(folder, clock, "limits:account_rate=1", "limits:account_burst=10");
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        using HeldPass first = new("first"),
            second = new("second");
        await first.AddAsync(anna);
        await second.AddAsync(anna);

        Assert.Equal((11, 1), (await AnswersAsync(first.At(vault, anna, clock)), await AnswersAsync(second.At(vault, anna, clock))));
        await anna.OpenAsync();
    }

    private static async Task<int> AnswersAsync(Device holder)
    {
        for (int answers = 0; ; answers++)
        {
            try
            {
                await holder.OpenAsync();
            }
            catch (RpcException refused) when (refused.StatusCode == StatusCode.ResourceExhausted)
            {
                return answers;
            }
        }
    }
}
