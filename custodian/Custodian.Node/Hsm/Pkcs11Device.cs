using Custodian.Hsm.Pkcs11;
using Custodian.Server.Settings;

namespace Custodian.Node.Hsm;

/// <summary>A token of a PKCS#11 module.</summary>
/// <param name="Module">The path of the module.</param>
/// <param name="Serial">Chooses among tokens of one label; null where the label is enough.</param>
internal sealed record Pkcs11Device(string Module, string Label, string? Serial = null) : HsmDevice
{
    internal override HsmKind Kind => HsmKind.Pkcs11;

    internal override string Name => $"token {TokenName}";

    internal override string Address => Module;

    internal override string Identity => $"{Module} {TokenName}";

    private string TokenName => Serial is null ? $"'{Label}'" : $"'{Label}' with serial {Serial}";

    /// <setting name="hsm:module">The path of the PKCS#11 module.</setting>
    /// <setting name="hsm:token">The label of the token.</setting>
    /// <setting name="hsm:serial">The serial number of the token, if several tokens have the same label.</setting>
    internal static Pkcs11Device Read(SettingsReader settings) =>
        new(
            settings.RequiredFile("hsm:module", "the path of the PKCS#11 module, such as /usr/lib/softhsm/libsofthsm2.so"),
            settings.Required("hsm:token", "the label of the token"),
            settings.Optional("hsm:serial")
        );

    internal override HsmOptions Options(HsmPin pin) =>
        new Pkcs11HsmOptions
        {
            ModulePath = Module,
            TokenLabel = Label,
            TokenSerial = Serial,
            Pin = pin,
        };

    internal override string Explain(HsmException failure)
    {
        if (failure.IsOfTokenDisk)
        {
            return $"the HSM's {Name} was not asked: {failure.Message.TrimEnd('.')}";
        }

        string call =
            failure.ReturnValue == 0 || failure.Message.Contains(failure.Function, StringComparison.Ordinal)
                ? ""
                : $" ({failure.Function}, CK_RV 0x{failure.ReturnValue:x})";
        string problem = $"the HSM's {Name} does not work: {failure.Message.TrimEnd('.')}{call}";
        if (failure.IsOfAmbiguousToken)
        {
            return problem;
        }

        string advice = failure.Class switch
        {
            HsmErrorClass.Pin => "the PIN was tried once; check it before you start again, because an HSM locks after a few wrong ones",
            HsmErrorClass.Fatal =>
                "check that the module finds its configuration (SoftHSM: SOFTHSM2_CONF) and that the token exists, or run 'custodian doctor'",
            _ => "try again; if it fails again, read the HSM's own log",
        };
        return $"{problem}; {advice}";
    }

    internal override string Describe(TokenDescription token) => $"token '{token.Label}', serial {token.Serial}";

    internal override string AdviseOnRemoving(IReadOnlyList<string> labels)
    {
        // pkcs11-tool takes no serial number. Of several tokens with one label it uses the first.
        string slot = Serial is null ? $"--token-label '{Label}'" : "--slot SLOT";
        string slotAdvice = Serial is null
            ? ""
            : $" (SLOT is the number in brackets that 'pkcs11-tool --module {Module} --list-token-slots' shows above serial {Serial})";
        return $"{slotAdvice}:{string.Concat(labels.SelectMany(Removals))}";

        IEnumerable<string> Removals(string label) =>
            (label.StartsWith("custodian/audit/", StringComparison.Ordinal) ? ["privkey", "pubkey"] : (string[])["secrkey"]).Select(type =>
                $"\n  pkcs11-tool --module {Module} {slot} --login --delete-object --type {type} --label {label}"
            );
    }
}
