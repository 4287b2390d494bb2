using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Custodian.Client.Tests.Unlocking;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Scenarios;

/// <summary>
/// Plays the steps of account-v1.json with the commands that the manual names for them. Like an account, it goes on while a custodian is
/// missing, and renews the key when a recovery says so.
/// </summary>
internal sealed partial class CommandPlayer(JsonNode scenario, TestCustodians custodians, TestVault vault) : IDisposable
{
    private const string Birthday = "1990-04-17";

    private static readonly string[] s_asAnAccount = ["--allow-missing"];

    private readonly ScenarioServers _servers = new(custodians, vault);
    private readonly List<ScenarioDevice> _devices = [];
    private ScenarioDevice _device = null!;
    private ScenarioDevice _kept = null!;
    private byte[] _saved = [];
    private byte[] _sheetCode = [];

    /// <summary>What the last command has printed.</summary>
    internal string LastResult => _device.Result.ToJsonString();

    private string[] OfNewRecord =>
        scenario["maxAttempts"] is { } most ? [.. s_asAnAccount, "--max-attempts", most.ToJsonString()] : s_asAnAccount;

    public void Dispose() => _devices.ForEach(device => device.Dispose());

    internal async Task NewDeviceAsync(JsonNode? step, string user)
    {
        bool hasVault = scenario["servers"]?.Deserialize<string[]>()!.Contains("vault") ?? true;
        _devices.Add(_device = new(_servers.SetOf(step), hasVault ? vault.OptionsFor(user) : null, user));
        await _device.SetUpAsync();
    }

    /// <summary>Returns null if the step gives what it expects. Otherwise it returns the value seen, the error's code, or "done".</summary>
    internal async Task<string?> TakeAsync(JsonNode step)
    {
        // Which fresh starts a look offers depends on an account's notes, which the command does not share.
        string expected = step["expect"]?.ToJsonString().Trim('"').Split(" choose ")[0] ?? "done";
        if (await ObserveAsync(step) is { } seen)
        {
            string value = JsonSerializer.Serialize(seen).Trim('"');
            return value == expected ? null : value;
        }

        int status = await ActAsync(step);
        if (!HasWorked(status))
        {
            string error = ErrorOf(status);
            return AccountFailures.Matches((string?)step["fails"], error) ? null : error;
        }

        string result = ResultOf((string)step["do"]!);
        if (step["fails"] is null)
        {
            return result == expected ? null : result;
        }

        return _device.Said.Contains("cannot check whether this", StringComparison.Ordinal) ? "warned" : result;
    }

    /// <summary>Makes the step's key the user's key for the later steps, without any command.</summary>
    internal void NameKeyFile(JsonNode step) => _device.Enter(_device.Write(KeyNamed((string)step["key"]!)));

    /// <summary>An account reports an unfinished part in its result, and the command does so in its exit status too.</summary>
    private static bool HasWorked(int status) => status is ExitCode.Done or ExitCode.Partial;

    /// <summary>The error's code, with the numbers of the fresh starts that it points to.</summary>
    private string ErrorOf(int status)
    {
        int[] starts = _device.Result["started_over"]?.Deserialize<int[]>() ?? [];
        return $"{(string?)_device.Result["error"] ?? $"exit {status}"} {string.Join(' ', starts)}".Trim();
    }

    /// <summary>What a command that has succeeded tells the user, in the words of the scenarios.</summary>
    private string ResultOf(string action) =>
        action switch
        {
            "changeSecret" => JsonSerializer.Serialize(IsChangeFinished(_device.Result)),
            "freshStart" => StartedOver().Match(_device.Said) is { Success: true } number ? number.Value : "0",
            "deleteEverything" when _device.Said.Contains("not reached", StringComparison.Ordinal) => "incomplete",
            "deleteEverything" => $"[{SheetLeft().Match(LastResult).Value}]",
            _ => "done",
        };

