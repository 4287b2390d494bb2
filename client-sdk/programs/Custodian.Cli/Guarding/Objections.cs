using System.Reflection;

namespace Custodian.Cli.Guarding;

/// <summary>
/// Every objection of <c>custody</c>. A command finds those that apply, and gives them to <see cref="Caller"/>. Rows share a name if only
/// their advice differs. docs/reference/refusals.md is written from this table.
/// </summary>
internal static class Objections
{
    internal const string ReplaceKey = "--replace-key";
    internal const string WithoutVault = "--without-vault";
    internal const string OwnRoot = "--own-root";
    internal const string RemoveOthers = "--remove-others";
    internal const string AllowPublicKey = "--allow-public-key";
    internal const string AllowWeakSecret = "--allow-weak-secret";
    internal const string RandomKey = "--random-key";
    internal const string ConfirmContact = "--confirm-contact";

    internal const string HowToConfirmSet =
        "get the fingerprint from a custodian whom you had before, and run custody setup --fingerprint TEXT";
    internal const string HowToConfirmContact =
        "get the invitation from your contact again, in person or in a message that you trust, and run custody vault contact add NAME "
        + "INVITATION; if you do not know the contact, run custody vault contact remove NAME";

    /// <summary>A device learns of such a change only when it opens the vault with the new key.</summary>
    internal const string RootChangedElsewhere =
        "if you changed the vault's root on another device, run custody vault setup FILE --root KEY with the new key, and then "
        + "custody vault list";

    private const string ChangeRootFirst = "first run custody vault change-root with this key's file, and then this command again";
    private const string NameTheKey = "name the key that you gave to custody enroll, or got from custody recover";
    private const string LeaveRoot = "if your vault has this root already, run custody vault change-root NEW --root FILE with a new key";
    private const string NotShared = "nothing is shared";
    private const string NoVault = "no vault was begun";

    /// <summary>The rows, by the names of their fields.</summary>
    internal static IEnumerable<(string Field, Objection Row)> All =>
        from row in typeof(Objections).GetFields(BindingFlags.Static | BindingFlags.NonPublic)
        where row.FieldType == typeof(Objection)
        select (row.Name, (Objection)row.GetValue(null)!);

    // csharpier-ignore-start

    // The key and the secret that the custodians are to keep.

    internal static readonly Objection WeakSecret = new(
        "unsupported_secret", "the new secret is weak: {reason}", "choose another one, such as five random words",
        AllowWeakSecret, ExitStatus: ExitCode.Usage);

    internal static readonly Objection PublicKey = new(
        "not_a_private_key", "{file} holds {content}, which is not the private key to be kept", "name the private key{guess}",
        AllowPublicKey, "if you mean this file", ExitStatus: ExitCode.Usage);

    internal static readonly Objection OwnerKey = new(
        "not_a_private_key", "{file} holds an owner key, which is not the private key to be kept", "name the private key",
        Option: null, ExitStatus: ExitCode.Usage);

    internal static readonly Objection HardwareKey = new(
        "hardware_key",
        "{file} only points to a key in hardware, such as a security key, a smartcard or a TPM, and opens nothing without that hardware",
        "your custodians cannot replace the hardware, so have them keep a private key that is a file", IsAsked: true);

    internal static readonly Objection UnconfirmedSet = new(
        "unconfirmed_set", "nobody has confirmed the last change of your custodians{newcomers}", HowToConfirmSet, IsAsked: true);

    internal static readonly Objection NotTheKeptKey = new(
        "not_the_kept_key", "the copy that this device uses at your custodians holds another key",
        "name the file of your present key", Condition: "if that key is lost", IsAsked: true);

    // A key that the custodians would destroy.

    internal static readonly Objection AnotherKey = new(
        "another_key", "{file} is not the key that your custodians keep, and nobody could get that one back afterwards",
        "name the file of your present key, such as new-key.pem after custody stolen",
        ReplaceKey, "if you want your custodians to destroy that key and keep this one");

    internal static readonly Objection KeyUnchecked = new(
        "key_unchecked", "this device cannot check whether {file} is the key that your custodians keep, and they would destroy theirs",
        "run custody start-over {path} with the same set and tokens, which destroys nothing",
        ReplaceKey, "if you are sure of the file");

