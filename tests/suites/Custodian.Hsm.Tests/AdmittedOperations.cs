namespace Custodian.Hsm.Tests;

/// <summary>Runs single operations, each with an admission of its own.</summary>
internal static class AdmittedOperations
{
    internal static async Task<T> AdmittedAsync<T>(this IHsm hsm, Func<HsmAdmission, ValueTask<T>> operation)
    {
        using var admission = await hsm.AdmitAsync(CancellationToken.None) ?? throw new InvalidOperationException("No place was free.");
        return await operation(admission);
    }
}
