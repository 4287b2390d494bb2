using Custodian.Server.Data;

namespace Custodian.Server.Operating;

/// <summary>One of the two databases of a move, as the command finds it.</summary>
/// <param name="Name">Its name in messages.</param>
/// <param name="Owner">Tells its service from all others, also from one with the same name. Null if there is no database.</param>
/// <param name="Mark">Null if the database can serve, or is missing.</param>
internal sealed record MoveSide(string Name, string? Owner, MoveMark? Mark)
{
    internal bool Serves => Owner is not null && Mark is null;
}

/// <summary>What is left to do of a move.</summary>
internal enum MoveStart
{
    /// <summary>Everything. The target is missing, or has data that may be replaced.</summary>
    Copy,

    /// <summary>The source is disabled, and the target has never served. The source is enabled again, and the move begins again.</summary>
    FromBeginning,

    /// <summary>Nothing.</summary>
    Done,
}

/// <summary>Decides where a move begins. Only a source that serves lets a move replace anything, and never a target that serves.</summary>
internal static class MoveRule
{
    /// <exception cref="OperatorException">The move could lose data, or let two databases serve.</exception>
    internal static MoveStart Decide(MoveSide source, MoveSide target) =>
        (source, target) switch
        {
            ({ Owner: null }, _) => throw Refusal($"there is no database {source.Name} to move; check --to, data and database:postgres"),
            (_, { Owner: { } owner }) when owner != source.Owner => throw Refusal(
                $"{target.Name} belongs to another service than {source.Name}, or to another 'init'; check data and database:postgres"
            ),
            ({ Serves: true }, { Serves: true }) => throw Refusal(
                $"both {source.Name} and {target.Name} can serve, and a move never overwrites such a database; find out which one is "
                    + "older, and remove that one yourself"
            ),
            ({ Serves: true }, _) => MoveStart.Copy,
            (_, { Serves: true }) => MoveStart.Done,
            ({ Mark: { IsSource: true } left }, { Mark: { IsSource: false } filled }) when left.Move == filled.Move =>
                MoveStart.FromBeginning,
            ({ Mark: { IsSource: true } left }, { Mark.IsSource: false }) => throw Refusal(
                $"the data of {source.Name} has moved to {left.Other}, and {target.Name} is an unfinished copy, such as a backup from the "
                    + $"time of a move; put a later backup back, or bring {source.Name} back with 'restore'"
            ),
            _ => throw Refusal(source.Mark!.Explain(source.Name)),
        };

    private static OperatorException Refusal(string why) => new($"nothing was changed: {why}");
}
