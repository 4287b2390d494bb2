namespace Custodian.Hsm.Tests.Vendors;

/// <summary>A SoftHSM token that is used through a vendor's module.</summary>
public class VendorToken : SoftHsmToken
{
    public const string CloudHsm = "libcloudhsm_pkcs11.so";
    public const string Luna = "libCryptoki2_64.so";
    public const string LunaFips = "luna-fips/libCryptoki2_64.so";
    public const string LunaExport = "luna-export/libCryptoki2_64.so";
    public const string LunaCloud = "luna-cloud/libCryptoki2_64.so";
    public const string NShield = "libcknfast.so";

    public VendorToken(string module)
    {
        ModulePath = Path.GetFullPath(Path.Combine(SoftHsm.Tokens, "..", module));
        VendorModule.Make(ModulePath);
    }

    public override string ModulePath { get; }
}

/// <summary>The same token with keys, opened with four sessions in the mode that the vendor allows. One test class shares it.</summary>
public abstract class OpenVendor(string module, EvaluationMode mode) : VendorToken(module), IAsyncLifetime
{
    private LocalHsm? hsm;

    internal LocalHsm Hsm => hsm ?? throw new InvalidOperationException("The fixture is not initialised.");

    public async ValueTask InitializeAsync()
    {
        await CreateKeysAsync(mode);
        hsm = await LocalHsm.OpenAsync(Options(sessions: 4, evaluation: mode), CancellationToken.None);
    }

    public async ValueTask DisposeAsync()
    {
        await Hsm.DisposeAsync();
        Dispose();
    }
}
