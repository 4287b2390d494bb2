using System.Globalization;
using System.Runtime.InteropServices;
using Custodian.PlatformCheck;

// Checks that the SDK and custody work on this machine. Without arguments, it runs all parts. See docs/platforms.md.
OrderedDictionary<string, Func<string, Task>[]> parts = new()
{
    ["example"] = [Example.Readme_OnASecondDevice_GivesTheKeyBack, Example.TestVault_OnASecondDevice_GivesTheItemBack],
    ["custody"] = [CommandStory.Custody_OnASecondDevice_GivesKeyAndItemBack],
    ["private-files"] =
    [
        PrivateFiles.Sdk_InAFolderForEverybody_WritesPrivateFiles,
        PrivateFiles.Custody_InAFolderForEverybody_WritesPrivateFiles,
        PrivateFiles.Replacement_OfAFileThatInheritsAccess_IsPrivate,
        PrivateFiles.Replacement_OfAFileWithItsOwnAccessList_KeepsTheList,
        PrivateFiles.AccessList_OfAReplacedFile_IsKeptOnlyIfItIsOursAndInheritsNothing,
    ],
    ["held-files"] =
    [
        HeldFiles.RefreshToken_WhileAReaderHasTheFile_IsReplaced,
        HeldFiles.RefreshToken_WhileAReaderHasTheFile_IsDeleted,
        HeldFiles.RefreshToken_IfTheReaderStays_IsNotOverwrittenInPlace,
        HeldFiles.Custody_WhileAReaderHasTheFile_ReplacesIt,
        HeldFiles.Custody_WhileAWriterHasItsInputs_ReadsThem,
    ],
    ["argon2"] = [Stretching.Argon2id_WithTheProcessorsVectors_GivesTheResultOfTheRfc],
};

// tests/stages/windows_console.py types at this program.
if (args is ["--echo-input", var most])
{
    return await InputEcho.RunAsync(int.Parse(most, CultureInfo.InvariantCulture));
}

if (args.FirstOrDefault(name => !parts.ContainsKey(name)) is { } unknown)
{
    Console.Error.WriteLine($"there is no part {unknown}; the parts are: {string.Join(' ', parts.Keys)}");
    return 2;
}

Console.WriteLine(
    $"{RuntimeInformation.OSDescription}, {RuntimeInformation.ProcessArchitecture}, {RuntimeInformation.FrameworkDescription}"
);
int failures = 0;
foreach (Func<string, Task> check in (args.Length > 0 ? args : [.. parts.Keys]).SelectMany(name => parts[name]))
{
    string folder = Directory.CreateTempSubdirectory("platform-check-").FullName;
    try
    {
        await check(folder).WaitAsync(TimeSpan.FromMinutes(10));
        Directory.Delete(folder, recursive: true);
        Console.WriteLine($"passed  {check.Method.Name}");
    }
    catch (Exception failure)
    {
        Console.WriteLine($"FAILED  {check.Method.Name}, with its files in {folder}\n{failure}");
        failures++;
    }
}

return failures == 0 ? 0 : 1;
