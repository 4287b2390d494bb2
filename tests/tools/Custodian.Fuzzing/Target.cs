using System.Diagnostics.CodeAnalysis;

namespace Custodian.Fuzzing;

/// <summary>A parser, together with the promises that it must keep for every input.</summary>
internal abstract class Target
{
    /// <summary>The inputs from which the search starts.</summary>
    internal abstract IEnumerable<byte[]> Seeds();

    /// <summary>Parses an input, and checks the result. Any exception is a finding.</summary>
    /// <returns>False if the parser refuses the input in its documented way.</returns>
    internal abstract bool Accepts(byte[] input);

    protected static void Require([DoesNotReturnIf(false)] bool holds, string promise)
    {
        if (!holds)
        {
            throw new InvalidDataException($"broken promise: {promise}");
        }
    }

    /// <summary>Calls a parser that refuses with an exception. Null if it does.</summary>
    protected static T? Unless<TRefusal, T>(Func<T> parse)
        where TRefusal : Exception
        where T : class
    {
        try
        {
            return parse();
        }
        catch (Exception thrown) when (thrown.GetType() == typeof(TRefusal))
        {
            return null;
        }
    }

    protected static string Text(ReadOnlySpan<byte> utf8) => Encoding.UTF8.GetString(utf8);

    protected static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text);
}
