using System.Reflection;
using Xunit.v3;

namespace Custodian.Node.Tests;

/// <summary>
/// Fails a test whose server left warnings that the test did not take. The check runs after the test, because an exception in
/// <c>DisposeAsync</c> would replace the test's own failure.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class LeftWarningsAttribute : BeforeAfterTestAttribute
{
    // One list is enough, because the tests run one after another.
    private static readonly List<string> Left = [];

    /// <summary>Takes the warnings of a server that ends.</summary>
    internal static void Take(TestLog log) => Left.AddRange(log.TakeWarnings());

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        string[] left = [.. Left];
        Left.Clear();
        Assert.True(left.Length == 0, $"unexpected warnings:\n{string.Join('\n', left)}");
    }
}
