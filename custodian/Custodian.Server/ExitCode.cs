namespace Custodian.Server;

/// <summary>The exit statuses of <c>custodian</c> and <c>custodian-vault</c>.</summary>
internal static class ExitCode
{
    /// <summary>Success.</summary>
    internal const int Done = 0;

    /// <summary>The command failed; the message says why.</summary>
    internal const int Failed = 1;

    /// <summary>The command line or the configuration is wrong. There is one message for each mistake.</summary>
    internal const int Usage = 2;

    /// <summary>What the command names does not exist.</summary>
    internal const int NotFound = 3;

    /// <summary>The node does not answer, or is not ready.</summary>
    internal const int NotReady = 4;

    /// <summary>The database was changed by others than the node, or the HSM is not fit for a node. Every finding is printed.</summary>
    internal const int Findings = 5;

    /// <summary>The HSM refused the PIN. Each further start uses up another of the PIN's tries.</summary>
    internal const int PinRefused = 6;
}
