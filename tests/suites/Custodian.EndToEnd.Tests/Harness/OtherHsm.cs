namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>An HSM that a node uses in place of SoftHSM. The test starts and stops its server.</summary>
/// <param name="Settings">Makes the section <c>hsm</c> of the configuration, from the node's folder.</param>
internal sealed record OtherHsm(Func<string, JsonObject> Settings)
{
    /// <summary>Further environment variables of the node's commands.</summary>
    internal IReadOnlyDictionary<string, string> Environment { get; init; } = new Dictionary<string, string>();

    /// <summary>Further options of <c>custodian init</c>.</summary>
    internal IReadOnlyList<string> Init { get; init; } = [];

    /// <summary>The standard input of <c>custodian init</c>.</summary>
    internal string? Input { get; init; }
}
