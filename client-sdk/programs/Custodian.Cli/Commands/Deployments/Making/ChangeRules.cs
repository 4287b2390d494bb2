namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>Refuses the changes of login, vault and service after which people would not find what they have stored.</summary>
internal static class ChangeRules
{
    /// <summary>The hint for an operator who only corrects a first attempt.</summary>
    internal const string StartAgain = "if nobody has used this deployment yet, remove the folder of --out and start again";

    /// <exception cref="CommandFailedException">It is such a change.</exception>
    internal static void Check(Description wanted, FormerDeployment former, List<Warning> warnings)
    {
        if (former.VaultId is { } vault && wanted.Vault?.Place.Id.Value != vault)
        {
            throw wanted.Root.Wrong("vault", $"a card with the vault_id {vault}, which has people's data", StartAgain);
        }

        if (former.Service is { } service && wanted.App?.Service is null)
        {
            throw wanted.Root.Wrong(
                "app.service",
                $"there: the set {service.Set.Id} keeps people's keys",
                "to stop offering that level, only take it out of app.levels"
            );
        }

        if (former.Login is null)
        {
            warnings.Add(
                new Warning($"there is no login.json beside {former.File}", "make sure that the issuer is the one that people use now")
            );
        }
        else
        {
            CheckLogin(wanted.Login, former.Login, warnings);
        }
    }

    private static void CheckLogin(Section login, Section former, List<Warning> warnings)
    {
        // An account is named by the issuer at which it began, however often the provider has moved since.
        string first = Issuer(former.Part("continues") ?? former);
        Section? continues = login.Part("continues");
        if (Issuer(continues ?? login) != first)
        {
            throw login.Wrong(
                continues is null ? "issuer" : "continues.issuer",
                $"{first}: under another issuer, everybody has an empty account",
                $"if the provider has moved, name that issuer in login.continues; {StartAgain}"
            );
        }

        if (Issuer(login) != Issuer(former))
        {
            return;
        }

        if (Claim(continues ?? login) != Claim(former.Part("continues") ?? former))
        {
            // After a move, the operator may have to correct the claim that has the former subject.
            warnings.Add(
                continues is null
                    ? throw login.Wrong(
                        "subject_claim",
                        $"{Claim(former)}: with another subject, everybody has an empty account",
                        StartAgain
                    )
                    : new Warning("login.continues.subject_claim has changed", "if the claim has other values, people get empty accounts")
            );
        }

        if (login.Text("client_id", "a text") != former.Text("client_id", "a text"))
        {
            warnings.Add(
                new Warning("login.client_id has changed", "if the provider gives each client other subjects, people get empty accounts")
            );
        }
    }

    private static string Issuer(Section login) => login.RequiredText("issuer", "an https address");

    private static string Claim(Section login) => login.Text("subject_claim", "the name of a claim") ?? "sub";
}
