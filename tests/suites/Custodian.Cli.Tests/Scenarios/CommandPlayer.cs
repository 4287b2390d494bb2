using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Custodian.Client.Tests.Unlocking;
using Custodian.Vault;

namespace Custodian.Client.Tests.Cli;

/// <summary>
/// Plays the steps of account-v1.json with the commands that the manual names for them. Like an account, it goes on while a custodian is
/// missing, refuses weak secrets, and renews the key when a recovery says so.
/// </summary>
internal sealed partial class CommandPlayer(JsonNode scenario, TestCustodians custodians, TestVault vault) : IDisposable
{
    private const string Birthday = "1990-04-17";

    private static readonly string[] s_asAnAccount = ["--allow-missing", "--allow-weak-secret=false"];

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
        if (await ObserveAsync(step) is { } seen)
        {
            // Which fresh starts a look offers depends on an account's notes, which the command does not share.
            string expected = step["expect"]!.ToString().Split(" choose ")[0];
            string value = JsonSerializer.Serialize(seen).Trim('"');
            return value == expected ? null : value;
        }

        int status = await ActAsync(step);
        if (status != ExitCode.Done)
        {
            return StatusesOf((string?)step["fails"]).Contains(status) ? null : (string?)_device.Result["error"] ?? $"exit {status}";
        }

        bool hasExpectedResult = (string?)step["do"] switch
        {
            "freshStart" => JsonNode.DeepEquals(step["expect"], _device.Result["started_over"]),
            "deleteEverything" => step["expect"] is JsonArray { Count: 0 },
            _ => true,
        };
        return step["fails"] is null && hasExpectedResult ? null : "done";
    }

    /// <summary>The exit statuses that mean the same as an account's error. The numbers of fresh starts may follow its name.</summary>
    private static int[] StatusesOf(string? failure) =>
        failure?.TrimEnd(" 0123456789".ToCharArray()) switch
        {
            null => [],
            "WrongSecret" => [ExitCode.WrongSecret],
            "Locked" => [ExitCode.Locked],
            "TooFewNodes" or "EnrollmentRefused" or "OutdatedSet" or "RecordLost" => [ExitCode.TooFewNodes],
            "nodesMissing" or "walk nodesMissing" or "vault unavailable" => [ExitCode.TooFewNodes],
            "vault notFound" or "sheet deleted" => [ExitCode.NoRecord],
            "UnsupportedSecret" or "argument" or "shortKey" => [ExitCode.Usage],
            "otherKey" or "needsFreshStart" => [ExitCode.Usage, ExitCode.Conflict],
            _ => [ExitCode.Conflict],
        };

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

    /// <summary>Asks the SDK what the commands have left at the custodians and the vault.</summary>
    private async Task<string> LookAsync()
    {
        await using CustodianClient client = new(_device.Set, TestCustodians.OptionsFor(_device.User));
        VaultOptions? options = _device.HasVault ? vault.OptionsFor(_device.User) : null;
        await using CustodianAccount account = new(new UserServers { Custodians = client, Vault = options });
        AccountState state = await account.LookAsync();
        string[] words = [$"{state.Status}", $"{state.Level}", $"{state.Loss}"];
        return string.Join(' ', words.Select(JsonNamingPolicy.CamelCase.ConvertName)).Trim();
    }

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
            "changeForgottenSecret" => Remember(secret, await _device.ChangeForgottenSecretAsync(secret, OfNewRecord)),
            "freshStart" => await StartOverAsync(secret, _device.KeyFile),
            "beginAgain" => await StartOverAsync(secret, key ?? _device.Write(AppRoots.OfCustodians)),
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
        _device.Secret = status == ExitCode.Done ? secret : _device.Secret;
        return status;
    }

    /// <summary>Runs a command that leaves the user's key in a file.</summary>
    private async Task<int> EnterAsync(string file, string secrets, params string[] command)
    {
        int status = await SetSecretAsync(secrets, command);
        _device.KeyFile = status == ExitCode.Done ? file : _device.KeyFile;
        return status;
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
        if (statusOfSignUp == ExitCode.Done && _device.HasVault)
        {
            await _device.AtVaultAsync("put", "--name", "Name", "--text", "Anna");
        }

        return statusOfSignUp;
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
        return status == ExitCode.Done && _device.HasVault ? await _device.AtVaultAsync("list") : status;
    }

    private Task<int> StartOverAsync(string secret, string key) => EnterAsync(key, secret, ["start-over", key, .. OfNewRecord]);

    private Task<int> ReplaceKeyAsync(JsonNode step, string? key)
    {
        string file = key ?? _device.NewPath();
        string secrets = step["formerSecret"] is { } former ? $"{former}\n{step["secret"]}" : $"{step["secret"]}\n{step["newSecret"]}";
        return EnterAsync(file, secrets, ["stolen", key is null ? "--new-key" : "--key", file, .. OfNewRecord]);
    }

    /// <summary>The key goes first, because that command is the one that may be refused. The key's file still opens the vault.</summary>
    private async Task<int> DeleteEverythingAsync()
    {
        int status = _device.Secret == "" ? ExitCode.Done : await _device.TypeAsync(_device.Secret, "delete", "--yes", "--without-vault");
        return status == ExitCode.Done && _device.HasVault ? await _device.AtVaultAsync("delete", "--yes") : status;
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
        int status = await _device.CallAsync("sheet", "make", page, "--key", _device.KeyFile);
        _sheetCode = status == ExitCode.Done ? Encoding.ASCII.GetBytes(SheetCode().Match(await File.ReadAllTextAsync(page)).Value) : [];
        return status;
    }

    private async Task<int> ClaimSheetAsync()
    {
        int status = await _device.CallAsync("sheet", "claim", _device.NewPath(), "--code-file", _device.Write(_sheetCode));
        return status == ExitCode.Done ? await _device.UseKeyAsync((string)_device.Result["key_file"]!) : status;
    }

    [GeneratedRegex("(?<=class=\"secret\">)[^<]+")]
    private static partial Regex SheetCode();
}
