namespace Custodian.Protocol;

/// <summary>A risk of a set or a deployment.</summary>
/// <param name="IsGrave">Whether it is known to put keys at stake. The files are then written only if the operator accepts it.</param>
internal sealed record Warning(string Message, string Hint, bool IsGrave = false);
