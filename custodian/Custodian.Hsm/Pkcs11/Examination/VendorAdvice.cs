namespace Custodian.Hsm.Pkcs11.Examination;

/// <summary>
/// Names the setting of a vendor's HSM that an operator must change, based on the findings of an examination. It recognises the vendor by
/// the name of the library, or by the maker that module and token name.
/// </summary>
internal static class VendorAdvice
{
    private const string CloudHsm = "AWS CloudHSM";
    private const string Luna = "Luna";
    private const string NShield = "nShield";
    private const string SingleProcess = "CKNFAST_ASSUME_SINGLE_PROCESS";
    private const string Assurances =
        "nShield: CKNFAST_DEBUG makes the module log which security assurance refuses it; permit that one by its name in CKNFAST_OVERRIDE_SECURITY_ASSURANCES";

    private static readonly (string Vendor, string[] Marks)[] Vendors =
    [
        (CloudHsm, ["cloudhsm", "Cavium", "Marvell"]),
        (Luna, ["Cryptoki2", "Luna"]),
        (NShield, ["cknfast", "nCipher"]),
    ];

    private static readonly (string Vendor, string Needed, string Advice)[] Settings =
    [
        (CloudHsm, PinState.Taken, "AWS CloudHSM: the PIN is USER:PASSWORD of a crypto user"),
        (CloudHsm, ModuleCapability.RawEcdh, "AWS CloudHSM has no setting for this"),
        (
            Luna,
            ModuleCapability.KeyWrap,
            "Luna: a node that evaluates in the HSM needs partition policy 0 (private key cloning) off and 1 (private key wrapping) on; "
                + "then the audit key cannot be cloned"
        ),
        (Luna, ModuleCapability.RawEcdh, "Luna Cloud HSM makes every derived key sensitive, and has no setting for this"),
        (NShield, ModuleCapability.RawEcdh, Assurances),
        (NShield, ModuleCapability.KeyWrap, Assurances),
    ];

    /// <summary>Adds advice to the parts that are not as they should be, and a part for a setting that no trial can show.</summary>
    /// <param name="marks">The name of the library, and the maker that module and token name.</param>
    public static IReadOnlyList<ExaminedPart> AddTo(IReadOnlyList<ExaminedPart> parts, string marks)
    {
        var vendor = Vendors.FirstOrDefault(one => one.Marks.Any(mark => marks.Contains(mark, StringComparison.OrdinalIgnoreCase))).Vendor;
        var advised = parts.Select(part => Advise(part, vendor));
        return vendor == NShield ? [.. advised, KeysOfOthers()] : [.. advised];
    }

    private static ExaminedPart Advise(ExaminedPart part, string? vendor)
    {
        var advice = Settings.FirstOrDefault(setting => setting.Vendor == vendor && setting.Needed == part.Needed).Advice;
        return part.Fitness == Fitness.Good || advice is null ? part : part with { Meaning = $"{part.Meaning}. {advice}" };
    }

    // A trial in one process cannot show it.
    private static ExaminedPart KeysOfOthers()
    {
        const string Needed = "keys that 'custodian keys rotate' makes beside a serving node";
        var file = Path.Combine(Environment.GetEnvironmentVariable("NFAST_HOME") ?? "/opt/nfast", "cknfastrc");
        var lines = File.Exists(file) ? File.ReadAllLines(file) : [];
        var value = Environment.GetEnvironmentVariable(SingleProcess)
            ?? lines.LastOrDefault(line => line.StartsWith(SingleProcess, StringComparison.Ordinal));
        return value?.EndsWith('0') == true
            ? new(Needed, $"seen at once ({SingleProcess}=0)", Fitness.Good, "")
            : new(Needed, "hidden from the node until it restarts", Fitness.Weaker, $"nShield: write {SingleProcess}=0 into {file}");
    }
}
