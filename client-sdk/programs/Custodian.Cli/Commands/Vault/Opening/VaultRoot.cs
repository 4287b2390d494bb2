using Custodian.Cli.Secrets;
using Custodian.Cli.State.Keys;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>The key that shall open a vault, from a file or from the custodians. Dispose zeroes it.</summary>
internal sealed class VaultRoot : IDisposable
{
    private readonly RootSpellings _spellings;

    /// <exception cref="CommandFailedException">No version of <c>custody</c> opens a vault with such bytes.</exception>
    private VaultRoot(string name, ReadOnlySpan<byte> content, bool isRecovered)
    {
        string? mistake =
            content.Length < RootSpellings.LeastLength ? "is too short"
            : !isRecovered && MistakenKey.Find(content) is { } other ? $"holds {other}"
            : null;
        Name = name;
        _spellings = mistake is null
            ? RootSpellings.Of(content)
            : throw CommandFailedException.Usage(
                $"{name} cannot open a vault: it {mistake}",
                isRecovered
                    ? $"a root has {RootSpellings.LeastLength} bytes or more; name one with --root"
                    : "name the private key that you gave to custody enroll, or got from custody recover"
            );
    }

    /// <summary>Its file, or other words for it in messages.</summary>
    internal string Name { get; }

    /// <summary>Whether the custodians have just returned it.</summary>
    internal bool IsRecovered => Recovery is not null;

    /// <summary>Whether they have also no newer record, which might hold another key.</summary>
    internal bool IsKept => Recovery is { } recovered && !VaultRoots.IsBeingReplaced(recovered);

    /// <summary>The recovery that returned it; null for a file.</summary>
    internal RecoverResult? Recovery { get; private init; }

    /// <summary>Whether it is from <see cref="SavedKeyFile"/>, so that the person has not named it.</summary>
    internal bool IsRemembered { get; private init; }

    /// <summary>Whether it was made for a service, also if a program has changed its line ends.</summary>
    internal bool IsOfService => Spellings.Any(spelling => RootLines.Of(spelling).IsOfService);

    /// <summary>Whether the app has made it for a person who keeps it alone.</summary>
    internal bool IsMadeForOwner => Spellings.Any(spelling => RootLines.Of(spelling).IsOwn);

    /// <summary>The exact bytes.</summary>
    internal byte[] Bytes => _spellings.All[0];

    /// <summary>See <see cref="RootSpellings"/>.</summary>
    internal IReadOnlyList<byte[]> Spellings => _spellings.All;

    /// <exception cref="CommandFailedException">The file cannot be read, or is no root.</exception>
    internal static VaultRoot Read(string path, bool isRemembered = false) =>
        SecretFile.Read(path, content => new VaultRoot(path, content, isRecovered: false) { IsRemembered = isRemembered });

    /// <param name="name">The key's file.</param>
    /// <exception cref="CommandFailedException">The key is no root.</exception>
    internal static VaultRoot Of(string name, SecretBytes key) => key.WithBytes(bytes => new VaultRoot(name, bytes, isRecovered: false));

    /// <summary>It takes the recovery over, unless it throws.</summary>
    /// <exception cref="CommandFailedException">The key is no root.</exception>
    internal static VaultRoot Recovered(RecoverResult recovered) =>
        recovered.PrivateKey.WithBytes(key => new VaultRoot("the key that your custodians keep", key, isRecovered: true)
        {
            Recovery = recovered,
        });

    /// <summary>Whether it opens a vault that has another one as its root.</summary>
    internal bool StandsFor(VaultRoot other) => _spellings.Contains(other.Bytes);

    public void Dispose()
    {
        _spellings.Dispose();
        Recovery?.Dispose();
    }
}
