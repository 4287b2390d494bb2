namespace Custodian.Pkcs11;

/// <summary>A failed operation of the HSM. It contains no PIN, no key and no data of the request.</summary>
/// <param name="message">A description of the failure, without secrets.</param>
internal sealed class HsmException(
    HsmErrorClass @class,
    ulong returnValue,
    string function,
    string message,
    Exception? innerException = null
) : Exception(message, innerException)
{
    /// <summary>The class of the failure. It tells the caller whether a retry can help.</summary>
    public HsmErrorClass Class { get; } = @class;

    /// <summary>Whether the same call may succeed without any repair.</summary>
    public bool IsTransient => Class is HsmErrorClass.Session or HsmErrorClass.Login or HsmErrorClass.Handle;

    /// <summary>
    /// Whether a blob names a key version that the token does not have. The version may be retired, not made yet, or of another token.
    /// </summary>
    public bool IsOfMissingKey => Function == Keys.TokenKeySet.MissingVersion;

    /// <summary>Whether a key in the token violates the policy, is there twice, or lacks its other half.</summary>
    public bool IsOfBadKeys => Function is Keys.KeyPolicy.Check or Keys.KeyFinder.Check;

    /// <summary>Whether several tokens have the label that was asked for. The message names their serial numbers.</summary>
    public bool IsOfAmbiguousToken => Function == Keys.TokenChoice.Check;

    /// <summary>The module's CK_RV; 0 if the failure was found outside a call.</summary>
    public ulong ReturnValue { get; } = returnValue;

    /// <summary>The PKCS#11 function that failed, or the name of the check.</summary>
    public string Function { get; } = function;

    /// <summary>Whether a blob belongs to a node of the other evaluation mode.</summary>
    public bool IsOfOtherMode => Function == Sealing.SealedBlob.ModeCheck;

    /// <summary>
    /// Whether the module lacks something that only <see cref="EvaluationMode.Hsm"/> needs. A node of the other mode can do without it.
    /// </summary>
    public bool IsOfHsmEvaluation { get; internal init; }

    /// <summary>
    /// Whether a login failed because the HSM refused the PIN. Other functions can return PIN codes too; these do not count.
    /// </summary>
    internal bool IsOfRefusedPin => Class == HsmErrorClass.Pin && Function == Binding.Pkcs11Session.LoginFunction;

    /// <summary>Whether a login failed without a reason, after the HSM got the PIN. Some modules report a wrong PIN in this way.</summary>
    internal bool IsOfUnexplainedLogin =>
        Class == HsmErrorClass.Fatal
        && Function == Binding.Pkcs11Session.LoginFunction
        && !Binding.ReturnValue.SparesThePin((Net.Pkcs11Interop.Common.CKR)ReturnValue);

    /// <summary>The same failure for a call without input from outside: the HSM is at fault, and not the input.</summary>
    internal HsmException OfTheModule() =>
        Class is HsmErrorClass.Ambiguous or HsmErrorClass.Data ? new(HsmErrorClass.Fatal, ReturnValue, Function, Message, this) : this;
}
