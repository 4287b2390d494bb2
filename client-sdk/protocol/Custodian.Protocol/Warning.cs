namespace Custodian.Protocol;

/// <summary>A risk of a set or a deployment that does not stop it from being made.</summary>
internal sealed record Warning(string Message, string Hint);
