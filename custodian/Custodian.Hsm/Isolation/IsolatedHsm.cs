using Custodian.Hsm.Isolation.Supervision;
using Custodian.Hsm.Operations;

namespace Custodian.Hsm.Isolation;

/// <summary>
/// An <see cref="IHsm"/> whose driver runs in a process of its own (see <see cref="Host.HsmHost"/>). One operation is one round
/// trip over a pair of pipes; many are under way at once.
/// </summary>
/// <remarks>
/// <para>If a process dies, exceeds its deadline or memory limit, or fails its canary, it is killed and replaced, with growing pauses.
/// Until the next one is ready, admissions and operations fail with an <see cref="HsmException"/> of class <see
/// cref="HsmErrorClass.Fatal"/>. After a refused PIN they fail with class <see cref="HsmErrorClass.Pin"/>, and no other process is started.
/// So this object recovers by itself, while a <see cref="LocalHsm"/> must be opened again.</para>
/// <para>If the process ends before it answers, the operation fails, and nobody has its result.</para>
/// </remarks>
internal sealed class IsolatedHsm : Hsm
{
    private readonly HostSupervisor supervisor;

    private IsolatedHsm(HsmOptions options, HostSupervisor supervisor)
        : base(options) => this.supervisor = supervisor;

    /// <summary>The token in use.</summary>
    public TokenDescription Token => supervisor.Ready.Token;

    /// <summary>The keys as the process last reported them.</summary>
    public KeyInventory Keys => supervisor.Keys;

    /// <summary>Starts a process that opens the token.</summary>
    /// <param name="options">The token. The PIN is copied, and kept for later starts.</param>
    /// <param name="cancellationToken">Gives up, and ends the process.</param>
    /// <exception cref="ArgumentException">An option is outside its range.</exception>
    /// <exception cref="HsmException">The process does not start, the token, a key or an ability is missing, or the PIN was
    /// refused.</exception>
    public static async Task<IsolatedHsm> OpenAsync(HsmOptions options, IsolationOptions isolation, CancellationToken cancellationToken)
    {
        options.Validate();
        isolation.Validate();
        var assignment = new HostAssignment(options, options.Pin.Copy(), isolation);
        try
        {
            return new IsolatedHsm(options, await HostSupervisor.StartAsync(assignment, cancellationToken).ConfigureAwait(false));
        }
        catch
        {
            assignment.Pin.Dispose();
            throw;
        }
    }

    public override async ValueTask<HsmAdmission?> AdmitAsync(HsmTurn turn, CancellationToken cancellationToken)
    {
        RequireOpen();

        // If the HSM is away, nothing is decided or charged. It may have gone while the caller waited.
        supervisor.RequireServing();
        var admission = await base.AdmitAsync(turn, cancellationToken).ConfigureAwait(false);
        try
        {
            supervisor.RequireServing();
            return admission;
        }
        catch (HsmException)
        {
            admission?.Dispose();
            throw;
        }
    }

    public override async ValueTask<KeyInventory> RefreshKeysAsync(IReadOnlyList<TokenKey>? authorised = null)
    {
        // This comes before the call, so that a process that takes over meanwhile gets the list, too.
        var before = supervisor.Authorised;
        supervisor.Authorise(authorised ?? before);
        try
        {
            var keys = await base.RefreshKeysAsync(authorised ?? before).ConfigureAwait(false);
            supervisor.Saw(keys);
            return keys;
        }
        catch (HsmException)
        {
            // A later process would not start with keys that were refused. The caller tries again.
            supervisor.Authorise(before);
            throw;
        }
    }

    protected override Task<T> StartAsync<T>(HsmOperation<T> operation) => supervisor.SendAsync(operation);

    protected override ValueTask CloseAsync() => supervisor.DisposeAsync();
}
