namespace Custodian.Hsm.Tests.SoftHsm;

/// <summary>One token with a user PIN in its own SoftHSM. It has no keys until <see cref="CreateKeysAsync()"/>.</summary>
public class SoftHsmToken : IDisposable
{
    public const string Label = "node";

    public SoftHsmToken()
    {
        SoftHsm = new SoftHsmDirectory();
        using var securityOfficer = new HsmPin("12345678"u8);
        Description = Pkcs11Token.Initialise(SoftHsmDirectory.ModulePath, Label, securityOfficer, Pin);
    }

    public SoftHsmDirectory SoftHsm { get; }

    /// <summary>The path of the module through which the token is used.</summary>
    public virtual string ModulePath => SoftHsmDirectory.ModulePath;

    internal HsmPin Pin { get; } = new("user-pin-1234"u8);

    internal TokenDescription Description { get; }

    /// <summary>The keys that were made last; null if none were made.</summary>
    internal IReadOnlyList<TokenKey>? Made { get; private set; }

    /// <summary>Options that authorise the given keys, or by default the keys that were made.</summary>
    internal Pkcs11HsmOptions Options(
        int sessions = 2,
        int maxAdmitted = 128,
        int maxWaiting = 256,
        TimeProvider? timeProvider = null,
        HsmPin? pin = null,
        EvaluationMode evaluation = EvaluationMode.Hsm,
        IReadOnlyList<TokenKey>? authorised = null
    ) =>
        new()
        {
            ModulePath = ModulePath,
            TokenLabel = Label,
            Pin = pin ?? Pin,
            Evaluation = evaluation,
            Sessions = sessions,
            MaxAdmitted = maxAdmitted,
            Authorised = authorised ?? Made,
            MaxWaiting = maxWaiting,
            AdmissionWait = Patience.Limit,
            TimeProvider = timeProvider ?? TimeProvider.System,
        };

    /// <summary>Options that authorise these keys in addition to the ones that were made.</summary>
    internal Pkcs11HsmOptions With(params IReadOnlyList<TokenKey> further) => Options(authorised: [.. Made ?? [], .. further]);

    /// <summary>Options that authorise no key. Existing blobs can still be opened.</summary>
    internal Pkcs11HsmOptions OpenOnly() =>
        new()
        {
            ModulePath = ModulePath,
            TokenLabel = Label,
            Pin = Pin,
            Sessions = 2,
        };

    /// <summary>Examines the module. The clock jumps ahead whenever it is read, so the trial of speed makes only a few evaluations.</summary>
    internal Task<ModuleExamination> ExamineAsync(int sessions = 2, HsmPin? pin = null, EvaluationMode evaluation = EvaluationMode.Hsm)
    {
        var time = new TestClock { AutoAdvanceAmount = TimeSpan.FromMilliseconds(100) };
        return TokenKeys.ExamineAsync(Options(sessions, timeProvider: time, pin: pin, evaluation: evaluation), CancellationToken.None);
    }

    internal Task<IReadOnlyList<TokenKeyDescription>> CreateKeysAsync() => CreateKeysAsync(EvaluationMode.Hsm);

    internal async Task<IReadOnlyList<TokenKeyDescription>> CreateKeysAsync(EvaluationMode evaluation)
    {
        var made = await TokenKeys.CreateAsync(Options(evaluation: evaluation), CancellationToken.None);
        Made = [.. made.Select(key => key.Key)];
        return made;
    }

    /// <summary>Changes the objects in the token, as anybody with the PIN can.</summary>
    internal void Edit(Action<Pkcs11Session> edit)
    {
        using var connection = TokenConnection.Open(Options());
        using var session = connection.OpenSession(readWrite: true);
        edit(session);
    }

    public void Dispose()
    {
        Pin.Dispose();
        SoftHsm.Dispose();
    }
}
