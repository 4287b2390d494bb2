using Custodian.Pkcs11.Isolation.Host;
using Custodian.Pkcs11.Operations;

namespace Custodian.Pkcs11;

/// <summary>
/// An <see cref="IHsm"/> that uses a token through a PKCS#11 module in this process. <see cref="TokenKeys.CreateAsync"/> made the token's
/// keys. Linux, 64 bit.
/// </summary>
/// <remarks>After a failure of class <see cref="HsmErrorClass.Fatal"/>, dispose it, wait, and open another one. Disposing waits for running
/// operations. The last user in this process also finalises the module, which brings back vanished tokens and restarted devices.</remarks>
internal sealed class Pkcs11Hsm : Hsm
{
    private readonly KeyRing ring;
    private readonly SessionPool pool;

    private Pkcs11Hsm(Pkcs11HsmOptions options)
        : base(options)
    {
        ring = KeyRing.Open(options);
        pool = new SessionPool(ring, options.Sessions);
    }

    /// <summary>The token in use.</summary>
    public TokenDescription Token => ring.Token;

    /// <summary>The keys in the token, and those in use.</summary>
    public KeyInventory Keys => ring.Keys.Inventory;

    /// <summary>
    /// Loads the module and logs in with one try of the PIN. Then finds and checks the keys, and tests that the module can do what the node
    /// needs: AES-GCM, and in the HSM also RFC 5649 wrapping of EC keys and ECDH with the raw x-coordinate. If keys are evaluated in
    /// memory, the process's user can neither dump nor trace it from now on.
    /// </summary>
    /// <param name="options">The token. The PIN is copied.</param>
    /// <param name="cancellationToken">Checked before the module is touched.</param>
    /// <exception cref="ArgumentException">An option is outside its range.</exception>
    /// <exception cref="HsmException">The token, a key or an ability is missing, or the PIN was refused (class Pin).</exception>
    /// <exception cref="InvalidOperationException">This process uses the token already.</exception>
    /// <exception cref="PlatformNotSupportedException">Not 64-bit Linux.</exception>
    public static Task<Pkcs11Hsm> OpenAsync(Pkcs11HsmOptions options, CancellationToken cancellationToken)
    {
        options.Validate();
        if (options.Evaluation == EvaluationMode.Memory)
        {
            HostProcess.ForbidDumps();
        }
        return Task.Run(() => ReturnValue.Guard(() => new Pkcs11Hsm(options)), cancellationToken);
    }

    /// <summary>Runs work that needs no admission. The work handles its own result.</summary>
    /// <exception cref="ObjectDisposedException">The HSM was closed.</exception>
    internal void Post(IHsmWork work) => pool.Add(work);

    protected override Task<T> StartAsync<T>(HsmOperation<T> operation) => pool.RunAsync(operation.Run);

    protected override async ValueTask CloseAsync()
    {
        await pool.DisposeAsync().ConfigureAwait(false);
        ring.Dispose();
    }
}