    internal static readonly Objection OtherRecords = new(
        "other_records", "this would also destroy {versions}, which an interrupted change has left, and which may hold another key",
        "run custody check with your latest secret, which finishes that change if the key is the same; otherwise custody recover FILE "
            + "saves the other key, with the secret of that version",
        Condition: "if you do not need it", IsAsked: true);

    internal static readonly Objection OtherRecordsAfterTheft = new(
        "other_records", "your custodians also keep {versions}; this command must destroy it, and any key in it",
        "if an interrupted custody stolen made it, run custody stolen again with the new secret that you chose then; otherwise "
            + "custody recover FILE, with its secret, saves its key first",
        RemoveOthers, "if you do not need it", IsAsked: true);

    internal static readonly Objection OnlyCopy = new(
        "only_copy", "no other copy is known to hold this key, so your custodians may have it nowhere else",
        "save it first with custody recover FILE --started-over {number}", Condition: "if you have it, or do not need it", IsAsked: true);

    internal static readonly Objection OtherCopy = new(
        "other_copy", "your vault then depends on another copy of the key, which has a secret of its own",
        "try that secret first, with custody check --started-over NUMBER", Condition: "if you know it", IsAsked: true);

    // The key that opens the vault.

    internal static readonly Objection VaultNeedsFormerKey = OfVault(
        "vault_needs_key", "your vault {vault} {needs} the present key, and is not known to open with the new one",
        $"{ChangeRootFirst}; {RootChangedElsewhere}");

    internal static readonly Objection VaultNeedsKey = OfVault(
        "vault_needs_key", "your vault {vault} {needs} this key, and your custodians may have its only copy",
        "make sure that you have a copy of the key that you find without this device, or run custody vault export");

    internal static readonly Objection VaultNeedsUnusedCopy = OfVault(
        "vault_needs_key", "your vault {vault} {needs} this key, and no other copy is known to open it",
        "if the copy that you use opens your vault, run custody recover FILE, and this command again; otherwise get this key with "
            + "custody recover FILE --started-over {number}");

    internal static readonly Objection VaultUnchecked = OfVault(
        "vault_unchecked", "your vault {vault} may need the key, and custody cannot ask it", "try again when the vault answers");

    internal static readonly Objection VaultUnknown = new(
        "vault_unchecked", "you may have a vault already, which a new key would not open", "try again when the vault answers",
        WithoutVault, "if you are sure that you have no vault", Outcome: "no key was made");

    internal static readonly Objection VaultExists = new(
        "vault_exists", "you have a vault, and a new key would not open it",
        "get your key back with custody recover FILE, or name its file: custody enroll FILE. See also custody vault reset --help",
        WithoutVault, "if the key is lost for good");

    internal static readonly Objection NotTheVaultsKey = OfVault(
        "not_the_vaults_key", "your vault {vault} does not open with this key",
        $"if you replaced your key on another device, name the new key's file; for a new key, {ChangeRootFirst}");

    internal static readonly Objection NotTheLastRoot = OfVault(
        "not_the_vaults_key", "this is not the key with which this device opens your vault {vault}",
        "name the file of that key, unless the vault was reset or has got another root since", isAsked: true);

    internal static readonly Objection OtherSpelling = OfVault(
        "other_spelling",
        "this key opens your vault {vault} only with other line ends, or without a byte-order mark or empty lines, "
            + "so the app could not open it",
        "a program has changed the file, so name an unchanged copy, such as the one that custody recover writes");

    // The root of a new vault, or the one on which a vault settles.

    internal static readonly Objection PublicRoot = new(
        "unfit_root", "{file} holds {content}: everybody who has it and a copy of the vault could read the vault",
        $"{NameTheKey}; {LeaveRoot}", Option: null, ExitStatus: ExitCode.Usage);

    internal static readonly Objection GuessableRoot = new(
        "unfit_root", "{file} holds words: somebody with a copy of the vault could guess them, without any limit",
        $"{NameTheKey}; a root needs 32 random bytes; {LeaveRoot}", Condition: "if the words are random", ExitStatus: ExitCode.Usage);

