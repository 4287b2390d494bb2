namespace Custodian.Hsm;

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
    /// <summary>The <see cref="Function"/> of a failure because the token's keys do not match the list.</summary>
    internal const string KeySearch = "key search";

    private const string MissingVersion = "key version";

    /// <summary>The class of the failure. It tells the caller whether a retry can help.</summary>
    public HsmErrorClass Class { get; } = @class;

    /// <summary>Whether the same call may succeed without any repair.</summary>
    public bool IsTransient => Class is HsmErrorClass.Session or HsmErrorClass.Login or HsmErrorClass.Handle;

    /// <summary>
    /// Whether a blob names a key version that the token does not have. The version may be retired, not made yet, or of another token.
    /// </summary>
    public bool IsOfMissingKey => Function == MissingVersion;

    /// <summary>Whether a key in the token violates the policy, is there twice, or lacks its other half.</summary>
    public bool IsOfBadKeys => Function is KeyPolicy.Check or KeySearch;

    /// <summary>Whether several tokens have the label that was asked for. The message names their serial numbers.</summary>
    public bool IsOfAmbiguousToken => Function == TokenChoice.Check;

    /// <summary>Whether the login was left out, because SoftHSM has no room to write its token again.</summary>
    public bool IsOfTokenDisk => Function == SoftHsmFolder.RoomCheck;

    /// <summary>The module's CK_RV, or the TPM's response code; 0 if the failure was found outside a call.</summary>
    public ulong ReturnValue { get; } = returnValue;

    /// <summary>The function or command that failed, or the name of the check.</summary>
    public string Function { get; } = function;

    /// <summary>Whether a blob belongs to a node of the other evaluation mode, or of another kind of HSM.</summary>
    public bool IsOfOtherMode => Function == SealedBlob.ModeCheck;

    /// <summary>
    /// Whether the module lacks something that only <see cref="EvaluationMode.Hsm"/> needs. A node of the other mode can do without it.
    /// </summary>
    public bool IsOfHsmEvaluation { get; internal init; }

    /// <summary>
    /// Whether a login failed because the HSM refused the PIN. Other functions can return PIN codes too; these do not count.
    /// </summary>
    internal bool IsOfRefusedPin => Class == HsmErrorClass.Pin && Function == Pkcs11Session.LoginFunction;

    /// <summary>Whether a login failed without a reason, after the HSM got the PIN. Some modules report a wrong PIN in this way.</summary>
    internal bool IsOfUnexplainedLogin =>
        Class == HsmErrorClass.Fatal
        && Function == Pkcs11Session.LoginFunction
        && !Pkcs11.Binding.ReturnValue.SparesThePin((CKR)ReturnValue);

    /// <summary>The failure if the token lacks a version. The class is Data, because a blob or a caller names the version.</summary>
    internal static HsmException OfMissingKey(KeyPurpose purpose, uint version) =>
        new(
            HsmErrorClass.Data,
            0,
            MissingVersion,
            $"The token has no key {TokenKeyNames.Of(purpose, version)} that is fit"
                + (purpose == KeyPurpose.Audit ? " and authorised." : ", which the sealed blob names.")
        );

    /// <summary>The failure if the token's keys do not match the list of authorised keys.</summary>
    internal static HsmException OfBadKeys(string message) => new(HsmErrorClass.Fatal, 0, KeySearch, message);

    /// <summary>The failure if new data needs a key, and none is authorised.</summary>
    internal static HsmException OfNoAuthorisedKeys() => OfBadKeys("No keys were authorised to make anything new under.");

    /// <summary>The same failure for a call without input from outside: the HSM is at fault, and not the input.</summary>
    internal HsmException OfTheModule() =>
        Class is HsmErrorClass.Ambiguous or HsmErrorClass.Data ? new(HsmErrorClass.Fatal, ReturnValue, Function, Message, this) : this;
}
