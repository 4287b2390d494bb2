namespace Custodian.Vault;

/// <summary>Whether the user should type their secret now.</summary>
public enum PracticeStatus
{
    /// <summary>Too few custodians have answered, so ask again later.</summary>
    Unknown,

    /// <summary>Do not ask for the secret.</summary>
    NotDue,

    /// <summary>Ask for the secret, if the user has <see cref="Practice.HasAttemptsToSpare"/>.</summary>
    Due,
}

/// <summary>Whether the user should type their secret now, so that they remember it.</summary>
public sealed class Practice
{
    internal Practice(PracticeStatus status) => Status = status;

    /// <inheritdoc cref="PracticeStatus"/>
    public PracticeStatus Status { get; }

    /// <summary>From when practice is due. Null if that is unknown, or if the user has no secret.</summary>
    public DateTimeOffset? DueFrom { get; internal init; }

    /// <summary>Whether the user can afford a wrong secret. If practice is due and this is false, offer a new secret instead.</summary>
    public bool HasAttemptsToSpare { get; internal init; }
}
