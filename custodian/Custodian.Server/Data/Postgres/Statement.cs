using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Npgsql;

namespace Custodian.Server.Data.Postgres;

/// <summary>One run of a statement: its text and values, and its result once the server has answered. Equal if text and values are.</summary>
internal sealed partial class Statement(string text, ReadOnlySpan<object> values = default) : IEquatable<Statement>
{
    /// <summary>The program has a fixed number of texts.</summary>
    private static readonly ConcurrentDictionary<string, string> Translated = new();

    private readonly string _text = text;
    private readonly object[] _values = values.ToArray();

    /// <summary>Whether it must change exactly one row.</summary>
    internal bool ChangesOne { get; init; }

    /// <summary>Whether its caller wants rows. Then the server must answer with a table, even an empty one, and else it must not.</summary>
    internal bool WantsRows { get; init; }

    /// <summary>Its rows. Each value is a <see cref="long"/>, a <see cref="string"/>, a byte array or null.</summary>
    internal List<object?[]> Found { get; } = [];

    internal long Changed { get; set; }

    /// <summary>Whether it only reads.</summary>
    internal bool IsQuery => _text.StartsWith("SELECT", StringComparison.Ordinal);

    internal NpgsqlBatchCommand ToCommand()
    {
        var command = new NpgsqlBatchCommand(Translated.GetOrAdd(_text, shared => Parameter().Replace(shared, "$$")));
        foreach (object value in _values)
        {
            command.Parameters.Add(
                value switch
                {
                    long number => new NpgsqlParameter<long> { TypedValue = number },
                    byte[] blob => new NpgsqlParameter<byte[]> { TypedValue = blob },
                    string words => new NpgsqlParameter<string> { TypedValue = words },
                    _ => throw new ArgumentException("a parameter of a type that no column has"),
                }
            );
        }

        return command;
    }

    /// <summary>Fetches all rows of the reader's present result.</summary>
    internal void Fetch(NpgsqlDataReader reader)
    {
        Found.Clear();
        while (reader.Read())
        {
            object?[] row = new object?[reader.FieldCount];
            for (int i = 0; i < row.Length; i++)
            {
                row[i] = reader.GetValue(i) switch
                {
                    DBNull => null,
                    bool isTrue => isTrue ? 1L : 0L,
                    int number => (long)number,
                    decimal sum => (long)sum,
                    var other => other,
                };
            }

            Found.Add(row);
        }
    }

    public bool Equals(Statement? other) =>
        other is not null && _text == other._text && _values.Length == other._values.Length && _values.Zip(other._values).All(AreEqual);

    public override bool Equals(object? obj) => Equals(obj as Statement);

    public override int GetHashCode()
    {
        var hash = new HashCode();
        hash.Add(_text.Length);
        foreach (object value in _values)
        {
            if (value is byte[] blob)
            {
                hash.AddBytes(blob);
            }
            else
            {
                hash.Add(value);
            }
        }

        return hash.ToHashCode();
    }

    private static bool AreEqual((object One, object Other) pair) =>
        pair is (byte[] one, byte[] other) ? one.AsSpan().SequenceEqual(other) : pair.One.Equals(pair.Other);

    [GeneratedRegex(@"\?(?=[0-9])")]
    private static partial Regex Parameter();
}
