using System.Text.RegularExpressions;
using Custodian.Hsm.Kms;
using Custodian.Server.Settings;

namespace Custodian.Node.Hsm;

/// <summary>A node's keys in AWS KMS.</summary>
/// <param name="Endpoint">The address of the service; null for that of the region.</param>
/// <param name="DeadlineMs">The value of <c>hsm:deadline_ms</c>. An operation fails earlier, so its process is not killed.</param>
internal sealed partial record KmsDevice(string Region, NodeId Node, string? Endpoint, int DeadlineMs) : HsmDevice
{
    /// <summary>The value of <c>hsm:kind</c>.</summary>
    internal const string Word = "aws_kms";

    internal override HsmKind Kind => HsmKind.AwsKms;

    internal override string Name => $"AWS KMS of {Region}";

    internal override string Address => Region;

    internal override EvaluationMode? OnlyMode => EvaluationMode.Memory;

    /// <setting name="hsm:region">The AWS region of KMS.</setting>
    /// <setting name="hsm:endpoint">Another address of KMS, such as a VPC endpoint.</setting>
    internal static KmsDevice Read(SettingsReader settings, NodeId node)
    {
        string region = settings.Required("hsm:region", "the AWS region of the keys, such as eu-west-1").ToLowerInvariant();
        if (region.Length > 0 && !RegionForm().IsMatch(region))
        {
            settings.Mistake("hsm:region", $"'{region}' is no AWS region; write its code, such as eu-west-1");
        }

        return new(region, node, ReadEndpoint(settings), IsolationSettings.Read(settings, HsmKind.AwsKms).DeadlineMs);
    }

    internal override HsmOptions Options(HsmPin pin) =>
        new KmsOptions
        {
            Region = Region,
            Name = Node.Value,
            Endpoint = Endpoint,
            Pin = pin,
            TimeLimitMs = DeadlineMs / 5 * 4,
        };

    internal override string Describe(TokenDescription token) => Endpoint is null ? Name : $"{Name}, at {Endpoint}";

    internal override string AdviseOnRemoving(IReadOnlyList<string> labels)
    {
        using HsmPin none = HsmPin.None();
        string where = Endpoint is null ? $"--region {Region}" : $"--region {Region} --endpoint-url {Endpoint}";
        IEnumerable<string> aliases = labels.Select(((KmsOptions)Options(none)).AliasOf);
        return ". The key behind each alias stays, and costs money until you schedule its deletion:"
            + string.Concat(aliases.Select(alias => $"\n  aws kms delete-alias {where} --alias-name {alias}"));
    }

    private static string? ReadEndpoint(SettingsReader settings)
    {
        if (settings.Optional("hsm:endpoint") is not { } text)
        {
            return null;
        }

        // Requests carry records' keys.
        Uri? address = Uri.TryCreate(text, UriKind.Absolute, out Uri? parsed) ? parsed : null;
        if (address is ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true }) and { PathAndQuery: "/", UserInfo: "", Fragment: "" })
        {
            return address.GetLeftPart(UriPartial.Authority);
        }

        settings.Mistake("hsm:endpoint", "must be https://HOST or https://HOST:PORT, with no path; http is allowed on loopback only");
        return null;
    }

    [GeneratedRegex(@"^[a-z]{2,4}(-[a-z]+)+-[0-9]+\z")]
    private static partial Regex RegionForm();
}
