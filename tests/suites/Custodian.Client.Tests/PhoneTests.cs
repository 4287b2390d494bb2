using Custodian.Client.Stretching;
using Custodian.Cryptography.Tests;
using Custodian.Vault;
using Custodian.Vault.Protocol;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Custodian.Client.Tests;

/// <summary>The SDK at stand-ins for .NET on iOS and Android. They behave as the sources of dotnet/runtime say.</summary>
public sealed class PhoneTests
{
    /// <summary>Each of these can bring a private key without its public point to the runtime.</summary>
    private static readonly string[] Imports =
    [
        "ECParameters::D",
        "Algorithm::ImportFromPem(",
        "::ImportFromEncryptedPem(",
        "::ImportECPrivateKey(",
        "Pkcs8PrivateKey(",
        "PemKey::Read(",
    ];

    /// <summary>Only the vault's server and <c>custody dev-issuer</c> call <see cref="PemKey"/>.</summary>
    [Fact]
    public void Packages_EveryMethod_ImportsPrivateKeysOnlyWithTheirPublicPoint()
    {
        Type[] packages = [typeof(P256), typeof(DiskSync), typeof(PemKey), typeof(CustodianClient), typeof(VaultId), typeof(VaultClient)];

        Assert.Equal(["P256.ImportPair", "PemKey.Read"], packages.SelectMany(Importers).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void ImportPrivate_PlatformDemandsThePublicPoint_GivesAKeyThatSignsForIt()
    {
        byte[] scalar = new Draws("a key on a phone").Bytes(P256.WordSize);
        using ECDsa expected = P256.ImportPublic(
            ReferenceCurve.Multiply(ReferenceCurve.Number(scalar), ReferenceCurve.Generator)!.Uncompressed()
        );

        using ECDsa key = P256.ImportPrivate(scalar, ImportAsOnAPhone);

        Assert.True(expected.VerifyData("a message"u8, key.SignData("a message"u8, HashAlgorithmName.SHA256), HashAlgorithmName.SHA256));
    }

    [Theory]
    [InlineData("wait for it\u2026", "wait for it...")]
    [InlineData("\uFB03", "ffi")]
    public void TryNormalise_SecretGrowsOnIos_IsNotTakenForEmpty(string typed, string expected)
    {
        Assert.True(UserSecret.TryNormalise(typed, new Nfkc(NormaliseAsOnIos), out SecretBytes? utf8, out _));

        using (utf8)
        {
            Assert.Equal(expected, Encoding.UTF8.GetString(utf8.Span));
        }
    }

    [Fact]
    public void TryNormalise_OnIosWhichDoesNotComposeAfterItMaps_GivesTheSameAsElsewhere()
    {
        Assert.True(UserSecret.TryNormalise("\uFF76\uFF9E \u3131\u314F", new Nfkc(NormaliseAsOnIos), out SecretBytes? utf8, out _));

        using (utf8)
        {
            Assert.Equal("\u30AC \uAC00", Encoding.UTF8.GetString(utf8.Span));
        }
    }

    // EccSecurityTransforms.iOS.cs, and pal_ecc_import_export.c for Android.
    private static ECDsa ImportAsOnAPhone(ECParameters key) =>
        key.Q.X is null ? throw new PlatformNotSupportedException() : ECDsa.Create(key);

    // pal_normalization.m gives the length 0 if the destination is too short, and Normalization.Icu.cs takes that for success.
    // Foundation's NFKC does not compose the characters that it has mapped.
    private static bool NormaliseAsOnIos(ReadOnlySpan<char> source, Span<char> destination, out int written, NormalizationForm form)
    {
        string normalised =
            form == NormalizationForm.FormKC
                ? string.Concat(source.ToString().Normalize().EnumerateRunes().Select(one => one.ToString().Normalize(form)))
                : source.ToString().Normalize(form);
        written = normalised.TryCopyTo(destination) ? normalised.Length : 0;
        return true;
    }

    private static string[] Importers(Type inPackage)
    {
        using var package = ModuleDefinition.ReadModule(inPackage.Assembly.Location);
        return
        [
            .. package
                .GetTypes()
                .SelectMany(type => type.Methods)
                .Where(method => method.HasBody && method.Body.Instructions.Any(IsImport))
                .Select(method => $"{method.DeclaringType.Name}.{method.Name}"),
        ];
    }

    private static bool IsImport(Instruction step) =>
        step.OpCode != OpCodes.Ldfld
        && step.Operand is MemberReference member
        && Imports.Any(import => member.FullName.Contains(import, StringComparison.Ordinal));
}
