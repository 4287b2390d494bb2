namespace Custodian.Client.Tests.Cli;

/// <summary>
/// Where <c>custody</c> differs from an account on purpose, and why. The results say what the command gives at each step that differs,
/// counted from 0. They include the later steps that differ as a consequence.
/// </summary>
internal static class IntendedDifferences
{
    private const string MissedNode = "it warns of a missed node at each recovery on every device, and leaves the renewal to the person";
    private const string OnRequest = "each renewal is the person's request, so the rule for automatic renewals is not asked";
    private const string DeletesWhatItReaches = "it succeeds once too few shares are left, and names the custodians that it did not reach";
    private const string RootInAFile = "the key stays in a file on the device, so a vault may begin under it whatever the custodians keep";
    private const string BlockedByRemains = "it refuses too, and names the custodians that keep the remains";
    private const string NoStore = "it has no store of owner keys: a new device needs the vault, an owner key's file, or a fresh start";
    private const string AnyFile = "start-over enrols whichever file the person names, because the former record stays";
    private const string ScriptIsWarned = "it refuses a person, but only warns a script that the key does not open the vault";

    internal static readonly (string Scenario, string Results, string Why)[] All =
    [
        // Renewals
        ("the next unlock renews for the node that missed the sign-up", "8: 12345 without 5, 12: too_few_nodes, 13: no key", MissedNode),
        ("a node that missed only the Deposit gets the record at the next unlock", "4: 12345 without 5", MissedNode),
        ("a renewal that is no longer due sends no Deposit", "3: 2", OnRequest),
        ("an unfinished walk stops the renewal", "7: 1234", OnRequest),
        ("a closed vault puts the renewal off", "6: 1234", OnRequest),
        (
            "the last attempt is not given back",
            "7: locked, 10: 0, 11: locked, 12: no key",
            "renew must recover again, and no attempt is left; so it advises change-secret --forgotten with the recovered file"
        ),
        // Deletions
        ("a deletion with a silent custodian deletes nothing", "4: done, 7: sheet_deleted, 8: false", DeletesWhatItReaches),
        ("a deletion is not complete with remains at a threshold of nodes", "2: done", DeletesWhatItReaches),
        ("a deletion that was broken off is finished", "3: done", DeletesWhatItReaches),
        ("a deletion that was broken off is finished", "5: no_record", "a second run cannot recover, so the remains need an owner key"),
        ("remains at two nodes ask for a fresh start", "2: done", DeletesWhatItReaches),
        ("remains at two nodes ask for a fresh start", "6: too_few_nodes", BlockedByRemains),
        (
            "a deletion beside a second record deletes nothing",
            "6: done, 8: no_record, 9: false",
            "it deletes every record of the account, whichever key it holds; only a vault that may need the key stops it"
        ),
        (
            "a deletion names the sheet that it could not delete",
            "3: done",
            "vault delete deletes no sheet, and names the command that does"
        ),
        ("a deletion takes sheets, vault and key", "9: done, 11: locked own", RootInAFile),
        ("no vault begins under a key that another device has deleted", "6: done, 7: locked own", RootInAFile),
        // Forgotten secrets
        ("an app without a vault keeps its own key", "9: done", "the device has kept the owner key since the recovery"),
        ("the app's store changes a forgotten secret, also of a locked key", "6: exit 8, 10: locked, 11: no key", NoStore),
        ("a thief's nine fresh starts leave the named text", "15: exit 8, 16: locked", NoStore),
        ("devices with and without names use each other's texts", "4: exit 8, 7: exit 8, 8: wrong_secret", NoStore),
        ("a key that too few nodes still have is lost, and a key file helps", "7: too_few_nodes", BlockedByRemains),
        ("a key that too few nodes still have is lost, and a key file helps", "10: exit 5", "it refuses too, and advises start-over"),
        // Fresh starts
        ("a key that another device has replaced gets no fresh start", "7: done", AnyFile),
        ("without a vault, a key that another device has replaced gets no fresh start", "7: done", AnyFile),
        ("the stored text shows that this is another key", "7: done, 10: done", AnyFile),
        ("an app with its own keys begins again only with a key", "2: done", AnyFile),
        ("no owner key is sealed under a key that could be guessed", "5: done, 7: done, 8: wrong_secret", AnyFile),
        ("nobody begins again beside a vault", "1: done, 2: wrong_secret", ScriptIsWarned),
        ("without a vault, a key that no custodian keeps gets a warning", "3: no_record", "start-over tells a new user to run enroll"),
        // Enrolments and key files
        ("a user keeps their own key", "6: done", ScriptIsWarned),
        ("silent custodians never make a user new", "4: vault_exists", "it refuses too, but already because the vault exists"),
        ("no vault begins under a key that is in effect at too few nodes", "3: done, 4: done", RootInAFile),
        (
            "a weak secret and a short key store nothing",
            "1: done, 2: locked custodians, 3: already_enrolled, 5: exit 8",
            "it keeps any file, and refuses a short one only as a vault's root"
        ),
        ("a key file works in another spelling, and another key does not", "7: false", "it accepts the file, and leaves its line ends"),
        ("a sheet of a key that does not open the vault unlocks nothing", "3: done", "a claim only writes the sheet's key to a file"),
    ];
}
