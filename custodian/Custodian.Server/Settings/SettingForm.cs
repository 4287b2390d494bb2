namespace Custodian.Server.Settings;

/// <summary>What one question to the <see cref="SettingsReader"/> shows of a setting.</summary>
/// <param name="Words">The values that it can have, if it is a choice.</param>
internal sealed record SettingForm(
    object? Default = null,
    (int Lowest, int Highest)? Range = null,
    string[]? Words = null,
    bool IsRequired = false,
    bool IsList = false,
    bool IsSection = false
);
