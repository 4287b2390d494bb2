namespace Custodian.Cli;

/// <summary>The answer to a question about a key or a vault. This device cannot always tell.</summary>
internal enum Tristate
{
    Unknown,
    Yes,
    No,
}