    internal static readonly Objection RootNotKept = new(
        "root_not_kept", "{file} is not the key that your custodians keep{exactly}: a vault under it may be lost with this device",
        "name the file that custody recover writes; if you changed the key on another device, run custody check first; "
            + $"if you keep this root yourself, run custody vault setup FILE --root KEY {OwnRoot}");

    internal static readonly Objection RootOutdated = new(
        "root_not_kept", "your custodians do not confirm that they still keep the key in {file}",
        "get your present key with custody recover FILE, and run this command again", Option: null, Outcome: NoVault);

    internal static readonly Objection LastRootNotKept = new(
        "root_not_kept", "your custodians do not keep the key in {file}: a vault under it alone may be lost with this device",
        "run custody change-secret --key {path} first, or custody check if that was interrupted; to take the change back, name the file "
            + "that custody recover writes",
        OwnRoot, "if you keep this root yourself");

    internal static readonly Objection LastRootUnchecked = new(
        "root_unchecked", "this device cannot check whether your custodians keep the key in {file}",
        "get the key with custody recover FILE on this device, and name that file, with the same --set if you use one; or pass the "
            + "secret with --secret-stdin",
        OwnRoot, "if you keep this root yourself");

    internal static readonly Objection RootChanged = new(
        "root_changed", "{file} is not the root that you gave to custody vault setup",
        "name your root with --root, or run custody vault setup --root FILE again", Option: null, Outcome: NoVault);

    internal static readonly Objection FormerSecret = new(
        "newer_key", "this is a former secret, and your custodians may not go on keeping its key: a new vault under it may be lost",
        "use your latest secret", Outcome: NoVault);

    internal static readonly Objection TheftUnfinished = new(
        "newer_key", "custody stolen was changing your vault, and that vault is gone: with a new one, the key of its backups may be lost",
        $"tell the makers of the app; if you have deleted the vault, run custody stolen {WithoutVault} first", Outcome: NoVault);

    internal static readonly Objection AbandonedKeyFile = new(
        "abandoned_key_file", "your custodians may still keep your key, and {file} may be from a move that you did not finish",
        "keep this file. If you gave up that move, open your vault with the key that custody recover writes. If you finished it, the "
            + "vault may have been restored from a backup, so ask its operator",
        Option: null);

    // Items, contacts and sharing.

    internal static readonly Objection EmptyInput = new(
        "empty_input", "{file} is empty", "check that the program that should give the data has worked, and run the same command again",
        ExitStatus: ExitCode.Usage);

    internal static readonly Objection FileChanged = new(
        "file_changed", "{file} changed while it was read, so the copy may be cut or mixed",
        "wait until the program that writes it has finished, and run the same command again");

    internal static readonly Objection FoldersUnreadable = new(
        "folders_unreadable", "your folders and trash cannot be read, so a name could lead to another item than you mean",
        "name the item by its id from custody vault list --json", Condition: "if no two of your items have this name");

    internal static readonly Objection NameUnclear = new(
        "name_unclear", "{count} items are called {name}", "add --name with the id of one: {items}",
        Option: null, ExitStatus: ExitCode.NameUnclear);

    internal static readonly Objection NameInOtherSpelling = new(
        "near_match", "{name} is spelled {path} in your vault",
        "use that spelling to store a new version, or choose a name that differs in more than letter case and spaces", Option: null);

    internal static readonly Objection NameInFolder = new(
        "near_match", "there is no {name} at the top of your vault, but there is {paths}",
        "add --name with the whole path to store a new version, or --folder / for a new item at the top",
        Condition: "if you mean a new item at the top");

    internal static readonly Objection NameWithSlash = new(
        "near_match", "an item only looks like {path}, because its own name has a slash",
        "move it to that path with custody vault rename {id} {path}, and run the same command again", Option: null);

    internal static readonly Objection NameOfFileTaken = new(
        "name_taken", "{path} is in your vault already, and may be another file of the same name",
        "to keep both, add another --name or --folder",
        Condition: "if the file is a new version", IsAsked: true, Outcome: "nothing was stored");

    internal static readonly Objection OwnInvitation = new("own_invitation", "this is your own invitation", "ask your contact for theirs");

    internal static readonly Objection KnownContact = new(
        "known_contact", "this is the invitation of your contact {name}",
        "add it under that name, or change the name with custody vault contact rename");

