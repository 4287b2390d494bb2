using System.CommandLine;
using Custodian.Server.Delivery;

namespace Custodian.Server.Host;

/// <summary>The options with which <c>doctor</c> sends trial notices.</summary>
internal sealed class TrialOptions
{
    internal Option<string?> Mail { get; } =
        new("--trial-mail") { Description = "also send a trial mail to this address", HelpName = "address" };

    internal Option<bool> Webhook { get; } =
        new("--trial-webhook") { Description = "also send a notice of the type trial to each webhook" };

    /// <exception cref="OperatorException">The address is none, or the way is off.</exception>
    internal NoticeTrial Read(ParseResult parsed, NoticeSettings settings)
    {
        var trial = new NoticeTrial(parsed.GetValue(Mail)?.Trim().ToLowerInvariant(), parsed.GetValue(Webhook));
        string? problem =
            trial.MailTo is { } to && !AddressForm.IsValid(to) ? $"{Mail.Name} needs one address alone, such as name@example.com"
            : trial.MailTo is not null && settings.Mail is null ? $"{Mail.Name} needs a mail server; set {MailSettings.Section}:host"
            : trial.Webhooks && settings.Webhooks.IsEmpty ? $"{Webhook.Name} needs a webhook; see docs/operators/notices.md"
            : null;
        return problem is null ? trial : throw new OperatorException(problem, ExitCode.Usage);
    }
}
