using System.Diagnostics;
using Custodian.Client;
using Custodian.Vault;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>Tests <c>custodian-trial</c> with the .NET SDK. <c>trial.test.ts</c> tests its tokens, origins and options.</summary>
[Trait("Stage", "endtoend-rest")]
public sealed class TrialTests : IDisposable
{
    private const string Ready = "ready at ";
    private const string Secret = "four words make sense";

    private readonly TemporaryFolder _folder = new();
    private readonly HttpClient _control = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = Patience.Limit };
    private readonly Process _trial;

    public TrialTests() =>
        _trial = Process.Start(
            new ProcessStartInfo(Programs.Trial, "--vault") { WorkingDirectory = _folder.Path, RedirectStandardOutput = true }
        )!;

    public void Dispose()
    {
        _trial.Kill();
        _trial.WaitForExit();
        _trial.Dispose();
        _control.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Trial_ItsFolderForDotnet_ServesAnAccountAndASheetsHolderWhileANodeIsStopped()
    {
        _control.BaseAddress = await ReadAddressAsync().WaitAsync(Patience.Limit);
        await using CustodianAccount phone = NewDevice();
        await using UnlockedAccount created = await phone.CreateAsync(Secret);
        using MemoryStream date = new("1990-04-17"u8.ToArray());
        await created.Vault.PutAsync(date, new VaultCard("Date of birth", "text/plain"));
        await using UserSheetDraft draft = await created.Sheets.BeginAsync(new SheetOptions { Kind = SheetKind.Trusted });
        string paper = draft.Code.ToGroups();
        await draft.FinishAsync(paper.AsSpan()[^4..]);

        await PostAsync("/stop/node-1");
        await using CustodianAccount newPhone = NewDevice();
        await using UnlockedAccount unlocked = await newPhone.UnlockAsync(Secret);

        Assert.True(unlocked.Key.FixedTimeEquals(created.Key));
        Assert.Equal("Date of birth", unlocked.Vault.List().Single().Card.Name);

        using var code = SheetCode.Parse(paper);
        CustodianClientOptions options = new();
        BePatient(options);
        await using SheetHolder holder = new(CustodianSet.Load(_folder["trial/dotnet/custodians.json"]), code, options);
        Assert.Equal(30, (await holder.ClaimAsync()).Wait.Days);
    }

    private static void BePatient(CustodianClientOptions options) =>
        options.ConnectTimeout = options.AttemptTimeout = options.SlowNodeGrace = options.Patience = Patience.Limit;

    private CustodianAccount NewDevice() =>
        CustodianAccount.FromFiles(
            _folder["trial/dotnet"],
            (server, _) => PostAsync($"/token?user=anna&server={server}"),
            new()
            {
                ConfigureNodes = BePatient,
                ConfigureVault = vault => vault with { ConnectTimeout = Patience.Limit, SilenceTimeout = Patience.Limit },
            }
        );

    private async ValueTask<string> PostAsync(string path)
    {
        using HttpResponseMessage answer = await _control.PostAsync(path, content: null);
        return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }

    private async Task<Uri> ReadAddressAsync()
    {
        while (await _trial.StandardOutput.ReadLineAsync() is { } line)
        {
            if (line.StartsWith(Ready, StringComparison.Ordinal))
            {
                return new Uri(line[Ready.Length..]);
            }
        }

        throw new InvalidOperationException("the trial ended before it was ready");
    }
}
