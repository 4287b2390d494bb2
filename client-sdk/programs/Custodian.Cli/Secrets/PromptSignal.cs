using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace Custodian.Cli.Secrets;

/// <summary>
/// Handles a signal while a question is open. <see cref="Dispose"/> waits for a handler that runs, and none begins after it. With <see
/// cref="PosixSignalRegistration"/> alone, a late handler would write to a terminal that is closed, or hide what the person types next.
/// </summary>
[UnsupportedOSPlatform("windows")]
internal sealed class PromptSignal : IDisposable
{
    private readonly Lock _gate = new();
    private readonly PosixSignalRegistration _registration;
    private bool _isDisposed;

    internal PromptSignal(PosixSignal signal, Action<PosixSignalContext> handle) =>
        _registration = PosixSignalRegistration.Create(signal, context =>
        {
            lock (_gate)
            {
                if (!_isDisposed)
                {
                    handle(context);
                }
            }
        });

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
        }

        _registration.Dispose();
    }
}
