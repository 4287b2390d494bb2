using System.Text;

namespace Custodian.Hsm.Tpm;

/// <summary>
/// An open TPM for all threads, one operation at a time. If an operation fails, the TPM is opened again, and the operation is repeated
/// once. That cures a TPM that was reset, and finds a key that was removed. A TPM counts no wrong PINs for these keys.
/// </summary>
internal sealed class TpmConnection : IHsmConnection
{
    /// <summary>
    /// Linux saves a session after each command. A TPM refuses that once any process's idle session is too many saves behind, on some chips
    /// only 255. So a command that waits, as in <c>custodian audit | less</c>, would stop the node. Its session ends after this time.
    /// </summary>
    private static readonly TimeSpan LongestIdle = TimeSpan.FromSeconds(1);

    private readonly Lock turn = new();
    private readonly ITimer idle;
    private readonly TpmOptions options;
    private IReadOnlyList<TokenKey>? authorised;
    private TpmSession? session;
    private volatile KeyInventory keys = new([], []);

    public TpmConnection(TpmOptions options)
    {
        this.options = options with { Pin = options.Pin.Copy() };
        authorised = options.Authorised;
        idle = options.TimeProvider.CreateTimer(_ => Rest(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        try
        {
            Token = options.Connect(Describe) with { Serial = Run(open => open.Set.Id) };
        }
        catch (HsmException)
        {
            Dispose();
            throw;
        }
    }

    /// <summary>A TPM has no serial number that everybody can read. The id of the node's keys stands for it.</summary>
    public TokenDescription Token { get; }

    public KeyInventory Keys => keys;

    public static TokenDescription Describe(TpmLink link)
    {
        const uint Manufacturer = 0x105;
        const uint Firmware = 0x10B;
        var maker = Encoding.ASCII.GetString(TpmWire.U32(link.Property(Manufacturer))).Trim('\0', ' ');
        var firmware = link.Property(Firmware);
        return new("TPM 2.0", "", maker, $"firmware {firmware >> 16}.{firmware & 0xFFFF}", Initialised: true);
    }

    public IHsmLease Lease() => new Turns(this);

    public void Dispose()
    {
        lock (turn)
        {
            idle.Dispose();
            session?.Dispose();
            session = null;
        }
        options.Pin.Dispose();
    }

    private void Rest()
    {
        lock (turn)
        {
            if (session is not null)
            {
                using var emulator = EmulatorLock.Take(options);
                session.Rest();
            }
        }
    }

    private T Run<T>(Func<TpmSession, T> operation)
    {
        lock (turn)
        {
            using var emulator = EmulatorLock.Take(options);
            for (var isLast = false; ; isLast = true)
            {
                try
                {
                    return operation(session ?? Use(TpmSession.Open(options, TpmKeySet.Read(options.Folder), authorised)));
                }
                catch (HsmException e) when (e.Class != HsmErrorClass.Data && !(e.IsOfBadKeys && session is not null))
                {
                    session?.Dispose();
                    session = null;
                    if (isLast)
                    {
                        throw;
                    }
                }
                finally
                {
                    idle.Change(LongestIdle, Timeout.InfiniteTimeSpan);
                }
            }
        }
    }

    /// <summary>The key file tells of every change. So the TPM is asked only if that file has changed.</summary>
    private KeyInventory Refresh(IReadOnlyList<TokenKey>? wanted)
    {
        var set = TpmKeySet.Read(options.Folder);
        return Run(open =>
        {
            wanted ??= authorised;
            if ((set.Generation, set.Written) == (open.Set.Generation, open.Set.Written))
            {
                open.Authorise(wanted);
            }
            else
            {
                session = TpmSession.Open(options, set, wanted);
                open.Dispose();
            }
            authorised = wanted;
            return Use(session!).Keys;
        });
    }

    private TpmSession Use(TpmSession opened)
    {
        (session, keys) = (opened, opened.Keys);
        return opened;
    }

    private sealed class Turns(TpmConnection connection) : IHsmLease
    {
        public T Run<T>(Func<IHsmSession, T> operation) => connection.Run(operation);

        public KeyInventory RefreshKeys(IReadOnlyList<TokenKey>? authorised) => connection.Refresh(authorised);

        public void Dispose() { }
    }
}
