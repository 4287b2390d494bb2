namespace Custodian.Cli.Tests.Guarding;

/// <summary>A command that meets an objection.</summary>
/// <param name="Secrets">The lines that it reads as secrets.</param>
/// <param name="Command">Its words. <see cref="NewName"/> stands for another name in each run.</param>
internal sealed record ObjectionCase(string Secrets, params string[] Command)
{
    internal const string NewName = "NEW-NAME";

    /// <summary>The exit status of the refusal, if that comes from its cause.</summary>
    internal int? Refused { get; init; }

    /// <summary>The exit status with the waiver.</summary>
    internal int Waived { get; init; } = ExitCode.Done;

    internal string[] Words() => [.. Command.Select(word => word == NewName ? $"{Guid.NewGuid()}" : word)];
}
