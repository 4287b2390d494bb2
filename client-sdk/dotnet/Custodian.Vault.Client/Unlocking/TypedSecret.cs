namespace Custodian.Vault.Unlocking;

/// <summary>
/// A copy of the user's secret for asynchronous code, which cannot hold a span. The copy is pinned, and <see cref="Dispose"/> zeroes it.
/// </summary>
internal sealed class TypedSecret : IDisposable
{
    private readonly char[] _text;

    internal TypedSecret(ReadOnlySpan<char> text) => text.CopyTo(_text = GC.AllocateArray<char>(text.Length, pinned: true));

    internal ReadOnlyMemory<char> Memory => _text;

    internal ReadOnlySpan<char> Span => _text;

    internal static Task<T> UseAsync<T>(ReadOnlySpan<char> text, Func<TypedSecret, Task<T>> use) => new TypedSecret(text).UseUpAsync(use);

    /// <summary>Copies the secret now, and returns a step that uses the copy and then zeroes it. Run that step exactly once.</summary>
    internal static Func<Task> UseLater<T>(ReadOnlySpan<char> text, Func<TypedSecret, Task<T>> use) => new TypedSecret(text).Deferred(use);

    public void Dispose() => Array.Clear(_text);

    private Func<Task> Deferred<T>(Func<TypedSecret, Task<T>> use) => () => UseUpAsync(use);

    private async Task<T> UseUpAsync<T>(Func<TypedSecret, Task<T>> use)
    {
        using TypedSecret copy = this;
        return await use(copy).ConfigureAwait(false);
    }
}
