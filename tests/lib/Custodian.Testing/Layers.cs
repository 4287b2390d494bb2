using System.Reflection;
using NetArchTest.Rules;

namespace Custodian.Testing;

/// <summary>Checks that the folders of a project depend on each other in one direction only.</summary>
internal static class Layers
{
    /// <summary>Fails if a folder uses one that comes later in the list.</summary>
    /// <param name="assembly">The project.</param>
    /// <param name="folders">Its folders, lowest first. Each is a namespace within the project's own.</param>
    internal static void AssertOrdered(Assembly assembly, string project, params string[] folders)
    {
        string[] names = [.. folders.Select(folder => $"{project}.{folder}")];
        Assert.All(names, name => Assert.Contains(assembly.GetTypes(), type => type.Namespace == name));
        for (int i = 0; i < names.Length - 1; i++)
        {
            // Without the dot, the type AccountSheets would count as part of the folder Accounts.
            PredicateList types = Types.InAssembly(assembly).That().ResideInNamespace($"{names[i]}.");
            Assert.NotEmpty(types.GetTypes());
            NetArchTest.Rules.TestResult result = types.ShouldNot().HaveDependencyOnAny(names[(i + 1)..]).GetResult();
            Assert.True(
                result.IsSuccessful,
                $"{names[i]} must not use a folder that comes after it: {string.Join(", ", (result.FailingTypeNames ?? []).Take(10))}"
            );
        }
    }

    /// <summary>Fails if a project uses the HSM's code or a node's rules.</summary>
    internal static void AssertKnowsNoCustody(Assembly assembly) =>
        Assert.DoesNotContain(assembly.GetReferencedAssemblies(), used => used.Name is "Custodian.Core" or "Custodian.Hsm" or "custodian");

    /// <summary>Fails if a type outside the allowed folders of a project uses one of the namespaces.</summary>
    internal static void AssertUsedOnlyIn(Assembly assembly, string[] used, params string[] allowed) =>
        Assert.DoesNotContain(Types.InAssembly(assembly).That().HaveDependencyOnAny(used).GetTypes(), type =>
            !allowed.Contains(type.Namespace)
        );
}
