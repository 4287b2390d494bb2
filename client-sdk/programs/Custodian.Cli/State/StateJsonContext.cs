using System.Text.Json.Serialization;
using Custodian.Cli.Kit;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;
using Custodian.Cli.State.Vaults;

namespace Custodian.Cli.State;

/// <summary>The form of the JSON that custody keeps. It is compiled, since a native program has no reflection for it.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip,
    WriteIndented = true
)]
[JsonSerializable(typeof(KitContent))]
[JsonSerializable(typeof(SavedSetup))]
[JsonSerializable(typeof(KeptLogin))]
[JsonSerializable(typeof(OpenIdUser))]
[JsonSerializable(typeof(SavedVault))]
[JsonSerializable(typeof(RootComparisons))]
internal sealed partial class StateJsonContext : JsonSerializerContext;
