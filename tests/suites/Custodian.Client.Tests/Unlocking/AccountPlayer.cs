using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Vault;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>Plays the steps of account-v1.json against the test doubles.</summary>
internal sealed class AccountPlayer(JsonNode scenario, TestCustodians custodians, TestCustodians service, TestVault vault)
    : IAsyncDisposable
{
    private static readonly byte[] s_content = "1990-04-17"u8.ToArray();

    private readonly Stack<IAsyncDisposable> _made = [];
    private readonly ScenarioServers _servers = new(custodians, vault);
    private readonly ConcurrentDictionary<string, string> _texts = [];
    private StrongBox<string> _login = null!;
    private CustodianClient _client = null!;
    private CustodianAccount _account = null!;
    private UnlockedAccount _unlocked = null!;
    private UnlockedAccount _kept = null!;
    private string _user = "user";
    private byte[] _saved = [];
    private string _code = "";
    private bool _isStoreBroken;
    private bool _wasLockedOut;

    /// <summary>The servers whose tokens the last step has asked for.</summary>
    private ConcurrentBag<string> _asked = [];

    /// <summary>What the step gives, in the words of the file.</summary>
    internal async Task<(string? Expect, string? Fails)> TakeAsync(JsonNode step)
    {
        try
        {
            return (await RunAsync(step) is { } result ? JsonSerializer.Serialize(result) : null, null);
        }
        catch (Exception failure)
        {
            return (null, NameOf(failure));
        }
        finally
        {
            await (_unlocked?.IdleAsync() ?? Task.CompletedTask);
        }
    }

    internal void NewDevice(JsonNode? step = null)
    {
        string[] names = scenario["servers"]?.Deserialize<string[]>() ?? ["custodians", "service", "vault"];
        CustodianClientOptions options = TestCustodians.OptionsFor(_user);
        StrongBox<string> login = _login = new(_user);
        options.Token = (node, cancellation) => TestCustodians.OptionsFor(UserFor(node.Value)).Token!(node, cancellation);
        options.MaxAttempts = (int?)scenario["maxAttempts"] ?? options.MaxAttempts;
        string? ownerKeys = (string?)(step?["ownerKeys"] ?? scenario["ownerKeys"]);
        OwnerKeyStore store =
            ownerKeys == "named" ? OwnerKeyStore.WithNames(Load, Save) : new(() => Load("default"), text => Save(text, "default"));
        _account = Own(
            new CustodianAccount(
                new UserServers
                {
                    Custodians = _client = Own(new CustodianClient(_servers.SetOf(step), options)),
                    Service = names.Contains("service")
                        ? Own(new ServiceCustody(step?["serviceShrinks"] is null ? service.Set : Shrunk(service.Set), options))
                        : null,
                    Vault = names.Contains("vault")
                        ? vault.OptionsFor(_user) with
                        {
                            Token = cancellation => vault.OptionsFor(UserFor("vault")).Token(cancellation),
                        }
                        : null,
                },
                new() { OwnerKeyStore = ownerKeys is null ? null : store, IsKeyRandom = ownerKeys is "random" or "named" }
            )
        );

        Task<string?> Load(string name) => Task.FromResult(_texts.GetValueOrDefault(name));

        Task Save(string text, string name) => _isStoreBroken ? throw new IOException() : Task.FromResult(_texts[name] = text);

        string UserFor(string server)
        {
            _asked.Add(server);
            return login.Value!;
        }
    }

    public async ValueTask DisposeAsync()
    {
        while (_made.TryPop(out IAsyncDisposable? last))
        {
            await last.DisposeAsync();
        }
    }

    private static CustodianSet Shrunk(CustodianSet set) =>
        CustodianSet.Create(
            set.Id,
            1,
            set.Nodes.Select((node, at) => node with { Retired = at > 0 }),
            new() { AllowDominantOperator = true }
        );

    private static string Name(object? value) => JsonNamingPolicy.CamelCase.ConvertName($"{value}");

    private static string Describe(Practice practice) => Name(practice.Status) + (practice.HasAttemptsToSpare ? " spare" : "");

    private static string NameOf(Exception failure) =>
        failure switch
        {
            AccountException refusal => Name(refusal.Problem),
            VaultException ofVault => $"vault {Name(ofVault.Failure)}",
            NewKeyException ofWalk => $"walk {Name(ofWalk.Obstacle)}",
            SheetNotClaimedException => "sheet notClaimed",
            SheetDeletedException => "sheet deleted",
            ArgumentException => "argument",
            OwnerKeyRejectedException => "RecordChanged",
            CustodyException refusal =>
                $"{failure.GetType().Name[..^nameof(Exception).Length]} {string.Join(' ', refusal.FreshStarts)}".Trim(),
            _ => failure.ToString(),
        };

    private static async Task<object?> NothingAsync(Task step)
    {
        await step;
        return null;
    }

    private async Task<object?> RunAsync(JsonNode step)
    {
        string secret = (string?)step["secret"] ?? "";
        using SecretBytes? key = step["key"] is { } name ? new(KeyNamed((string)name!)) : null;
        using SecretBytes file = VaultRoots.Make(RootHolder.Own);
        ConcurrentBag<string> asked = Interlocked.Exchange(ref _asked, []);
        return (string?)step["do"] switch
        {
            "mostTokens" => asked.CountBy(server => server).Max(each => each.Value),
            "look" => Describe(await _account.LookAsync()),
            "attemptsLeft" => (await _account.LookAsync()).Description?.AttemptsLeft,
            "create" => await EnterAsync(_account.CreateAsync(secret, key)),
            "beginAgain" => await EnterAsync(_account.BeginAgainAsync(secret, key)),
            "createWithKey" => await EnterAsync(_account.CreateWithKeyAsync(file)),
            "createWithService" => await EnterAsync(_account.CreateWithServiceAsync()),
            "unlock" => await EnterAsync(_account.UnlockAsync(secret)),
            "unlockWithKey" => await EnterAsync(_account.UnlockWithKeyAsync(key!)),
            "unlockWithSheet" => await EnterAsync(_account.UnlockWithSheetAsync(_code)),
            "unlockWithService" => await EnterAsync(_account.UnlockWithServiceAsync()),
            "isSavedKey" => _unlocked.Key.FixedTimeEquals(_saved),
            "keyLength" => _unlocked.Key.Length,
            "wasLockedOut" => _wasLockedOut,
            "put" => await NothingAsync(
                _unlocked.Vault.PutAsync(new MemoryStream(s_content), new VaultCard("Date of birth", "text/plain"))
            ),
            "read" => await ReadAsync(),
            "silence" or "loseAnswers" => await SilenceAsync(step),
            "keptAt" or "records" or "generation" => ScenarioServers.Read(step, await _unlocked.Servers.Custodians!.DescribeAsync()),
            "serviceThreshold" => (await _unlocked.Servers.Service!.DescribeAsync()).Record!.Threshold,
            "unlockAndLock" => await NothingAsync((await _account.UnlockAsync(secret)).DisposeAsync().AsTask()),
            "attention" => (await _unlocked.AttentionAsync()).Select(Describe).ToArray(),
            "practice" => Describe(await _unlocked.PracticeAsync()),
            "confirm" => await NothingAsync(_unlocked.ConfirmAsync(secret)),
            "changeSecret" => await _unlocked.ChangeSecretAsync(secret),
            "renew" => await NothingAsync(_unlocked.RenewAsync(secret)),
            "canChangeForgottenSecret" => await _unlocked.CanChangeForgottenSecretAsync(),
            "changeForgottenSecret" => await NothingAsync(_unlocked.ChangeForgottenSecretAsync(secret)),
            "freshStart" => await _unlocked.FreshStartAsync(secret),
            "openVault" => await NothingAsync(_unlocked.OpenVaultAsync()),
            "believeVault" => await NothingAsync(_unlocked.BelieveVaultAsync()),
            "undoReset" => await NothingAsync(_unlocked.UndoResetAsync()),
            "replaceKey" => await NothingAsync(ReplaceKeyAsync(step, key)),
            "deleteEverything" => (await _unlocked.DeleteEverythingAsync()).Left,
            "makeSheet" => await NothingAsync(MakeSheetAsync(Enum.Parse<SheetKind>((string)step["kind"]!, ignoreCase: true))),
            "claimSheet" => await NothingAsync(ClaimSheetAsync()),
            "stopSheet" => await NothingAsync(_unlocked.Sheets.StopAsync((await _unlocked.Sheets.ListAsync()).Overview.Sheets[0])),
            "loseVault" => await NothingAsync(LoseVaultAsync()),
            "askForReset" => await NothingAsync(VaultClient.ResetAsync(vault.OptionsFor(_user))),
            _ => Arrange(step),
        };
    }

    /// <summary>A client rests for 3 s from a node whose calls have all failed. One good call prevents that.</summary>
    private async Task<object?> SilenceAsync(JsonNode step)
    {
        await _client.DescribeAsync();
        return Arrange(step);
    }

    /// <summary>The steps that ask no server.</summary>
    private object? Arrange(JsonNode step)
    {
        switch ((string?)step["do"])
        {
            case "newUser":
                _user += "+";
                NewDevice();
                break;
            case "newDevice":
                NewDevice(step);
                break;
            case "chooseStart":
                _account.ChooseStart((int)step["number"]!);
                break;
            case "keepUnlocked":
                _kept = _unlocked;
                break;
            case "backToKept":
                _unlocked = _kept;
                break;
            case "saveKey":
                _saved = _unlocked.Key.Span.ToArray();
                break;
            case "breakOwnerKeyStore":
                _isStoreBroken = true;
                break;
            case "otherLogin":
                _login.Value += "+";
                break;
            default:
                _servers.Arrange(step);
                break;
        }

        return null;
    }

    private static string Describe(AccountState state) =>
        string.Join(
            ' ',
            [
                $"{Name(state.Status)} {Name(state.Level)} {Name(state.Loss)}".Trim(),
                .. state.StartsToChoose.Select(start => $"choose {start.Number}"),
            ]
        );

    private static string Describe(Attention entry) =>
        $"{Name(entry.Kind)} {Name(entry.Next)} {ScenarioServers.Numbers(entry.Custodians.Select(node => node.Id))}".Trim();

    private T Own<T>(T made)
        where T : IAsyncDisposable
    {
        _made.Push(made);
        return made;
    }

    private async Task<object?> EnterAsync(Task<UnlockedAccount> way)
    {
        _unlocked = Own(await way);
        return null;
    }

    private byte[] KeyNamed(string name) =>
        name switch
        {
            "app" => RandomNumberGenerator.GetBytes(32),
            "short" => RandomNumberGenerator.GetBytes(16),
            "zeros" => new byte[32],
            "saved" => _saved,
            "saved with CRLF" => Encoding.ASCII.GetBytes(Encoding.ASCII.GetString(_saved).ReplaceLineEndings("\r\n")),
            _ => throw new NotSupportedException(name),
        };

    private async Task<bool> ReadAsync()
    {
        using MemoryStream content = new();
        foreach (VaultItem item in _unlocked.Vault.List().Take(1))
        {
            await _unlocked.Vault.GetAsync(item.Id, content);
        }

        return content.ToArray().SequenceEqual(s_content);
    }

    private Task ReplaceKeyAsync(JsonNode step, SecretBytes? newKey) =>
        _unlocked.ReplaceKeyAsync(
            new NewKeyOptions
            {
                Goal = Enum.Parse<NewKeyGoal>((string)step["goal"]!, ignoreCase: true),
                NewHolder = step["newHolder"] is { } level ? Enum.Parse<RootHolder>((string)level!, ignoreCase: true) : null,
                NewKey = newKey,
                OnLockOut = _ => _wasLockedOut = true,
                Ask = new()
                {
                    Secret = (which, _) => Task.FromResult(((string?)step[MemberOf(which)]).AsMemory()),
                    IsOwnWalk = (_, _) => Task.FromResult(step["formerSecret"] is not null),
                    SaveKey = (_, _) => Task.FromResult(true),
                },
            }
        );

    private static string MemberOf(WhichSecret which) =>
        which switch
        {
            WhichSecret.New => "newSecret",
            WhichSecret.Former => "formerSecret",
            _ => "secret",
        };

    private async Task MakeSheetAsync(SheetKind kind)
    {
        await using UserSheetDraft draft = await _unlocked.Sheets.BeginAsync(new SheetOptions { Kind = kind });
        _code = draft.Code.ToGroups();
        await draft.FinishAsync(_code.AsSpan()[^4..]);
    }

    private async Task ClaimSheetAsync()
    {
        using SheetCode code = SheetCode.Parse(_code);
        await using SheetHolder stranger = custodians.NewHolder(code);
        await stranger.ClaimAsync();
    }

    private async Task LoseVaultAsync()
    {
        using VaultClient other = await VaultClient.OpenAsync(_unlocked.Key.Memory, vault.OptionsFor(_user));
        await other.DeleteAccountAsync();
    }
}
