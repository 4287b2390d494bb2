using Custodian.Hsm.Tests.Isolation;

namespace Custodian.Hsm.Tests.Modes;

/// <summary>The token of a node that evaluates in memory.</summary>
public sealed class OpenInMemory : OpenSoftHsm
{
    private protected override EvaluationMode Mode => EvaluationMode.Memory;
}

/// <summary>The same token, opened in a separate process.</summary>
public sealed class OpenIsolatedInMemory : OpenIsolatedHsm
{
    private protected override EvaluationMode Mode => EvaluationMode.Memory;
}
