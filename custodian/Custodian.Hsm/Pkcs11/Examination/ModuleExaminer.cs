using System.Globalization;
using static Net.Pkcs11Interop.Common.CKA;

namespace Custodian.Hsm.Pkcs11.Examination;

/// <summary>
/// Examines a module and its token in the way in which a node would use them, before <see cref="TokenKeys.CreateAsync"/> or afterwards. It
/// changes nothing, because it uses only keys that end with their sessions.
/// </summary>
internal static class ModuleExaminer
{
    private const string Nothing = "nothing else could be looked at";

    private const string NoToken =
        "for a new node, 'custodian init --make-token' makes one where the module has a free slot, as SoftHSM has; "
        + "the token of a node that has served is elsewhere (SoftHSM: SOFTHSM2_CONF)";

    /// <summary>Examines a module and a token. Tries the PIN once, unless the token says that only one try is left.</summary>
    /// <param name="options">The token, the mode, and the number of sessions that a node would have.</param>
    /// <returns>The findings. If the module fails early, the examination ends there.</returns>
    /// <exception cref="InvalidOperationException">This process uses the token already.</exception>
    public static ModuleExamination Examine(Pkcs11HsmOptions options)
    {
        var parts = new List<ExaminedPart>();
        var marks = Path.GetFileName(options.ModulePath);
        TokenDescription? token = null;
        try
        {
            return ReturnValue.Guard(() =>
            {
                using var module = Pkcs11Module.Acquire(options.ModulePath, options.ModuleParameters);
                marks += $" {module.Maker()}";
                var slot = TokenChoice.Find(module, options.TokenLabel, options.TokenSerial);
                token = slot.Token;
                marks += $" {token.Manufacturer} {token.Model}";
                parts.Add(new("the module and its token", $"'{token.Label}', serial {token.Serial}", Fitness.Good, ""));
                parts.Add(PinState.Examine(slot.Flags));
                using var connection = TokenConnection.Open(options);
                var found = ExamineOpened(connection, token, options, parts);
                return found with { Parts = VendorAdvice.AddTo(found.Parts, marks) };
            });
        }
        catch (HsmException e)
        {
            var what = e.Class == HsmErrorClass.Pin ? PinState.Taken : "a module and token that open";
            if (parts.TrueForAll(part => part.Fitness != Fitness.Unfit))
            {
                parts.Add(new(what, e.Message.TrimEnd('.'), Fitness.Unfit, e.Function == TokenChoice.Search ? NoToken : Nothing));
            }
            return new(token, VendorAdvice.AddTo(parts, marks), null);
        }
    }

    private static ModuleExamination ExamineOpened(
        TokenConnection connection,
        TokenDescription token,
        Pkcs11HsmOptions options,
        List<ExaminedPart> parts
    )
    {
        var offered = connection.Mechanisms();
        var abilities = ModuleCapability.All.Select(ability => (Ability: ability, Failure: Failure(ability, connection))).ToList();
        var modes = EvaluationModes
            .All.Where(mode => abilities.TrueForAll(tried => tried.Failure is null || !tried.Ability.IsOf(mode)))
            .ToList();
        parts.AddRange(abilities.Select(tried => Part(tried.Ability, tried.Failure, offered, options.Evaluation, modes)));
        parts.Add(EvaluationModeCheck.Of(options.Evaluation, modes));
        parts.Add(ExamineSessions(connection, options.Sessions));
        var wraps = abilities.Exists(tried => tried.Ability.Words == ModuleCapability.KeyWrap && tried.Failure is null);
        parts.AddRange(
            Protection
                .All.Where(protection => protection.IsOf(options.Evaluation))
                .Select(protection => Examine(protection, connection, wraps))
        );
        parts.Add(ExamineCopies(connection));
        parts.AddRange(OwnKeys.Examine(connection, options.Evaluation, wraps));
        return new(token, parts, SpeedTrial.Run(connection, options)) { Modes = modes };
    }

    private static HsmException? Failure(ModuleCapability ability, TokenConnection connection)
    {
        try
        {
            ability.Prove(connection);
            return null;
        }
        catch (HsmException e)
        {
            return e;
        }
    }

    private static ExaminedPart Part(
        ModuleCapability ability,
        HsmException? failure,
        HashSet<CKM> offered,
        EvaluationMode mode,
        List<EvaluationMode> able
    )
    {
        var isListed = ability.Mechanisms.Count == 0 || ability.Mechanisms.Any(offered.Contains);
        var why = failure?.InnerException?.Message.TrimEnd('.') ?? failure?.Message;
        var found = (failure, isListed) switch
        {
            (null, true) => "does",
            (null, false) => "does, though it is not in its list of mechanisms",
            (_, true) => $"does not: {why}",
            _ => $"does not, and does not list it: {why}",
        };
        if (!ability.IsOf(mode))
        {
            return new(ability.Words, found, Fitness.Good, EvaluationModeCheck.NotNeeded);
        }
        return failure is null
            ? new(ability.Words, found, Fitness.Good, "")
            : new(ability.Words, found, Fitness.Unfit, EvaluationModeCheck.RefusalOf(able));
    }

    private static ExaminedPart Examine(Protection protection, TokenConnection connection, bool wraps)
    {
        if (protection.IsTriedByWrapping && !wraps)
        {
            return new(protection.Words, "not tried, since the module does not wrap", Fitness.Weaker, protection.Otherwise);
        }
        using var session = connection.OpenSession();
        try
        {
            return protection.Holds(connection, session)
                ? new(protection.Words, "enforced", Fitness.Good, "")
                : new(protection.Words, "accepted, but not enforced", Fitness.Weaker, protection.Otherwise);
        }
        catch (HsmException e)
        {
            return new(protection.Words, $"not accepted: {e.Message.TrimEnd('.')}", Fitness.Weaker, protection.Otherwise);
        }
    }

    private static ExaminedPart ExamineSessions(TokenConnection connection, int sessions)
    {
        // The sessions of the pool. The anchor session is open already.
        var opened = new List<Pkcs11Session>();
        var needed = string.Create(CultureInfo.InvariantCulture, $"{sessions + 1} sessions at once");
        var limit = connection.MaxSessions is { } most ? string.Create(CultureInfo.InvariantCulture, $"at most {most}") : "no limit named";
        try
        {
            while (opened.Count < sessions)
            {
                opened.Add(connection.OpenSession());
            }
            return connection.MaxSessions <= sessions
                ? new(needed, limit, Fitness.Unfit, Lower(connection.MaxSessions.Value - 1))
                : new(needed, $"opens them; {limit}", Fitness.Good, "");
        }
        catch (HsmException e)
        {
            return new(needed, $"{opened.Count + 1}, and then {e.Message.TrimEnd('.')}; {limit}", Fitness.Unfit, Lower(opened.Count));
        }
        finally
        {
            opened.ForEach(session => session.Dispose());
        }

        static string Lower(int most) => $"set hsm:sessions to at most {Math.Max(most, 1)}, or raise the token's limit";
    }

    private static ExaminedPart ExamineCopies(TokenConnection connection)
    {
        const string Needed = "session copies of the seal key";
        using var session = connection.OpenSession();
        using var template = new AttributeTemplate().Add(CKA_TOKEN, false);
        try
        {
            session.Copy(session.GenerateAesKey(ThrowawayKeys.Cipher), template);
            return new(Needed, "makes them", Fitness.Good, "");
        }
        catch (HsmException e)
        {
            return new(
                Needed,
                $"makes none: {e.Message.TrimEnd('.')}",
                Fitness.Weaker,
                "the token's own key is used, which some modules are slower with"
            );
        }
    }
}
