using System.Reflection;

[assembly: AssemblyFixture(typeof(MutantSwitch))]

/// <summary>
/// Reads once for each test run which mutant is active. Stryker would read it from a shared file at every mutated expression, which makes
/// arithmetic so slow that harmless mutants seem to hang. This uses private fields of the version that tests/lib/stages.sh installs.
/// </summary>
public sealed class MutantSwitch : IDisposable
{
    // Stryker adds the class to the mutated assembly. So the first run, which has no mutants, lacks it.
    private readonly Type? _control = Array.Find(typeof(P256).Assembly.GetTypes(), type => type.Name == "MutantControl");
    private readonly object? _file;

    public MutantSwitch()
    {
        _control?.GetMethod("IsActive")!.Invoke(null, [0]);
        _file = FileField?.GetValue(null);
        FileField?.SetValue(null, "");
    }

    private FieldInfo? FileField => _control?.GetField("_cachedMutantFilePath", BindingFlags.NonPublic | BindingFlags.Static);

    public void Dispose() => FileField?.SetValue(null, _file);
}
