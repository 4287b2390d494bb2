using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>
/// Warns of a root that is only a private key. A quantum computer could rebuild it from its public key (hybrid.md, section 1).
/// </summary>
internal static class BareRoot
{
    internal static bool Is(ReadOnlySpan<byte> root)
    {
        bool hasRandomLine = root.StartsWith(RootLines.OfCommand[..^1]) && root.IndexOf(NewKey.RandomLabel) >= 0;
        bool isPostQuantum = root.IndexOf("AGE-SECRET-KEY-PQ-"u8) >= 0;
        return !hasRandomLine && !isPostQuantum && KeyFile.Recognise(root) == KeyKind.Private;
    }

    internal static void Warn(Reporter reporter) =>
        reporter.Warn(
            "your vault's root is only a private key: if others know its public key, a future quantum computer opens a copy of the vault",
            "if you use that key for anything else, replace it as after a theft, and store your items again. See custody stolen --help; "
                + "without custodians, custody vault change-root --help"
        );
}
