using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>Tells the user what an answer shares, and how to bring its return code to the business.</summary>
internal static class AnswerReport
{
    /// <param name="isEarlier">Whether the user gave this answer before this command.</param>
    internal static void Write(VaultCommandContext call, GivenAnswer answer, bool isEarlier)
    {
        var names = call.ListWithTrash().ToDictionary(item => item.Id, item => item.Card.Name);
        VaultShare[] open = [.. answer.Shares.Where(share => share.Withdrawn is null && share.Until > call.Client.Now)];
        string what = string.Join(", ", open.Select(share => Wording.Line(names.GetValueOrDefault(share.Attribute, ""))));
        string earlier = isEarlier ? $"you answered this request on {Wording.Time(answer.Time)}; --again answers it once more\n" : "";
        string state =
            open.Length == 0
                ? $"{answer.Domain} can no longer read your answer\n"
                : $"{answer.Domain} can read {what} until {VaultWording.LastDay(open[0].Until)}\n{NextStep(answer)}";
        call.Reporter.Result(
            new JsonObject
            {
                ["domain"] = answer.Domain,
                ["reference"] = answer.Reference,
                ["code"] = answer.Code,
                ["return"] = answer.ReturnAddress?.AbsoluteUri,
                ["time"] = Wording.Iso(answer.Time),
                ["answered_before"] = isEarlier,
                ["shares"] = VaultReport.List(answer.Shares, share => VaultReport.ToJson(share, names.GetValueOrDefault(share.Attribute))),
            },
            earlier + state
        );
        if (open.Length > 0)
        {
            call.Reporter.Step(VaultWording.KindOf(open, call.Client.Shares));
        }
    }

    private static string NextStep(GivenAnswer answer) =>
        (answer.ReturnAddress is { } address ? $"to finish, open this in the browser in which you began:\n{address.AbsoluteUri}\n" : "")
        + $"your return code: {answer.Code}\n"
        + $"enter it only at {answer.Domain}; whoever else asks you for the code or the address wants to pass for you\n";
}
