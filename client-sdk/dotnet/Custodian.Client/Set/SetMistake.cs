namespace Custodian.Client;

/// <summary>One mistake in a set.</summary>
/// <param name="Field">The field, such as <c>nodes[2].address</c>; empty for the whole set.</param>
/// <param name="Problem">The rule for the field, or the fault in it.</param>
public sealed record SetMistake(string Field, string Problem)
{
    /// <summary>Both in one line.</summary>
    public override string ToString() => Field.Length == 0 ? Problem : $"{Field}: {Problem}";
}
