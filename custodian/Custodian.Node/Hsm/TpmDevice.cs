using Custodian.Hsm.Tpm;
using Custodian.Server.Files;
using Custodian.Server.Settings;

namespace Custodian.Node.Hsm;

/// <summary>A TPM 2.0.</summary>
/// <param name="Tcti">The TPM as the TCTI loader names it.</param>
/// <param name="Folder">The node's data folder. It has the key file, and gets new clone files.</param>
internal sealed record TpmDevice(string Tcti, string Folder) : HsmDevice
{
    /// <summary>The value of <c>hsm:kind</c>.</summary>
    internal const string Word = "tpm";

    /// <summary>The kernel's resource manager, through which several programs share the first TPM.</summary>
    internal const string UsualTcti = "device:/dev/tpmrm0";

    internal override HsmKind Kind => HsmKind.Tpm;

    internal override string Name => $"TPM at {Tcti}";

    internal override string Address => Tcti;

    internal override EvaluationMode? OnlyMode => EvaluationMode.Hsm;

    internal override IEnumerable<string> Warnings
    {
        get
        {
            try
            {
                var keys = TpmKeySet.TryRead(Folder);
                return [.. TakenGeneration.WarnOfUnfinishedChange(Folder, keys), .. CloneFile.WarnOfFilesIn(Folder, keys)];
            }
            catch (Exception failure) when (failure is HsmException or IOException or UnauthorizedAccessException)
            {
                // The command reports this when it opens the TPM.
                return [];
            }
        }
    }

    /// <summary>Whether the key file is there. Without it, this node has given no key a PIN yet.</summary>
    internal bool HasKeys => File.Exists(Path.Combine(Folder, TpmKeySet.FileName));

    /// <summary>A path stands for the device at that path.</summary>
    /// <setting name="hsm:tcti">The path of the TPM's device, or a TCTI such as <c>swtpm:port=2321</c>.</setting>
    internal static TpmDevice Read(SettingsReader settings, string data)
    {
        string tcti = settings.Text("hsm:tcti", UsualTcti);
        return new(tcti.StartsWith("/dev/", StringComparison.Ordinal) ? $"device:{tcti}" : tcti, data);
    }

    internal override HsmOptions Options(HsmPin pin) =>
        new TpmOptions
        {
            Tcti = Tcti,
            Folder = Folder,
            Pin = pin,
            ReplaceFile = DurableFile.Replace,
        };

    internal override string Explain(HsmException failure) =>
        failure.Class == HsmErrorClass.Pin
            ? $"the {Name} refuses the PIN; put the right one back, or let 'custodian keys import --new-pin' give the keys this PIN"
            : base.Explain(failure);

    internal override string Describe(TokenDescription token) => $"{base.Describe(token)}, keys {token.Serial}";
}