    /// <summary>A change is finished if the new secret is in effect, and too few custodians are left for the former one.</summary>
    private static bool IsChangeFinished(JsonNode result) =>
        (bool)result["in_effect"]! && result["still_holding_old"]!.AsArray().Count < (int)result["threshold"]!;

    /// <summary>Returns what a step sees, or null if the step is one that acts.</summary>
    private async Task<object?> ObserveAsync(JsonNode step)
    {
        switch ((string)step["do"]!)
        {
            case "isSavedKey":
                return File.Exists(_device.KeyFile) ? (await File.ReadAllBytesAsync(_device.KeyFile)).SequenceEqual(_saved) : "no key";
            case "keyLength":
                return new FileInfo(_device.KeyFile).Length;
            case "attemptsLeft":
                await _device.CallAsync(["status", .. _device.FreshStart]);
                return (int?)_device.Result["attempts_left"] ?? -1;
            case "look":
                return await LookAsync();
            case "read" when step["fails"] is null:
                string file = _device.NewPath();
                await _device.AtVaultAsync("get", "Date of birth", "--out", file);
                return File.Exists(file) && await File.ReadAllTextAsync(file) == Birthday;
            case "keptAt" or "records" or "generation":
                await using (CustodianClient client = new(_device.Set, TestCustodians.OptionsFor(_device.User)))
                {
                    return ScenarioServers.Read(step, await client.DescribeAsync());
                }
            default:
                return null;
        }
    }

    /// <summary>Runs <c>custody status</c>. That command does not ask the vault, so the vault's account is looked up beside it.</summary>
    private async Task<string> LookAsync()
    {
        int status = await _device.CallAsync(["status", .. _device.FreshStart]);
        return (status, (string?)_device.Result["error"]) switch
        {
            (ExitCode.Done, _) => "locked custodians",
            (_, "key_lost") => "locked own certain",
            (_, "too_few_nodes") => "unknown",
            (_, "no_record") when _device.HasVault && vault.Script.IsOverloaded => "unknown",
            (_, "no_record") => await HasVaultAccountAsync() ? "locked own" : "new",
            _ => ErrorOf(status),
        };
    }

    private async Task<bool> HasVaultAccountAsync() =>
        _device.HasVault && (await new UserServers { Vault = vault.OptionsFor(_device.User) }.KeyringsAsync()).HasAccount;

    private async Task<int> ActAsync(JsonNode step)
    {
        string secret = (string?)step["secret"] ?? "";
        string? key = step["key"] is { } name ? _device.Write(KeyNamed((string)name!)) : null;
        return (string)step["do"]! switch
        {
            "create" => await EnrolAsync(secret, key),
            "createWithKey" => await BeginVaultAsync(await _device.UseKeyAsync(_device.Write(AppRoots.OfOwner), "--own-root")),
            "unlock" or "confirm" => await RecoverAsync(secret),
            "unlockWithKey" => await UnlockWithKeyAsync(key!),
            "unlockWithSheet" => await ClaimSheetAsync(),
            "renew" => await SetSecretAsync(secret, "renew", "--allow-missing"),
            "changeSecret" => await SetSecretAsync($"{_device.Secret}\n{secret}", ["change-secret", .. OfNewRecord]),
            "changeForgottenSecret" => await ChangeForgottenSecretAsync(secret),
            "freshStart" => await FreshStartAsync(secret),
            "beginAgain" => await StartOverAsync(secret, key ?? _device.Write(AppRoots.OfCustodians), answer: "anyway"),
            "replaceKey" => await ReplaceKeyAsync(step, key),
            "deleteEverything" => await DeleteEverythingAsync(),
            "put" => await _device.AtVaultAsync("put", "--name", "Date of birth", "--text", Birthday),
            "read" => await _device.AtVaultAsync("get", "Date of birth", "--out", _device.NewPath()),
            "believeVault" => await _device.AtVaultAsync("put", "--restored", "--name", "Name", "--text", "Anna"),
            "loseVault" => await LoseVaultAsync(),
            "makeSheet" => await MakeSheetAsync(),
            _ => await ArrangeAsync(step),
        };
    }

