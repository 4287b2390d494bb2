using Custodian.Cli.Commands.Enrolment;

namespace Custodian.Cli.Commands.Theft;

/// <summary>The choices on the command line of <c>custody stolen</c>.</summary>
/// <param name="Key">The options for the new key and its record.</param>
/// <param name="MayDiscardFormer">Whether the former record may be destroyed although this device has no copy of its key.</param>
/// <param name="UsesSavedVault">Whether the vault is the one that this device has saved.</param>
internal sealed record TheftChoices(KeyOptions Key, bool MayDiscardFormer, bool UsesSavedVault)
{
    internal const string DiscardFormerName = "--discard-former-key";
}
