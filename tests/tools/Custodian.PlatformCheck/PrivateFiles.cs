using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;
using Custodian.Platform;

namespace Custodian.PlatformCheck;

/// <summary>Other users cannot read keys and tokens, wherever these are written.</summary>
internal static class PrivateFiles
{
    private const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    [SupportedOSPlatform("windows")]
    private static SecurityIdentifier Everyone => new(WellKnownSidType.WorldSid, null);

    internal static async Task Sdk_InAFolderForEverybody_WritesPrivateFiles(string parent)
    {
        string folder = MakeFolderForEverybody(parent);
        RefreshTokenFile token = new(Path.Combine(folder, "token"));
        FileAttemptStore attempts = new(Path.Combine(folder, "new", "attempts"));
        byte[][] digests = [new byte[32], [.. Enumerable.Repeat((byte)1, 32)]];

        // A crash of an earlier version may have left this file.
        if (OperatingSystem.IsWindows())
        {
            await File.WriteAllTextAsync(Path.Combine(folder, "token.part"), "left behind");
        }

        await token.WriteAsync("first", CancellationToken.None);
        await token.WriteAsync("second", CancellationToken.None);
        new FileVaultStore(Path.Combine(folder, "state")).Save("state");
        Array.ForEach(digests, digest => attempts.Add(digest));

        Require(await token.ReadAsync(CancellationToken.None) == "second");
        Require(digests.All(digest => attempts.Contains(digest)));
        RequirePrivate(Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories));
    }

    internal static async Task Custody_InAFolderForEverybody_WritesPrivateFiles(string parent)
    {
        Device device = new(MakeFolderForEverybody(parent));
        device.WriteUnusedServers();

        await device.SetUpAsync();
        await device.RunAsync("reminder check.ics");

        RequirePrivate([device["check.ics"], .. Directory.GetFileSystemEntries(device["state"], "*", SearchOption.AllDirectories)]);
    }

    internal static async Task Replacement_OfAFileThatInheritsAccess_IsPrivate(string parent)
    {
        (Device device, string[] files) = await SetUpForReplacementsAsync(parent);
        Array.ForEach(files, file => File.WriteAllText(file, "of another program"));
        if (OperatingSystem.IsWindows())
        {
            // One entry of the file's own must not make the inherited entries look as if somebody had chosen them.
            LetRead(files[0], WindowsIdentity.GetCurrent().User!);
        }

        await ReplaceAsync(device);

        RequirePrivate(files);
    }

    /// <summary>On Unix, a replacement always has the mode 0600.</summary>
    internal static async Task Replacement_OfAFileWithItsOwnAccessList_KeepsTheList(string parent)
    {
        if (!OperatingSystem.IsWindows())
        {
            return;
        }

        (Device device, string[] files) = await SetUpForReplacementsAsync(parent);
        await ReplaceAsync(device);
        foreach (string file in files)
        {
            LetRead(file, Everyone);
        }

        // Wine does not store that a list inherits nothing, so there only the check with lists in memory shows this rule.
        bool isWine = NativeLibrary.TryGetExport(NativeLibrary.Load("ntdll.dll"), "wine_get_version", out _);
        await ReplaceAsync(device);
        Require(isWine || !files.Any(IsPrivate));
    }

    internal static Task AccessList_OfAReplacedFile_IsKeptOnlyIfItIsOursAndInheritsNothing(string _)
    {
        if (OperatingSystem.IsWindows())
        {
            const string Chosen = "D:P(A;;FR;;;WD)(A;;FA;;;BA)";
            Require(Kept($"O:BA{Chosen}") == Chosen);
            Require(Kept($"O:BG{Chosen}") is null);
            Require(Kept("O:BAD:P") is null);
            Require(Kept("O:BAD:AI(A;ID;FR;;;WD)") is null);
            Require(Kept("O:BAD:AI(A;;FA;;;BA)(A;ID;FR;;;WD)") is null);
            Require(Kept("O:BAD:(A;;FR;;;WD)(A;;FA;;;BA)") is null);
        }

        return Task.CompletedTask;
    }

    [SupportedOSPlatform("windows")]
    private static string? Kept(string descriptor)
    {
        FileSecurity list = new();
        list.SetSecurityDescriptorSddlForm(descriptor);
        return PrivateAccess.ListToKeep(list);
    }

    private static async Task<(Device Device, string[] Files)> SetUpForReplacementsAsync(string parent)
    {
        Device device = new(MakeFolderForEverybody(parent));
        device.WriteUnusedServers();
        await device.SetUpAsync();
        return (device, [device["token"], device["check.ics"]]);
    }

    private static async Task ReplaceAsync(Device device)
    {
        await new RefreshTokenFile(device["token"]).WriteAsync("token", CancellationToken.None);
        await device.RunAsync("reminder check.ics --force");
    }

    private static string MakeFolderForEverybody(string parent)
    {
        DirectoryInfo folder = Directory.CreateDirectory(Path.Combine(parent, "public"));
        if (OperatingSystem.IsWindows())
        {
            const InheritanceFlags All = InheritanceFlags.ContainerInherit | InheritanceFlags.ObjectInherit;
            DirectorySecurity list = folder.GetAccessControl();
            list.AddAccessRule(new(Everyone, FileSystemRights.ReadAndExecute, All, PropagationFlags.None, AccessControlType.Allow));
            folder.SetAccessControl(list);
        }

        string ordinary = Path.Combine(folder.FullName, "ordinary");
        File.WriteAllText(ordinary, "");
        Require(!IsPrivate(ordinary), "an ordinary file is private here, so this check would show nothing; on Unix, set umask 022");
        File.Delete(ordinary);
        return folder.FullName;
    }

    private static void RequirePrivate(string[] paths) =>
        Require(paths.Length > 0 && paths.All(IsPrivate), string.Join('\n', paths.Where(path => !IsPrivate(path))));

    private static bool IsPrivate(string path) =>
        OperatingSystem.IsWindows() ? RulesOf(path).All(IsForOwnerOrSystem) : (File.GetUnixFileMode(path) & ~Owner) == 0;

    [SupportedOSPlatform("windows")]
    private static bool IsForOwnerOrSystem(AuthorizationRule rule) =>
        rule.IdentityReference.Value is "S-1-5-18" or "S-1-5-32-544" || rule.IdentityReference == WindowsIdentity.GetCurrent().User;

    [SupportedOSPlatform("windows")]
    private static IEnumerable<AuthorizationRule> RulesOf(string path)
    {
        FileSystemSecurity list = File.Exists(path) ? new FileInfo(path).GetAccessControl() : new DirectoryInfo(path).GetAccessControl();
        return list.GetAccessRules(includeExplicit: true, includeInherited: true, typeof(SecurityIdentifier)).Cast<AuthorizationRule>();
    }

    [SupportedOSPlatform("windows")]
    private static void LetRead(string path, SecurityIdentifier reader)
    {
        FileSecurity list = new FileInfo(path).GetAccessControl();
        list.AddAccessRule(new(reader, FileSystemRights.Read, AccessControlType.Allow));
        new FileInfo(path).SetAccessControl(list);
    }
}
