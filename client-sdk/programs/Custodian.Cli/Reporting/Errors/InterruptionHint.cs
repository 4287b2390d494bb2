namespace Custodian.Cli.Reporting.Errors;

/// <summary>Tells people which secret or key is valid after they interrupted a command, and what to do.</summary>
/// <param name="BeforeChange">As long as nothing has changed at the custodians.</param>
/// <param name="AfterChange">Once the first custodian may have changed.</param>
internal sealed record InterruptionHint(string BeforeChange, string AfterChange);
