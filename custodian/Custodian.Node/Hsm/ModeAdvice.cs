namespace Custodian.Node.Hsm;

/// <summary>Texts about the two places where a node can evaluate records' keys: in the HSM, or in memory.</summary>
internal static class ModeAdvice
{
    private const string OptionName = "--evaluate-in-memory";

    private const string Risk =
        "anybody who reads the memory of the process that holds the module gets the keys of the records evaluated meanwhile (threat-model.md)";

    internal const string NoWrapKey =
        "this node evaluates in memory and has no wrap key: its records are under the seal key only; nothing was changed; to replace the seal key, run "
        + "'custodian keys rotate --purpose seal'";

    /// <summary>Continues a message about missing keys, for a token whose keys suffice for a node that evaluates in memory.</summary>
    internal const string SufficesInMemory =
        $"; a node that evaluates in memory needs no more: if the keys are of such a node, add {OptionName}";

    /// <summary>Advice after a module was refused because it cannot evaluate.</summary>
    internal const string Alternative = $"'custodian init {OptionName}' makes a node that does not need that, but then {Risk}";

    internal static Option<bool> Option() =>
        new(OptionName)
        {
            Description =
                "for an HSM without raw ECDH. The HSM seals each record's key, and each evaluation has the key in this machine's memory, in the "
                + "clear. This cannot be changed later. Default: the HSM evaluates, and keys leave it only wrapped",
        };

    /// <summary>Describes the mode in one line.</summary>
    internal static string Describe(EvaluationMode mode) =>
        mode == EvaluationMode.Memory ? $"{mode.Words()}: {Risk}" : $"{mode.Words()}, which records' keys leave only wrapped";

    /// <summary>The error for a command that names another mode than the node has.</summary>
    internal static string AlreadyChosen(EvaluationMode mode) =>
        $"this node evaluates {mode.Words()}, which cannot be changed; leave out {OptionName}";
}
