namespace Custodian.Client;

/// <summary>The owner key of a record that is about to take effect: see <see cref="CustodianClientOptions.KeepOwnerKey"/>.</summary>
/// <param name="Account">The user's account at the set.</param>
/// <param name="Record">The record.</param>
/// <param name="Key">The owner key, 32 bytes. Valid until the function's task completes; do not dispose it.</param>
public sealed record NewOwnerKey(AccountId Account, RecordId Record, SecretBytes Key);
