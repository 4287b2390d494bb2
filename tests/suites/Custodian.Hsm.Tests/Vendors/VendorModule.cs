using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Custodian.Hsm.Tests.Vendors;

/// <summary>SoftHSM behind a shim that behaves as another vendor's module does by its documentation; see <c>vendor-hsm.c</c>.</summary>
internal static class VendorModule
{
    private static readonly Lazy<byte[]> Compiled = new(Compile);

    /// <summary>Copies the module to this path. The shim takes the vendor from the path, and each copy has its own state.</summary>
    internal static void Make(string path)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, Compiled.Value);
    }

    /// <summary>Changes the vendor that a loaded module imitates, as an update of the HSM may do.</summary>
    internal static unsafe void BehaveAs(string module, string vendor)
    {
        var text = Marshal.StringToCoTaskMemUTF8(vendor);
        ((delegate* unmanaged[Cdecl]<nint, void>)NativeLibrary.GetExport(NativeLibrary.Load(module), "behave_as"))(text);
        Marshal.FreeCoTaskMem(text);
    }

    private static byte[] Compile()
    {
        var source = Path.Combine(AppContext.BaseDirectory, "Vendors", "vendor-hsm.c");
        var folder = Directory.CreateTempSubdirectory("custodian-vendors-").FullName;
        var module = Path.Combine(folder, "module.so");
        string[] arguments = ["-std=gnu11", "-shared", "-fPIC", $"-DREAL=\"{SoftHsmDirectory.ModulePath}\"", "-o", module, source];
        Installed.Require("/usr/include/dlfcn.h");
        using var compiler = Process.Start("cc", arguments);
        compiler.WaitForExit();
        Assert.Equal(0, compiler.ExitCode);
        var compiled = File.ReadAllBytes(module);
        Directory.Delete(folder, recursive: true);
        return compiled;
    }
}
