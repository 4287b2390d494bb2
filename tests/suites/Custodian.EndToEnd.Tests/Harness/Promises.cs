namespace Custodian.EndToEnd.Tests.Harness;

internal sealed record Promise(string Secret, byte[] Key);

/// <summary>
/// The guarantees that one subject has. A successful operation leaves exactly one. If an operation fails, it may still have taken effect.
/// Then there are several possible secrets, and one of them must work if the subject had a guarantee before.
/// </summary>
internal sealed class Promises(string subject)
{
    private readonly List<Promise> _open = [];

    internal string Subject => subject;

    /// <summary>Whether an operation has succeeded. From then on, a lost key is a failure.</summary>
    internal bool IsPromised { get; private set; }

    /// <summary>The secrets and keys that may be in effect, newest first.</summary>
    internal IReadOnlyList<Promise> Open => _open;

    /// <summary>The number of this subject's operations.</summary>
    internal int Steps { get; set; }

    /// <summary>Call this before an operation is sent: from then on, it may take effect.</summary>
    internal void Ask(Promise promise) => _open.Insert(0, promise);

    /// <summary>Call this when an operation has succeeded or was found to be in effect. All others are dropped.</summary>
    internal void Keep(Promise promise)
    {
        _open.Clear();
        _open.Add(promise);
        IsPromised = true;
    }

    /// <summary>Call this if an operation failed before it sent anything that could take effect.</summary>
    internal void Withdraw(Promise promise) => _open.Remove(promise);
}
