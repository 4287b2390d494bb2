using System.Collections.Immutable;
using Custodian.Server.Settings;

namespace Custodian.Server.Limits;

/// <summary>An account with limits of its own (<c>limits:accounts</c>), such as that of a business with many customers.</summary>
/// <param name="Key">The key of its user (see <see cref="CallRates.KeyOf(Caller?)"/>).</param>
/// <param name="Calls">How often it may call.</param>
/// <param name="Writes">How often it may cause a durable write.</param>
/// <param name="CallsAtOnce">How many calls it may have at once.</param>
internal sealed record NamedAccount(UInt128 Key, Rate Calls, Rate Writes, int CallsAtOnce)
{
    private const int UsualRate = 500;
    private const int UsualCallsAtOnce = 3 * LimitSettings.UsualAccountCalls;

    /// <summary>Reads <c>limits:accounts</c>. By default, each call of such an account may be a write.</summary>
    /// <setting name="limits:accounts:N:issuer">One of <c>issuers</c>. After a move of the login, the former issuer.</setting>
    /// <setting name="limits:accounts:N:subject">The value of that issuer's <c>subject_claim</c>. After a move, the former one.</setting>
    /// <setting name="limits:accounts:N:rate">Replaces <c>limits:account_rate</c>.</setting>
    /// <setting name="limits:accounts:N:burst">Replaces <c>limits:account_burst</c>. The default is ten times the rate.</setting>
    /// <setting name="limits:accounts:N:writes_per_minute">Replaces <c>limits:account_writes_per_minute</c>. The default is 60 times the
    /// rate.</setting>
    /// <setting name="limits:accounts:N:writes_burst">Replaces <c>limits:account_writes_burst</c>. The default is 60 times the rate, but at
    /// least 5000.</setting>
    /// <setting name="limits:accounts:N:calls">Replaces <c>limits:account_calls</c>. For each 150, the account gets the vault's
    /// <see href="docs/spec/vault.md#9-calls">usual places</see> for each kind of call.</setting>
    internal static ImmutableArray<NamedAccount> ReadAll(SettingsReader settings)
    {
        HashSet<string?> issuers =
        [
            .. settings
                .Items("issuers")
                .Select(item => settings.Optional($"{item}:continues:issuer") ?? settings.Optional($"{item}:issuer")),
        ];
        List<NamedAccount> accounts = [];
        foreach (string item in settings.Items("limits:accounts"))
        {
            string issuer = settings.Required($"{item}:issuer", "the exact 'iss' that the account began with");
            string subject = settings.Required($"{item}:subject", "the account's name at this issuer, usually the 'sub' of its tokens");
            if (issuer.Length > 0 && !issuers.Contains(issuer) && !settings.LacksDeployment)
            {
                settings.Mistake($"{item}:issuer", $"is '{issuer}'; one of those in 'issuers', or the former one if that has 'continues'");
            }

            NamedAccount account = Read(settings, item, CallRates.KeyOf(issuer, subject));
            if (accounts.Exists(other => other.Key == account.Key))
            {
                settings.Mistake($"{item}:subject", $"'{subject}' is named twice");
            }

            accounts.Add(account);
        }

        return [.. accounts];
    }

    private static NamedAccount Read(SettingsReader settings, string item, UInt128 key)
    {
        int rate = Often("rate", UsualRate, lowest: 0);
        return new NamedAccount(
            key,
            new Rate(rate, Often("burst", Math.Max(1, 10 * rate), lowest: 1)),
            new Rate(
                Often("writes_per_minute", 60 * rate, lowest: 0),
                Often("writes_burst", Math.Max(5000, 60 * rate), lowest: 1),
                Seconds: 60
            ),
            settings.Number($"{item}:calls", UsualCallsAtOnce, 1, LimitSettings.MostAtOnce)
        );

        int Often(string name, int fallback, int lowest) =>
            settings.Number($"{item}:{name}", Math.Min(fallback, LimitSettings.MostOften), lowest, LimitSettings.MostOften);
    }
}
