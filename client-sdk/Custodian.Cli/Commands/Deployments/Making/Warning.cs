namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>A risk of a deployment that does not stop it from being made.</summary>
internal sealed record Warning(string Message, string Hint);