    internal static readonly Objection NameTaken = new(
        "name_taken", "another contact of yours is called {name}",
        "choose another name, or give that contact one with custody vault contact rename {id} NAME");

    internal static readonly Objection NameTakenByUnconfirmed = new(
        "name_taken", "another contact of yours is called {name}, and is not confirmed since your keys were replaced",
        "a thief may have put it there: custody vault contact remove {id} removes it");

    internal static readonly Objection UnconfirmedContact = new(
        "unconfirmed_contact", "{name} is not confirmed since your keys were replaced: a thief may have added or changed this contact",
        HowToConfirmContact, Option: null);

    internal static readonly Objection UnconfirmedBusiness = new(
        "unconfirmed_contact", "{domain} is not confirmed since your keys were replaced", "check that this is the business that you mean",
        ConfirmContact, "if it is", IsAsked: true, Outcome: NotShared);

    internal static readonly Objection OtherKeyOfBusiness = new(
        "other_key",
        "{domain} has another key than your contact had: it may have replaced its keys, or somebody has taken over its website",
        "ask the business, by a way that you knew before", ConfirmContact, "if the key is theirs", IsAsked: true, Outcome: NotShared);

    internal static readonly Objection ClassicalShare = new(
        "classical_share", "{name} had a hybrid key, and the vault now shows none: it was removed or lost, or is withheld",
        "ask them to publish it again, because a future quantum computer could break classical encryption",
        IsAsked: true, Outcome: NotShared);

    // Backups.

    internal static readonly Objection OtherBackup = new(
        "other_backup", "{file} is not an earlier backup of this vault, and may be the only copy of its content ({cause})",
        "name another file, or rename this one; keep it until you are sure that your vault has all its items",
        Option: null);

    internal static readonly Objection FormerKeyBackup = new(
        "former_key_backup", "a backup under a former key could give your items new versions that a thief has chosen",
        "look at its items first, with custody vault export FOLDER --from FILE",
        Condition: "if no thief had both that key and access to the file", IsAsked: true, Outcome: "nothing was imported");

    // Recovery sheets.

    internal static readonly Objection KeyNotRandom = new(
        "key_not_random", "this key was not made by custody, and a sheet lets each custodian test guesses at it",
        "use a key that custody or the app has made", RandomKey, "if a program such as OpenSSL, SSH or age has made the key at random",
        ExitStatus: ExitCode.Usage, Outcome: "no sheet was made");

    internal static readonly Objection KeyGuessable = new(
        "key_not_random", "the key holds {content}, and a sheet lets each custodian test guesses at it",
        "a sheet takes only a private key with 32 random bytes or more",
        Option: null, ExitStatus: ExitCode.Usage, Outcome: "no sheet was made");

    internal static readonly Objection SilentSheet = new(
        "silent_sheet", "somebody could claim this sheet unnoticed, because you get no message from {custodians}",
        "run custody notices add ADDRESS; if these custodians send no mail, log in regularly and run custody status --check, "
            + "at shorter intervals than the sheet's wait",
        Condition: "if you watch the sheet in that way", IsAsked: true, Outcome: "no sheet was made");

    // Sets and deployments.

    internal static readonly Objection SetRejected = new(
        "set_rejected", "the former custodians have not agreed to this set. If it is false, its nodes can guess secrets, and take the keys",
        "a change may be under way: try again in a few days, or ask one of these custodians",
        Condition: "if one of them gave you the fingerprint", IsAsked: true);

    internal static readonly Objection UnconfirmedExtension = new(
        "unconfirmed_set", "nothing confirms these custodians, and the extension would move everybody's key to them",
        "add --from with the package that people have now; for the first version, add --fingerprint");

    internal static readonly Objection RiskyChange = new("risky_change", "this change puts keys at risk: {risk}", "{advice}");

    internal static readonly Objection NoSpareNode = new(
        "no_spare_node", "a recovery would need all {count} nodes, so the loss of one node would lose every key",
        "add the card of another node, or lower {setting} if there are three nodes or more",
        Condition: "if this is a trial, or no other node can join yet");
    // csharpier-ignore-end

    private static Objection OfVault(string name, string message, string safeWay, bool isAsked = false) =>
        new(name, message, safeWay, WithoutVault, "if you do not need the vault any more, or keep its root elsewhere", isAsked);
}
