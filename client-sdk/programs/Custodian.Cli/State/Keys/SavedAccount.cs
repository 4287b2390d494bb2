using System.Globalization;
using System.Text.Json;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Vaults;

namespace Custodian.Cli.State.Keys;

/// <summary>
/// The files of <c>custody</c> for one account at one set: the owner keys of its records, the MACs of their keys, and the user's note on
/// how to log in without this device.
/// </summary>
internal sealed class SavedAccount(StateFolder folder, AccountId account)
{
    /// <summary>The end of the name of every file with an owner key.</summary>
    internal const string KeySuffix = ".owner-key";

    internal const string KeyFileNote = "key-file.txt";
    internal const string RootsNote = "vault-roots.json";

    /// <summary>The account's folder, within the state folder.</summary>
    internal string Name => $"accounts/{account}";

    private string ToldName => $"{Name}/history-told.txt";

    private string LogsName => $"{Name}/history-shown.json";

    private string FreshStartFile => $"{Name}/started-over.txt";

    private string KeyFileName => $"{Name}/{KeyFileNote}";

    private string ComparisonsName => $"{Name}/{RootsNote}";

    private string WayName => $"{Name}/login-without-this-device.txt";

    /// <summary>The account of the user who has logged in, or whose tokens were used last; null if there was none.</summary>
    internal static SavedAccount? Last(StateFolder folder, SetId set, CustodianLogin? login) =>
        (SavedLogin.User(folder, login) ?? TokenUser.Last(folder)) is { } user
            ? new SavedAccount(folder, AccountId.Derive(set, user.Issuer, user.Subject))
            : null;

    /// <summary>How the user logs in without this device, in the user's words; null if that was never said.</summary>
    internal string? WayToLogIn => folder.Text(WayName);

    /// <summary>When this device last told the person about the key's history; null if it never did, or that is not known.</summary>
    internal DateTimeOffset? HistoryTold =>
        DateTimeOffset.TryParse(folder.Text(ToldName), CultureInfo.InvariantCulture, out DateTimeOffset time) ? time : null;

    /// <summary>The custodians' logs as this device last saw them; null if it has never seen them, or if the file is damaged.</summary>
    internal HistoryEvidence? ShownLogs
    {
        get
        {
            try
            {
                return folder.Text(LogsName) is { } logs ? HistoryEvidence.Parse(logs) : null;
            }
            catch (FormatException)
            {
                return null;
            }
        }
    }

    /// <summary>The number of the key that commands mean, if the user made a fresh start; null for the first key.</summary>
    internal int? FreshStart => int.TryParse(folder.Text(FreshStartFile), CultureInfo.InvariantCulture, out int number) ? number : null;

    /// <summary>How the roots of vaults stand to the user's key; null if that was never found out, or if the file is damaged.</summary>
    internal RootComparisons? RootComparisons
    {
        get
        {
            try
            {
                return folder.Text(ComparisonsName) is { } json
                    ? JsonSerializer.Deserialize(json, StateJsonContext.Default.RootComparisons)
                    : null;
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
            {
                return null;
            }
        }
    }

    /// <summary>See <see cref="SavedKeyFile"/>; null if none was saved.</summary>
    internal string? KeyFile => folder.Text(KeyFileName);

    /// <summary>Whether there is any owner key.</summary>
    internal bool HasOwnerKey => Files(KeySuffix).Length > 0;

    /// <summary>Keeps the way to log in.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal void KeepWayToLogIn(string way) => folder.Write(WayName, Encoding.UTF8.GetBytes(way));

    /// <summary>Keeps the full name of the key's file.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal void KeepKeyFile(string path) => folder.Write(KeyFileName, Encoding.UTF8.GetBytes(path));

    /// <summary>Keeps which key commands mean from now on.</summary>
    /// <param name="number">See <see cref="FreshStart"/>.</param>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal void KeepFreshStart(int? number)
    {
        if (number != FreshStart)
        {
            folder.Write(FreshStartFile, Encoding.UTF8.GetBytes(number?.ToString(CultureInfo.InvariantCulture) ?? ""));
        }
    }

    /// <summary>Keeps when the person was told about the key's history.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal void KeepHistoryTold(DateTimeOffset time) =>
        folder.Write(ToldName, Encoding.UTF8.GetBytes(time.ToString("O", CultureInfo.InvariantCulture)));

    /// <summary>Keeps what the custodians' logs show.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal void KeepShownLogs(HistoryEvidence logs) => folder.Write(LogsName, Encoding.UTF8.GetBytes(logs.ToJson()));

    /// <summary>Keeps the owner key of a record, beside those of others.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal void KeepOwnerKey(RecordId record, SecretBytes ownerKey)
    {
        using PrivateFile file = folder.Claim($"{Name}/{record}{KeySuffix}");
        _ = OwnerKeyFile.Write(file, ownerKey);
    }

    /// <summary>Keeps how the roots of vaults stand to the user's key, unless the file says so already.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal void KeepRootComparisons(RootComparisons comparisons)
    {
        if (!comparisons.IsSameAs(RootComparisons ?? RootComparisons.None))
        {
            folder.Write(ComparisonsName, JsonSerializer.SerializeToUtf8Bytes(comparisons, StateJsonContext.Default.RootComparisons));
        }
    }

    /// <summary>Whether the owner key of a record is here.</summary>
    internal static bool HasOwnerKeyOf(StateFolder folder, RecordId record) => Find(folder, $"{record}{KeySuffix}") is not null;

    /// <summary>The owner key of a record, for the caller to dispose; null if it is not here.</summary>
    /// <exception cref="CommandFailedException">The file is damaged.</exception>
    internal static SecretBytes? OwnerKey(StateFolder folder, RecordId record) =>
        Find(folder, $"{record}{KeySuffix}") is { } path ? OwnerKeyFile.Read(path) : null;

    /// <summary>
    /// The path of a record's file; null if there is none. Looks in all accounts: the tokens may not say whose the record is.
    /// </summary>
    internal static string? Find(StateFolder folder, string name)
    {
        string accounts = folder["accounts"];
        return Directory.Exists(accounts) ? Directory.EnumerateFiles(accounts, name, SearchOption.AllDirectories).FirstOrDefault() : null;
    }

    /// <summary>Removes the owner keys and MACs of records that are gone.</summary>
    /// <param name="present">The record that is left; null if none is.</param>
    internal void RemoveOwnerKeysBut(RecordId? present)
    {
        foreach (string file in Files(KeptKey.MacSuffix).Concat(Files(KeySuffix)))
        {
            try
            {
                if (Path.GetFileNameWithoutExtension(file) != present?.ToString())
                {
                    SharedFile.Delete(file);
                }
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // Another program has the file open. It is of no use any more, and the next change deletes it.
            }
        }
    }

    private string[] Files(string suffix) => Directory.Exists(folder[Name]) ? Directory.GetFiles(folder[Name], $"*{suffix}") : [];
}
