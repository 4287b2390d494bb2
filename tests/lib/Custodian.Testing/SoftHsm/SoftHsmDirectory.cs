using System.Runtime.InteropServices;

namespace Custodian.Hsm.Tests.SoftHsm;

/// <summary>A separate SoftHSM in a temporary directory, with its own configuration and tokens. Disposal removes all files.</summary>
public sealed partial class SoftHsmDirectory : IDisposable
{
    public const string ModulePath = "/usr/lib/softhsm/libsofthsm2.so";

    private static string? inUse;

    private readonly string? previous = inUse;
    private readonly string root = Directory.CreateTempSubdirectory("custodian-pkcs11-").FullName;

    public SoftHsmDirectory()
    {
        Directory.CreateDirectory(Tokens);
        File.WriteAllText(
            Configuration,
            $"""
            directories.tokendir = {Tokens}
            objectstore.backend = file
            log.level = ERROR
            slots.removable = false
            slots.mechanisms = ALL
            library.reset_on_fork = false

            """
        );
        Use(Configuration);
    }

    public string Tokens => Path.Combine(root, "tokens");

    public string Configuration => Path.Combine(root, "softhsm2.conf");

    /// <summary>Removes the directory and restores the configuration that was in use before.</summary>
    public void Dispose()
    {
        Directory.Delete(root, recursive: true);
        if (previous is not null)
        {
            Use(previous);
        }
    }

    // Sets SOFTHSM2_CONF in the native environment, because .NET on Unix keeps a copy that native libraries do not see. The module reads it
    // when it is next initialised.
    private static void Use(string configuration)
    {
        inUse = configuration;
        Assert.Equal(0, SetNativeEnvironment("SOFTHSM2_CONF", configuration, 1));
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetNativeEnvironment(string name, string value, int overwrite);
}
