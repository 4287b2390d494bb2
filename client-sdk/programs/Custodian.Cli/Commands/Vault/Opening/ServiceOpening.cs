using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Opens a vault with the root that a service keeps. A login is enough for that.</summary>
internal static class ServiceOpening
{
    /// <summary>The way on, for a person whose root the service no longer keeps.</summary>
    private const string MovedUp =
        $"you may have moved up in the app. If custodians keep your key now, leave {ServiceSet.OptionName} out; if you keep it yourself, "
        + "name its file with --root. If not, check that you logged in as the same user";

    /// <summary>Tries each key that the service keeps, the newest first: an interrupted change can leave two.</summary>
    /// <param name="subjectClaim">The claim that names the user, unless the service has a login file.</param>
    /// <param name="open">Opens a vault that is there.</param>
    /// <exception cref="CommandFailedException">The service gives no key that opens a vault.</exception>
    internal static async Task<VaultClient> OpenAsync(
        Caller caller,
        ClientInput service,
        string subjectClaim,
        Func<byte[], Task<VaultClient>> open,
        CancellationToken cancellation
    )
    {
        using RecoverResult recovered = await RecoverAsync(caller, service, subjectClaim, cancellation);
        VaultException? first = null;
        foreach (SecretBytes key in recovered.OtherKeys.Select(other => other.PrivateKey).Prepend(recovered.PrivateKey))
        {
            try
            {
                using var root = VaultRoot.Of("the key that the service keeps", key);
                return await open(root.Bytes);
            }
            catch (VaultException closed) when (closed.Failure is VaultFailure.WrongRoot or VaultFailure.NotFound)
            {
                first ??= closed;
            }
        }

        throw first!.Failure == VaultFailure.WrongRoot
            ? new CommandFailedException(ExitCode.Usage, "wrong_root", "the key that the service keeps does not open your vault", MovedUp)
            : new CommandFailedException(ExitCode.NoRecord, "not_found", "you have no vault yet", "make it in the app");
    }

    /// <summary>Says who else can open the vault, if a service has its root.</summary>
    internal static void Warn(Reporter reporter, VaultClient client)
    {
        if (client.IsKeyHeldByPlatform)
        {
            reporter.Warn("a service keeps your key: the service, and anybody who logs in as you, can open your vault");
        }
    }

    /// <summary>
    /// Only the app moves up safely. The service knows the keys inside the vault, so the new root must name them (keys.md section 3).
    /// </summary>
    internal static CommandFailedException OnlyInTheApp() =>
        new(
            ExitCode.Conflict,
            "key_of_service",
            "nothing was changed: custody does not change a vault's key from or to one that a service keeps",
            "do it in the app, under Protection: it moves you up, and gives you a new key after a theft"
        );

    /// <summary>Makes a client of the service, for the caller to dispose. Renews the login if it is about to end.</summary>
    internal static async Task<ServiceCustody> ConnectAsync(
        Caller caller,
        ClientInput service,
        string subjectClaim,
        CancellationToken cancellation
    )
    {
        CustodianClientOptions options = service.NewOptions(caller.Environment, caller.Reporter);
        options.SubjectClaim = service.Login?.SubjectClaim ?? subjectClaim;
        await using (CustodianClient asking = new(service.Set, options))
        {
            await service.Tokens.RenewAsync(asking, cancellation);
        }

        return new ServiceCustody(service.Set, options);
    }

    /// <exception cref="CommandFailedException">The service gives no key.</exception>
    internal static async Task<RecoverResult> RecoverAsync(
        Caller caller,
        ClientInput service,
        string subjectClaim,
        CancellationToken cancellation
    )
    {
        await using ServiceCustody custody = await ConnectAsync(caller, service, subjectClaim, cancellation);
        using IDisposable wait = caller.Reporter.Wait("the service");
        try
        {
            return await custody.RecoverAsync(progress: null, cancellation);
        }
        catch (CustodyException error)
        {
            throw Explain(error);
        }
    }

    /// <summary>The usual messages speak of custodians and of a secret, and this person has neither.</summary>
    private static CommandFailedException Explain(CustodyException error)
    {
        (string message, string hint) = error switch
        {
            RecordNotFoundException => ("the service keeps no key for you", MovedUp),
            WrongSecretException => (
                "the key at these nodes needs a secret, and this try has used up an attempt",
                $"if they are your custodians, name their file with --set, and not with {ServiceSet.OptionName}"
            ),
            LockedException => (
                "your key is locked at the service: somebody with your login has made wrong attempts",
                "change the password of your login, and try again later; if you have a spare key, name its file with --root"
            ),
            TokenRejectedException => (
                "the access tokens for the service are missing or were rejected",
                "log in again with custody login, or name new token files with --tokens"
            ),
            _ => (
                "the service did not give your key",
                "check your connection, and try again in a few minutes; else tell the makers of the app"
            ),
        };
        CommandFailedException usual = Failures.Of(error);
        return new CommandFailedException(usual.ExitCode, usual.Code, message, hint) { Nodes = usual.Nodes, Details = usual.Details };
    }
}
