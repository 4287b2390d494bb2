namespace Custodian.Vault.Protocol;

/// <summary>A secret in a buffer on the stack. Dispose zeroes it.</summary>
internal readonly ref struct StackSecret(Span<byte> span)
{
    internal Span<byte> Span { get; } = span;

    public void Dispose() => CryptographicOperations.ZeroMemory(Span);
}
