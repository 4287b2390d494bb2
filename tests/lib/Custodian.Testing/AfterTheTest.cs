using System.Collections.Concurrent;
using System.Reflection;
using Xunit.v3;

namespace Custodian.Testing;

/// <summary>
/// Reports the failures that a disposal finds. An exception from <c>await using</c> would replace the test's own failure. An exception
/// after the test is shown beside it. Directory.Build.targets puts this attribute on every test project.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class AfterTheTestAttribute : BeforeAfterTestAttribute
{
    private static readonly AsyncLocal<ConcurrentQueue<string>?> Failures = new();

    /// <summary>Fails the running test at its end.</summary>
    /// <exception cref="InvalidOperationException">No test method is running, for example during the disposal of a fixture.</exception>
    internal static void Fail(string message) => (Failures.Value ?? throw new InvalidOperationException(message)).Enqueue(message);

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => Failures.Value = [];

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        string[] failures = [.. Failures.Value!];
        Failures.Value = null;
        if (failures.Length > 0)
        {
            throw new InvalidOperationException(string.Join('\n', failures));
        }
    }
}
