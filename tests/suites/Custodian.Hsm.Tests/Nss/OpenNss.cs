using Net.Pkcs11Interop.Common;

namespace Custodian.Hsm.Tests.Nss;

/// <summary>
/// The softoken of NSS with a fresh database and a user PIN. This second module finds code that works with SoftHSM only. NSS does not
/// enforce the key policy, so the policy is not tested here.
/// </summary>
public class NssToken : IDisposable
{
    public static string ModulePath => Installed.Require("/usr/lib/x86_64-linux-gnu/libsoftokn3.so");

    private const string Label = "NSS Certificate DB";

    private readonly string root = Directory.CreateTempSubdirectory("custodian-nss-").FullName;
    private readonly HsmPin pin = new("user-pin-1234"u8);

    public NssToken() => SetFirstPin();

    internal string Parameters => $"configdir='sql:{root}' certPrefix='' keyPrefix='' secmod='secmod.db' flags=";

    internal Pkcs11HsmOptions Options =>
        new()
        {
            Evaluation = Mode,
            ModulePath = ModulePath,
            ModuleParameters = Parameters,
            TokenLabel = Label,
            Pin = pin,
            Sessions = 4,
        };

    private protected virtual EvaluationMode Mode => EvaluationMode.Hsm;

    /// <summary>Opens one more session. It is logged in, because the HSM has logged in this process.</summary>
    internal Pkcs11Session OpenSession(bool readWrite = false)
    {
        using var module = Pkcs11Module.Acquire(ModulePath, Parameters);
        return module.OpenSession(TokenChoice.Find(module, Label), readWrite);
    }

    public void Dispose()
    {
        pin.Dispose();
        Directory.Delete(root, recursive: true);
    }

    // In a new database the security officer has no PIN, and may set the user's PIN.
    private void SetFirstPin()
    {
        using var module = Pkcs11Module.Acquire(ModulePath, Parameters);
        using var session = module.OpenSession(module.Slots().Single(slot => slot.Token.Label == Label), readWrite: true);
        session.Login(CKU.CKU_SO, []);
        session.InitializePin(pin.Bytes);
        session.Logout();
    }
}

/// <summary>The same token with keys, opened with four sessions. One test class shares it.</summary>
public class OpenNss : NssToken, IAsyncLifetime
{
    private LocalHsm? hsm;

    internal LocalHsm Hsm => hsm ?? throw new InvalidOperationException("The fixture is not initialised.");

    internal IReadOnlyList<TokenKeyDescription> Keys { get; private set; } = [];

    public async ValueTask InitializeAsync()
    {
        Keys = await TokenKeys.CreateAsync(Options, CancellationToken.None);
        hsm = await LocalHsm.OpenAsync(Options, CancellationToken.None);
        await hsm.RefreshKeysAsync([.. Keys.Select(key => key.Key)]);
    }

    public async ValueTask DisposeAsync()
    {
        await Hsm.DisposeAsync();
        Dispose();
    }
}

/// <summary>The same token with the keys of a node that evaluates in memory.</summary>
public sealed class OpenNssInMemory : OpenNss
{
    private protected override EvaluationMode Mode => EvaluationMode.Memory;
}
