namespace Custodian.Cli.Tests.Scenarios;

/// <summary>
/// Where <c>custody</c> differs from an account on purpose, and why. The results say what the command gives at each step that differs,
/// counted from 0. They include the later steps that differ as a consequence.
/// </summary>
internal static class IntendedDifferences
{
    private const string MissedNode = "it warns of a missed node at each recovery on every device, and leaves the renewal to the person";
    private const string OnRequest = "each renewal is the person's request, so the rule for automatic renewals is not asked";
    private const string TooFewLeft =
        "it reports a partial result once too few shares are left to recover the key, and names the custodians that keep them";
    private const string BlockedByRemains = "it refuses too, and names the custodians that keep the remains";
    private const string NoStore = "it has no store of owner keys: a new device needs the vault, an owner key's file, or a fresh start";
    private const string CannotTell = "without a store of owner keys it cannot tell, so it warns; the former record stays";
    private const string AnyFile = "start-over destroys nothing, so it enrols any file unless it knows that this is another key";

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
        ("a deletion is not complete with remains at a threshold of nodes", "2: incomplete", TooFewLeft),
        ("a deletion that was broken off is finished", "3: incomplete", TooFewLeft),
        ("a deletion ends although a node keeps remains that no key reaches", "7: incomplete", TooFewLeft),
        ("remains at two nodes ask for a fresh start", "2: incomplete", TooFewLeft),
        ("remains at two nodes ask for a fresh start", "6: too_few_nodes", BlockedByRemains),
        (
            "a deletion takes sheets, vault and key",
            "9: done, 11: locked own",
            "a new vault may begin under the file that the person has named with vault setup --root, as it may without custodians"
        ),
        // Forgotten secrets
        ("an app without a vault keeps its own key", "9: done", "the device has kept the owner key since the recovery"),
        ("the app's store changes a forgotten secret, also of a locked key", "6: no_owner_key, 10: locked, 11: no key", NoStore),
        ("a thief's nine fresh starts leave the named text", "15: no_owner_key, 16: locked 1 2 3 4 5 6 7 8 9", NoStore),
        ("devices with and without names use each other's texts", "4: no_owner_key, 7: no_owner_key, 8: wrong_secret", NoStore),
        ("the stored text shows that this is another key", "6: no_owner_key", NoStore),
        ("a key that too few nodes still have is lost, and a key file helps", "7: too_few_nodes", BlockedByRemains),
        ("a key that too few nodes still have is lost, and a key file helps", "10: key_lost", "it refuses too, and advises start-over"),
        // Fresh starts
        ("without a vault, a key that another device has replaced gets no fresh start", "7: warned", CannotTell),
        ("the stored text shows that this is another key", "7: warned, 10: not_the_kept_key", CannotTell),
        ("an app with its own keys begins again only with a key", "2: done, 5: wrong_secret 1", AnyFile),
        ("no owner key is sealed under a key that could be guessed", "5: done, 7: warned, 8: wrong_secret", AnyFile),
        // Enrolments and key files
        ("silent custodians never make a user new", "4: vault_exists", "it refuses too, but already because the vault exists"),
        (
            "no vault begins under a key that is in effect at too few nodes",
            "3: done, 4: done",
            "a threshold of custodians have the key in effect, so the secret recovers it; an account waits for a quorum"
        ),
        (
            "a weak secret and a short key store nothing",
            "1: enrolled, but the vault says usage, 2: locked custodians, 3: already_enrolled, 5: key_unchecked",
            "it keeps any file, and refuses a short one only as a vault's root; it saves no MAC of a key that could be guessed"
        ),
        ("a key file works in another spelling, and another key does not", "5: usage", "it refuses too, because the file is too short"),
        ("a key file works in another spelling, and another key does not", "7: false", "it accepts the file, and leaves its line ends"),
        ("a sheet of a key that does not open the vault unlocks nothing", "3: done", "a claim only writes the sheet's key to a file"),
    ];
}
