namespace Custodian.Node.Hsm;

/// <summary>Error messages for a failing HSM, with advice.</summary>
internal static class HsmAdvice
{
    internal static string For(HsmException error, HsmSettings hsm)
    {
        string call =
            error.ReturnValue == 0 || error.Message.Contains(error.Function, StringComparison.Ordinal)
                ? ""
                : $" ({error.Function}, CK_RV 0x{error.ReturnValue:x})";
        string problem = $"the HSM's token {hsm.TokenName} does not work: {error.Message.TrimEnd('.')}{call}";
        if (error.IsOfAmbiguousToken)
        {
            return problem;
        }

        string advice = error.Class switch
        {
            HsmErrorClass.Pin => "the PIN was tried once; check it before you start again, because an HSM locks after a few wrong ones",
            HsmErrorClass.Fatal =>
                "check that the module finds its configuration (SoftHSM: SOFTHSM2_CONF) and that the token exists, or run 'custodian doctor'",
            _ => "try again; if it fails again, read the HSM's own log",
        };
        return $"{problem}; {advice}";
    }
}
