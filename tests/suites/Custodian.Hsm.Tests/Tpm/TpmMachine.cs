using Custodian.Hsm.Tpm;
using Microsoft.Extensions.Time.Testing;

namespace Custodian.Hsm.Tests.Tpm;

/// <summary>A TPM, and a data folder and a PIN beside it. It has no keys until <see cref="CreateKeysAsync"/>.</summary>
public class TpmMachine : IAsyncLifetime
{
    private HsmPin Pin { get; } = new(Encoding.ASCII.GetBytes(RandomNumberGenerator.GetHexString(32)));

    private HsmPin Passphrase { get; } = new("six random words make a passphrase"u8);

    internal Swtpm Tpm { get; private set; } = null!;

    /// <summary>The clock of <see cref="OpenAsync"/>. It stands still, so that no session ends in the middle of a test.</summary>
    internal FakeTimeProvider Clock { get; } = new();

    internal TemporaryFolder Folder { get; } = new();

    internal IReadOnlyList<TokenKey>? Made { get; private set; }

    internal string KeyFile => Folder[TpmKeySet.FileName];

    /// <summary>The clone file of the present keys.</summary>
    internal string NewestClone => CloneFile.PathOf(Folder.Path, TpmKeySet.Read(Folder.Path));

    /// <summary>Options that authorise the keys that were made first. The passphrase is cheap to try.</summary>
    internal TpmOptions Options =>
        new()
        {
            Tcti = Tpm.Tcti,
            Folder = Folder.Path,
            Pin = Pin,
            Authorised = Made,
            Sessions = 4,
            AdmissionWait = Patience.Limit,
            Passphrase = Passphrase,
            CloneMemoryKib = 128,
            ReplaceFile = (path, text) =>
            {
                File.WriteAllText($"{path}.new", text);
                File.Move($"{path}.new", path, overwrite: true);
            },
        };

    /// <summary>Options for a change, which authorise every key of the key file.</summary>
    internal TpmOptions Changing => Options with { ClonePath = NewestClone, Authorised = TpmKeySet.Read(Folder.Path).Keys };

    public virtual async ValueTask InitializeAsync() => Tpm = await Swtpm.StartAsync();

    public virtual ValueTask DisposeAsync()
    {
        Tpm.Dispose();
        Folder.Dispose();
        Pin.Dispose();
        Passphrase.Dispose();
        return ValueTask.CompletedTask;
    }

    internal async Task CreateKeysAsync(bool hasClone = true)
    {
        var made = await TokenKeys.CreateAsync(hasClone ? Options : Options with { Passphrase = null }, CancellationToken.None);
        Made = [.. made.Select(key => key.Key)];
    }

    internal Task<LocalHsm> OpenAsync(IReadOnlyList<TokenKey>? authorised = null) =>
        LocalHsm.OpenAsync(Options with { Authorised = authorised ?? Made, TimeProvider = Clock }, CancellationToken.None);

    internal TokenKey Rotate(KeyPurpose purpose) => Changing.Driver.Rotate(purpose, above: 0).Key;

    internal KeyInventory Import(string clone) => new TpmDriver(Options with { ClonePath = clone, Authorised = null }).Import();
}
