using Custodian.Server.Settings;

namespace Custodian.Node.Hsm;

/// <summary>The HSM that the settings name, and the words for it. Each kind of HSM has its own record.</summary>
internal abstract record HsmDevice
{
    internal const string KindSetting = "hsm:kind";

    internal abstract HsmKind Kind { get; }

    /// <summary>The HSM as messages name it, after "the".</summary>
    internal abstract string Name { get; }

    /// <summary>Where it is: the path of the module, the TCTI or the region.</summary>
    internal abstract string Address { get; }

    /// <summary>Distinguishes it from every other HSM, in files that the node writes.</summary>
    internal virtual string Identity => $"{Address} {Name}";

    /// <summary>The only mode that this kind can do; null if it can do both.</summary>
    internal virtual EvaluationMode? OnlyMode => null;

    /// <summary>Problems that the operator should fix, although the node works.</summary>
    internal virtual IEnumerable<string> Warnings => [];

    /// <param name="data">The node's data folder.</param>
    /// <setting name="hsm:kind">The kind of HSM. A node keeps it for life.</setting>
    internal static HsmDevice Read(SettingsReader settings, NodeId node, string data) =>
        settings.Choice(KindSetting, "pkcs11", TpmDevice.Word, KmsDevice.Word) switch
        {
            TpmDevice.Word => TpmDevice.Read(settings, data),
            KmsDevice.Word => KmsDevice.Read(settings, node),
            _ => Pkcs11Device.Read(settings),
        };

    internal abstract HsmOptions Options(HsmPin pin);

    /// <summary>Words a failure for the operator.</summary>
    internal virtual string Explain(HsmException failure) => $"the {Name} does not work: {failure.Message.TrimEnd('.')}";

    /// <summary>The line of <c>custodian status</c> for an open HSM.</summary>
    internal virtual string Describe(TokenDescription token) => $"{Name}, {token.Manufacturer} {token.Model}";

    /// <summary>Tells how to remove the keys of an interrupted init. It continues a sentence.</summary>
    internal virtual string AdviseOnRemoving(IReadOnlyList<string> labels) => "";
}
