namespace Custodian.Protocol;

/// <summary>A rule refuses the call. If this exception is thrown inside a transaction, everything that the call wrote is undone.</summary>
internal sealed class RefusedException(Refusal refusal) : Exception(refusal.Reason.WireName())
{
    internal RefusedException(RefusalReason reason)
        : this(new Refusal(reason)) { }

    internal Refusal Refusal { get; } = refusal;

    /// <summary>A field of the request is wrong.</summary>
    internal static RefusedException Invalid(string field, string expected) => new(Refusal.Invalid(field, expected));
}
