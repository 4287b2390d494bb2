using System.Xml.Linq;
using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>The exceptions that a method of the SDK may throw. They are read from the SDK's XML documentation.</summary>
internal static class DocumentedExceptions
{
    private const string Namespace = "Custodian.Client.";

    private static readonly Dictionary<string, XElement> Members = XDocument
        .Load(Path.ChangeExtension(typeof(CustodianClient).Assembly.Location, "xml"))
        .Descendants("member")
        .ToDictionary(m => (string)m.Attribute("name")!);

    /// <summary>
    /// Runs a call and returns its exception, or null. Fails the test if the method's documentation does not name the exception.
    /// </summary>
    /// <param name="method">The start of the method's name in the documentation. It selects one of several overloads.</param>
    /// <param name="call">The call.</param>
    /// <param name="also">Further exceptions that the situation allows, for example after disposal or cancellation.</param>
    internal static async Task<Exception?> OnlyAsync<T>(string method, Func<Task<T>> call, params Type[] also)
    {
        try
        {
            ((await call()) as IDisposable)?.Dispose();
            return null;
        }
        catch (Exception thrown)
        {
            string[] beginnings = [$"M:{Namespace}{method}(", $"M:{Namespace}{method},"];
            XElement member = Members.Single(m => beginnings.Any(b => m.Key.StartsWith(b, StringComparison.Ordinal))).Value;
            string[] named = [.. NamedBy(member)];
            Assert.True(
                also.Any(t => t.IsInstanceOfType(thrown)) || KindsOf(thrown).Any(named.Contains),
                $"seed {Effort.Seed}: {method} threw what it does not document: {thrown}"
            );
            return thrown;
        }
    }

    private static IEnumerable<string> NamedBy(XElement member) =>
        member
            .Elements("exception")
            .Select(e => (string)e.Attribute("cref")!)
            .Concat(
                member
                    .Elements("inheritdoc")
                    .Where(i => (string?)i.Attribute("path") == "/exception")
                    .SelectMany(i => NamedBy(Members[(string)i.Attribute("cref")!]))
            );

    private static IEnumerable<string> KindsOf(Exception thrown)
    {
        for (Type? type = thrown.GetType(); type is not null; type = type.BaseType)
        {
            yield return $"T:{type.FullName}";
        }
    }
}
