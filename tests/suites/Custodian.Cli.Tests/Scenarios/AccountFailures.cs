namespace Custodian.Cli.Tests.Scenarios;

/// <summary>The errors of <c>custody</c> that mean the same as a failure in account-v1.json.</summary>
internal static class AccountFailures
{
    private static readonly Dictionary<string, string[]> s_codes = new()
    {
        ["WrongSecret"] = ["wrong_secret"],
        ["WrongSecret 1"] = ["wrong_secret 1"],
        ["Locked"] = ["locked"],
        ["Locked 1"] = ["locked 1"],
        ["TooFewNodes"] = ["too_few_nodes"],
        ["EnrollmentRefused"] = ["too_few_nodes"],
        ["OutdatedSet"] = ["too_few_nodes"],
        ["RecordLost"] = ["key_lost"],
        ["SeveralKeys"] = ["other_record"],
        ["UnsupportedSecret"] = ["unsupported_secret"],
        ["argument"] = ["usage"],
        ["shortKey"] = ["usage"],
        ["notNew"] = ["already_enrolled", "vault_exists", "not_the_vaults_key"],
        ["otherKey"] = ["wrong_root", "not_the_vaults_key", "another_key", "not_the_kept_key"],
        ["otherSheet"] = ["wrong_root"],
        ["needsFreshStart"] = ["no_owner_key"],
        ["nodesMissing"] = ["silent_nodes"],
        ["walk nodesMissing"] = ["too_few_nodes"],
        ["vault unavailable"] = ["vault_unavailable"],
        ["vault notFound"] = ["not_found", "root_not_kept"],
        ["sheet deleted"] = ["sheet_deleted"],
    };

    /// <exception cref="KeyNotFoundException">The failure is new, and needs a line here.</exception>
    internal static bool Matches(string? failure, string error) => failure is not null && s_codes[failure].Contains(error);
}
