namespace Custodian.Model.Tests.Exhaustive;

internal static class Interned
{
    /// <summary>The bits that a number takes in a packed state.</summary>
    internal const int Bits = 16;

    internal static void RequireRoom(int number) => Assert.True(number < (1 << Bits) - 1, "more of a kind than a state has room for");
}

/// <summary>Numbers values in the order in which they are first seen. Values with equal keys get the same number.</summary>
internal sealed class Interned<T>(Func<T, string> key)
{
    private readonly Dictionary<string, int> _numbers = [];
    private readonly List<T> _values = [];

    internal T this[int number] => _values[number];

    internal int Number(T value)
    {
        string name = key(value);
        if (!_numbers.TryGetValue(name, out int number))
        {
            _numbers[name] = number = _values.Count;
            Interned.RequireRoom(number);
            _values.Add(value);
        }

        return number;
    }
}

/// <summary>Maps each number to the first one that looks the same.</summary>
internal sealed class Equivalence(Func<int, string> look)
{
    private readonly Dictionary<int, int> _known = [];
    private readonly Dictionary<string, int> _first = [];

    internal int FirstLike(int number)
    {
        if (!_known.TryGetValue(number, out int first))
        {
            string seen = look(number);
            if (!_first.TryGetValue(seen, out first))
            {
                _first[seen] = first = number;
            }

            _known[number] = first;
        }

        return first;
    }
}
