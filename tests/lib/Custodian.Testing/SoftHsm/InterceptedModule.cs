using System.Runtime.InteropServices;
using Net.Pkcs11Interop.LowLevelAPI80;

namespace Custodian.Hsm.Tests.SoftHsm;

/// <summary>An answer that replaces the module's own.</summary>
/// <param name="ReturnValue">The CK_RV.</param>
/// <param name="IsAfterwards">Whether the module first does its work.</param>
internal readonly record struct ModuleFault(ulong ReturnValue, bool IsAfterwards = false)
{
    /// <summary>The call never returns.</summary>
    internal static ModuleFault Silence { get; } = new(ulong.MaxValue);
}

/// <summary>
/// Stands between the binding and a loaded module until it is disposed. It sees all calls, and can give answers that the soft modules never
/// give by themselves. Create it before the HSM that it should see.
/// </summary>
internal sealed class InterceptedModule : IDisposable
{
    private readonly Lock gate = new();
    private readonly Pkcs11Module module;
    private readonly ModuleFunctions functions;
    private readonly Dictionary<Function, int> calls = [];
    private readonly Dictionary<Function, Queue<ulong>> answers = [];
    private List<Function> trace = [];
    private Func<Function, ModuleFault?> everyCall = static _ => null;
    private ModuleFault planned;
    private int untilPlanned;
    private int openSessions;

    public InterceptedModule(string path = SoftHsmDirectory.ModulePath, string? parameters = null)
    {
        module = Pkcs11Module.Acquire(path, parameters);
        ModuleStubs.Interceptor = this;
        functions = new ModuleFunctions(module.Library);
        ModuleStubs.Put(functions);
    }

    /// <summary>Called before the module gets a call, with the function and its session.</summary>
    public Action<Function, ulong>? Observe { get; set; }

    /// <summary>May change the arguments of a call before the module gets them. Called with the function and its second argument.</summary>
    public Action<Function, ulong>? Rewrite { get; set; }

    /// <summary>May change the output of a successful call. Called with the function and its second and third argument.</summary>
    public Action<Function, ulong, ulong>? Amend { get; set; }

    /// <summary>For <see cref="Amend"/>: sets one more flag of the token.</summary>
    public static void AddFlag(Function function, ulong description, uint flag)
    {
        if (function == Function.GetTokenInfo)
        {
            FieldOfToken(description, nameof(CK_TOKEN_INFO.Flags)) |= flag;
        }
    }

    /// <summary>For <see cref="Amend"/>: a number in the CK_TOKEN_INFO that the module wrote.</summary>
    public static unsafe ref ulong FieldOfToken(ulong description, string field) =>
        ref *(ulong*)((nint)description + Marshal.OffsetOf<CK_TOKEN_INFO>(field));

    /// <summary>The number of sessions that were opened since this object was created and are not closed.</summary>
    public int OpenSessions => Volatile.Read(ref openSessions);

    public int Calls(Function function)
    {
        lock (gate)
        {
            return calls.GetValueOrDefault(function);
        }
    }

    /// <summary>The next calls of a function return these values and do not reach the module.</summary>
    public void Fail(Function function, params ulong[] returnValues)
    {
        lock (gate)
        {
            answers[function] = new Queue<ulong>(returnValues);
        }
    }

    /// <summary>Injects the fault into one call, counted from now over all functions.</summary>
    public void FailCall(int number, ModuleFault fault)
    {
        lock (gate)
        {
            (untilPlanned, planned) = (number, fault);
        }
    }

    /// <summary>Asks this for a fault at every call, until it is set again.</summary>
    public void FailEvery(Func<Function, ModuleFault?> fault)
    {
        lock (gate)
        {
            everyCall = fault;
        }
    }

    /// <summary>Removes all faults.</summary>
    public void Heal()
    {
        lock (gate)
        {
            answers.Clear();
            (untilPlanned, everyCall) = (0, static _ => null);
        }
    }

    /// <summary>The functions called since the last call of this method, in order.</summary>
    public IReadOnlyList<Function> TakeTrace()
    {
        lock (gate)
        {
            var taken = trace;
            trace = [];
            return taken;
        }
    }

    public void Dispose()
    {
        ModuleStubs.Remove(functions);
        ModuleStubs.Interceptor = null;
        module.Dispose();
    }

    /// <summary>Returns the fault of a call, or null.</summary>
    internal ModuleFault? Before(Function function, ulong session)
    {
        Observe?.Invoke(function, session);
        lock (gate)
        {
            trace.Add(function);
            calls[function] = calls.GetValueOrDefault(function) + 1;
            if (untilPlanned > 0 && --untilPlanned == 0)
            {
                return planned;
            }
            return answers.TryGetValue(function, out var queue) && queue.TryDequeue(out var answer)
                ? new ModuleFault(answer)
                : everyCall(function);
        }
    }

    /// <summary>Records the module's own answer.</summary>
    internal void After(Function function, ulong answer, ulong second, ulong third)
    {
        if (answer == 0)
        {
            Amend?.Invoke(function, second, third);
        }
        if (answer == 0 && function is Function.OpenSession or Function.CloseSession)
        {
            Interlocked.Add(ref openSessions, function == Function.OpenSession ? 1 : -1);
        }
    }
}
