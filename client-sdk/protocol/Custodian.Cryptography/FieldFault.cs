namespace Custodian.Cryptography;

/// <summary>
/// A refusal names the wrong field of the request, or the wrong claim of the token, and says what it should be (protocol.md section 13).
/// It never repeats the value that came.
/// </summary>
/// <param name="Field">The path of the field, such as <c>header.participants.index</c>.</param>
/// <param name="Expected">The rule for the field, such as <c>32 bytes</c>. The text follows the words "should be".</param>
internal sealed record FieldFault(string Field, string Expected)
{
    /// <summary>Both in one line.</summary>
    public override string ToString() => $"{Field} should be {Expected}";
}
