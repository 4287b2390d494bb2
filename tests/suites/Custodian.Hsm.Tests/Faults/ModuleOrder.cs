using System.Globalization;

namespace Custodian.Hsm.Tests.Faults;

/// <summary>Tells the module of another process how to fail. The order is passed in a file.</summary>
/// <param name="Function">The function that fails; null for all except C_CloseSession.</param>
/// <param name="ReturnValue">Its return value; null if the call never returns.</param>
/// <param name="Times">How many calls fail.</param>
/// <param name="LosesLogin">Whether the process is first logged out of its token.</param>
internal sealed record ModuleOrder(Function? Function, ulong? ReturnValue, int Times = int.MaxValue, bool LosesLogin = false)
{
    /// <summary>The suffix of the file that the module writes when a call begins to hang. The order's name comes before it.</summary>
    internal const string Hangs = ".hangs";

    /// <summary>Gives the order. It applies from the next call of the process.</summary>
    internal void Give(string file)
    {
        string[] words =
        [
            Function?.ToString() ?? "-",
            ReturnValue?.ToString(CultureInfo.InvariantCulture) ?? "-",
            Times.ToString(CultureInfo.InvariantCulture),
            LosesLogin.ToString(),
        ];
        File.WriteAllText(file + ".new", string.Join(' ', words));
        File.Move(file + ".new", file);
    }

    internal static ModuleOrder? Take(string file)
    {
        if (!File.Exists(file))
        {
            return null;
        }
        var words = File.ReadAllText(file).Split(' ');
        File.Delete(file);
        return new(
            words[0] == "-" ? null : Enum.Parse<Function>(words[0]),
            words[1] == "-" ? null : ulong.Parse(words[1], CultureInfo.InvariantCulture),
            int.Parse(words[2], CultureInfo.InvariantCulture),
            bool.Parse(words[3])
        );
    }

    internal bool IsFor(Function called) => Function is { } one ? called == one : called != SoftHsm.Function.CloseSession;
}
