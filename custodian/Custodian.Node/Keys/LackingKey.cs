namespace Custodian.Node.Keys;

/// <summary>
/// A seal or wrap key that records need, and that the HSM lacks or cannot use. The usual cause is an outdated clone. The node refuses these
/// records, and serves all others.
/// </summary>
internal sealed record LackingKey(string Label, long Records)
{
    internal const string Remedy =
        "on a TPM, run 'custodian keys import' with the newest clone file, and if two have that number, with the other one; "
        + "on another HSM, restore the key from the HSM's newest backup";

    internal string Text => $"the HSM has no usable {Label}, so recoveries of {Quantity.Of(Records, "record")} fail at this node";

    /// <param name="use">Read it before the HSM's keys. Otherwise a key from a rotation in between would seem to be lacking.</param>
    internal static LackingKey[] FindAll(KeyUse use, KeyInventory keys) =>
        [
            .. from purpose in (KeyPurpose[])[KeyPurpose.Seal, KeyPurpose.Wrap]
            from version in use.Holding(purpose).Except(keys.Of(purpose)).Order()
            select new LackingKey(TokenKeys.LabelOf(purpose, version), use.Under(purpose, version)),
        ];
}
