using System.CommandLine.Parsing;
using System.Globalization;
using System.Numerics;

namespace Custodian.Server.Host;

/// <summary>Parses options that take a whole number, with an error message in the style of the others.</summary>
internal static class WholeNumber
{
    internal static T Parse<T>(ArgumentResult given)
        where T : struct, IBinaryInteger<T>
    {
        string text = given.Tokens[0].Value;
        if (!T.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out T number))
        {
            given.AddError($"{given.Argument.Name} is '{text}'; it must be a whole number");
        }

        return number;
    }
}
