using System.Reflection;
using Xunit.Sdk;

namespace Custodian.Testing;

/// <summary>
/// A case of a theory that only <c>tests/long.sh</c> runs. It is for a slow case that shows nearly the same as an <c>InlineData</c> of that
/// theory.
/// </summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class LongDataAttribute(params object[] values) : DataAttribute
{
    public override IEnumerable<object[]> GetData(MethodInfo testMethod) => Effort.IsLong ? [values] : [];
}
