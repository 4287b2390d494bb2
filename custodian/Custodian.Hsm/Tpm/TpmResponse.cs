namespace Custodian.Hsm.Tpm;

/// <summary>Translates the response codes of a TPM and its software stack (TPM 2.0 part 2, section 6.6).</summary>
internal static class TpmResponse
{
    public const uint NoSuchHandle = 0x08B;
    public const uint NoRoomForObjects = 0x902;
    public const uint NoRoomForSessions = 0x903;

    private const uint TctiLayer = 10;

    /// <summary>The code without the number of the handle, session or parameter that it is about.</summary>
    public static uint Cause(uint code) => code >> 16 == 0 && (code & 0x80) != 0 ? code & 0xBF : code;

    /// <exception cref="HsmException">The code is no success.</exception>
    public static void Check(uint code, string command)
    {
        if (code != 0)
        {
            var (errorClass, words) = Explain(code, command);
            throw new HsmException(errorClass, code, command, $"{words} ({command}, code 0x{code:x}).");
        }
    }

    private static (HsmErrorClass Class, string Words) Explain(uint code, string command) =>
        Cause(code) switch
        {
            0x08E or 0x0A2 when command is "CreatePrimary" or "EvictControl" => (
                HsmErrorClass.Fatal,
                "The TPM's owner hierarchy has a password; remove it with 'tpm2_changeauth -c owner -p PASSWORD', and set it again afterwards"
            ),
            0x08E or 0x0A2 => (HsmErrorClass.Pin, "The TPM refuses the PIN"),
            0x09F => (HsmErrorClass.Data, "The key is damaged, or belongs to another parent"),
            0x0A7 => (HsmErrorClass.Data, "The point is none of the curve"),
            0x085 or 0x120 => (
                HsmErrorClass.Fatal,
                "The TPM or its storage hierarchy is switched off; switch it on in the firmware's settings"
            ),
            0x101 => (HsmErrorClass.Fatal, "The TPM has failed its own test; restart the machine"),
            0x14B => (HsmErrorClass.Fatal, "The TPM has no room for another persistent key; retire an older wrap key first"),
            0x901 => (HsmErrorClass.Fatal, "A session of another program has been idle for too long; end other commands that use the TPM"),
            NoRoomForSessions or 0x905 => (
                HsmErrorClass.Fatal,
                "Other programs have used up the TPM's sessions; end those programs, and run 'tpm2_flushcontext -s' and 'tpm2_flushcontext -l'"
            ),
            NoRoomForObjects or 0x906 => (
                HsmErrorClass.Fatal,
                "Other programs have used up the TPM's room for keys; end those programs, and run 'tpm2_flushcontext -t'"
            ),
            _ when code >> 16 == TctiLayer => (HsmErrorClass.Fatal, "The TPM does not answer"),
            _ => (HsmErrorClass.Fatal, "The TPM refuses a command"),
        };
}
