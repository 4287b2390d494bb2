using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.InteropServices;

namespace Custodian.Hsm.Tests.SoftHsm;

/// <summary>
/// One stub for each function of the module. Every stub takes eight words, because the longest function has eight arguments. Shorter
/// functions ignore the extra ones: the calling conventions of Linux allow that.
/// </summary>
internal static unsafe class ModuleStubs
{
    private static readonly Type Stubs = MakeStubs();
    private static readonly nint[] Originals = new nint[Enum.GetValues<Function>().Length];

    /// <summary>The object that decides about every call.</summary>
    internal static InterceptedModule? Interceptor { get; set; }

    /// <summary>Replaces the module's functions by the stubs.</summary>
    internal static void Put(ModuleFunctions functions)
    {
        foreach (var function in Enum.GetValues<Function>())
        {
            Originals[(int)function] = functions[function];
            functions[function] = Stubs.GetMethod(function.ToString())!.MethodHandle.GetFunctionPointer();
        }
    }

    /// <summary>Restores the module's own functions.</summary>
    internal static void Remove(ModuleFunctions functions)
    {
        for (var i = 0; i < Originals.Length; i++)
        {
            if (Originals[i] != 0)
            {
                functions[(Function)i] = Originals[i];
                Originals[i] = 0;
            }
        }
    }

    /// <summary>Makes a method for each function, which calls <see cref="Pass"/> with the function and its arguments.</summary>
    private static Type MakeStubs()
    {
        var module = AssemblyBuilder
            .DefineDynamicAssembly(new AssemblyName("Stubs"), AssemblyBuilderAccess.Run)
            .DefineDynamicModule("Stubs");
        var type = module.DefineType("Stubs", TypeAttributes.Public);
        delegate* <Function, nuint, nuint, nuint, nuint, nuint, nuint, nuint, nuint, nuint> pass = &Pass;
        Type[] words = [.. Enumerable.Repeat(typeof(nuint), 8)];
        foreach (var function in Enum.GetValues<Function>())
        {
            var stub = type.DefineMethod(function.ToString(), MethodAttributes.Public | MethodAttributes.Static, typeof(nuint), words);
            stub.SetCustomAttribute(new(typeof(UnmanagedCallersOnlyAttribute).GetConstructor([])!, []));
            var code = stub.GetILGenerator();
            code.Emit(OpCodes.Ldc_I4, (int)function);
            for (byte word = 0; word < words.Length; word++)
            {
                code.Emit(OpCodes.Ldarg_S, word);
            }
            code.Emit(OpCodes.Ldc_I8, (long)pass);
            code.Emit(OpCodes.Conv_I);
            code.EmitCalli(OpCodes.Calli, CallingConventions.Standard, typeof(nuint), [typeof(int), .. words], null);
            code.Emit(OpCodes.Ret);
        }
        return type.CreateType();
    }

    private static nuint Pass(Function function, nuint a, nuint b, nuint c, nuint d, nuint e, nuint f, nuint g, nuint h)
    {
        var fault = Interceptor!.Before(function, a);
        if (fault == ModuleFault.Silence)
        {
            using var never = new ManualResetEvent(false);
            never.WaitOne();
        }
        if (fault is { IsAfterwards: false })
        {
            return (nuint)fault.Value.ReturnValue;
        }
        Interceptor.Rewrite?.Invoke(function, b);
        var original = (delegate* unmanaged[Cdecl]<nuint, nuint, nuint, nuint, nuint, nuint, nuint, nuint, nuint>)Originals[(int)function];
        var answer = original(a, b, c, d, e, f, g, h);
        Interceptor.After(function, answer, b, c);
        return (nuint?)fault?.ReturnValue ?? answer;
    }
}
