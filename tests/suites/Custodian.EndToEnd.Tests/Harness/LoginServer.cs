namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>One OpenID provider for several test classes. Each test uses its own user.</summary>
[CollectionDefinition(Collection)]
public sealed class LoginServer : IAsyncLifetime, ICollectionFixture<LoginServer>
{
    /// <summary>The name of the collection.</summary>
    public const string Collection = "login server";

    /// <summary>The client that gets tokens for itself, without a person.</summary>
    internal const string Machine = "user-0017";

    private OidcProvider? _provider;

    /// <summary>The provider. Only for tests with <see cref="OidcProviderFactAttribute"/>: it may be missing.</summary>
    internal OidcProvider Provider => _provider!;

    /// <inheritdoc/>
    public async ValueTask InitializeAsync() =>
        _provider = new OidcProviderFactAttribute().Skip is null ? await OidcProvider.StartAsync(Machine) : null;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await (_provider?.DisposeAsync() ?? ValueTask.CompletedTask);
}