    /// <summary>The steps that run no command of the user's.</summary>
    private async Task<int> ArrangeAsync(JsonNode step)
    {
        switch ((string)step["do"]!)
        {
            case "newDevice":
                await NewDeviceAsync(step, _device.User);
                break;
            case "keepUnlocked":
                _kept = _device;
                break;
            case "backToKept":
                _device = _kept;
                break;
            case "saveKey":
                _saved = await File.ReadAllBytesAsync(_device.KeyFile);
                break;
            case "chooseStart":
                _device.FreshStart = ["--started-over", step["number"]!.ToJsonString()];
                break;
            default:
                _servers.Arrange(step);
                break;
        }

        return ExitCode.Done;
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

    /// <summary>Runs a command that leaves the last of these secrets as the present one.</summary>
    private async Task<int> SetSecretAsync(string secrets, params string[] command) =>
        Remember(secrets.Split('\n')[^1], await _device.TypeAsync(secrets, command));

    private int Remember(string secret, int status)
    {
        _device.Secret = HasWorked(status) ? secret : _device.Secret;
        return status;
    }

    /// <summary>Runs a command that leaves the user's key in a file.</summary>
    private async Task<int> EnterAsync(string file, string secrets, params string[] command)
    {
        int status = await SetSecretAsync(secrets, command);
        return Entered(file, status);
    }

    private int Entered(string file, int status)
    {
        if (HasWorked(status))
        {
            _device.Enter(file);
        }

        return status;
    }

    private async Task<int> ChangeForgottenSecretAsync(string secret)
    {
        string[] command = ["change-secret", "--forgotten", "--key", _device.KeyFile, .. OfNewRecord];
        return Remember(secret, await _device.AskAsync(secret, _ => "forgotten", command));
    }

    private async Task<int> EnrolAsync(string secret, string? key)
    {
        string file = key ?? _device.NewPath();
        string[] command = _device.FreshStart is [] ? ["enroll", key is null ? "--new-key" : "--key", file] : ["start-over", file];
        if (_device.FreshStart is not [] && key is null)
        {
            await File.WriteAllBytesAsync(file, AppRoots.OfCustodians);
        }

        return await BeginVaultAsync(await EnterAsync(file, secret, [.. command, .. OfNewRecord]));
    }

    /// <summary>An account begins its vault at the sign-up, but <c>custody</c> does so with the first item.</summary>
    private async Task<int> BeginVaultAsync(int statusOfSignUp)
    {
        if (statusOfSignUp != ExitCode.Done || !_device.HasVault || vault.Script.IsOverloaded)
        {
            return statusOfSignUp;
        }

        int status = await _device.AtVaultAsync("put", "--name", "Name", "--text", "Anna");
        _device.Result["error"] = $"enrolled, but the vault says {_device.Result["error"]}";
        return status;
    }

    private async Task<int> RecoverAsync(string secret)
    {
        string file = _device.NewPath();
        int status = await EnterAsync(file, secret, ["recover", file, .. _device.FreshStart]);
        if ((bool?)_device.Result["renewal_due"] == true)
        {
            await _device.TypeAsync(secret, "renew");
        }

        return status;
    }

    private async Task<int> UnlockWithKeyAsync(string key)
    {
        int status = await _device.UseKeyAsync(key);
        return status == ExitCode.Done ? await _device.AtVaultAsync("list") : status;
    }

    /// <summary>The user does not go on if the command doubts the key. If they need no fresh start, they enrol, as it advises.</summary>
    private async Task<int> FreshStartAsync(string secret)
    {
        int status = await StartOverAsync(secret, _device.KeyFile, answer: "no");
        return status == ExitCode.NoRecord ? await EnrolAsync(secret, _device.KeyFile) : status;
    }

    private async Task<int> StartOverAsync(string secret, string key, string answer)
    {
        int status = await _device.AskAsync(secret, _ => answer, ["start-over", key, .. OfNewRecord]);
        return Entered(key, Remember(secret, status));
    }

    private Task<int> ReplaceKeyAsync(JsonNode step, string? key)
    {
        string file = key ?? _device.NewPath();
        string secrets = step["formerSecret"] is { } former ? $"{former}\n{step["secret"]}" : $"{step["secret"]}\n{step["newSecret"]}";
        return EnterAsync(file, secrets, ["stolen", key is null ? "--new-key" : "--key", file, .. OfNewRecord]);
    }

    /// <summary>The vault goes before the key, as in an account. While the vault exists, its guard must refuse, or ask.</summary>
    private async Task<int> DeleteEverythingAsync()
    {
        bool hasSecret = _device.Secret != "";
        if (await HasVaultAccountAsync())
        {
            if (hasSecret)
            {
                await _device.AskAsync(_device.Secret, _ => "no", "delete", "--yes");
                bool hasAsked = _device.Said.Contains("your vault then depends on another copy", StringComparison.Ordinal);
                Assert.True(hasAsked || (string?)_device.Result["error"] == "vault_needs_key", $"the vault had no guard: {LastResult}");

                // The user reads the question once, because they want to keep the vault if the key cannot go.
                int declined = await DeleteKeyAsync(answer: "no", "--without-vault");
                if ((string?)_device.Result["error"] != "not_confirmed")
                {
                    return declined;
                }
            }

            int status = await _device.AtVaultAsync("delete", "--yes");
            if (status != ExitCode.Done || !hasSecret)
            {
                return status;
            }
        }

        return await DeleteKeyAsync(answer: "delete");
    }

    /// <summary>The user declines if the question names a reason for which an account refuses. That reason is then the error.</summary>
    private async Task<int> DeleteKeyAsync(string answer, params string[] options)
    {
        int status = await _device.AskAsync(_device.Secret, screen => ObstacleIn(screen) is null ? answer : "no", ["delete", .. options]);
        _device.Result["error"] = ObstacleIn(_device.Said) ?? (string?)_device.Result["error"];
        return status;

        static string? ObstacleIn(string screen) =>
            screen.Contains("do not answer, so their parts stay", StringComparison.Ordinal) ? "silent_nodes"
            : screen.Contains("would also destroy another version", StringComparison.Ordinal) ? "other_record"
            : null;
    }

    private async Task<int> LoseVaultAsync()
    {
        byte[] root = await File.ReadAllBytesAsync(_device.KeyFile);
        using VaultClient other = await VaultClient.OpenAsync(root, vault.OptionsFor(_device.User));
        await other.DeleteAccountAsync();
        return ExitCode.Done;
    }

    private async Task<int> MakeSheetAsync()
    {
        string page = _device.NewPath();
        int status = await _device.CallAsync("sheet", "make", page, "--key", _device.KeyFile, "--allow", "silent_sheet");
        _sheetCode = status == ExitCode.Done ? Encoding.ASCII.GetBytes(SheetCode().Match(await File.ReadAllTextAsync(page)).Value) : [];
        return status;
    }

    private async Task<int> ClaimSheetAsync()
    {
        int status = await _device.CallAsync("sheet", "claim", _device.NewPath(), "--code-file", _device.Write(_sheetCode));
        return status == ExitCode.Done ? await _device.UseKeyAsync((string)_device.Result["key_file"]!) : status;
    }

    [GeneratedRegex(@"(?<=custody recover FILE --started-over )\d")]
    private static partial Regex StartedOver();

    [GeneratedRegex(@"(?<=does not delete your recovery sheet )\d|\d(?= may still give the key back)")]
    private static partial Regex SheetLeft();

    [GeneratedRegex("(?<=class=\"secret\">)[^<]+")]
    private static partial Regex SheetCode();
}
