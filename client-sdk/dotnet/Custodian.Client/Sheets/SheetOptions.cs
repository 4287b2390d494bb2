namespace Custodian.Client;

/// <summary>How a recovery sheet is made. Label and content type describe the key, and are encrypted with it.</summary>
public sealed record SheetOptions
{
    private const int ShortestKey = 32;

    /// <summary>Who the sheet is for.</summary>
    public required SheetKind Kind { get; init; }

    /// <summary>
    /// The time from a claim until the sheet opens, in whole seconds: from <see cref="SheetOverview.ShortestWait"/>, usually a day, to 90
    /// days. Default null: 7 days for the drawer, and 30 days for somebody else.
    /// </summary>
    public TimeSpan? Wait { get; init; }

    /// <summary>
    /// Declares that a program drew the key at random, so that nobody can guess it. Must be true: each node can test guesses at the key of
    /// a sheet without limit. Never set it for a password, or for a key that was derived from one. Default false.
    /// </summary>
    public bool KeyIsRandom { get; init; }

    /// <summary>
    /// Names the sheet for its owner, such as "For Erik". It must pass <see cref="SheetLabels.TryNormalize"/>. Only the key reads it, and
    /// nothing changes it later. Default null: none.
    /// </summary>
    public string? SheetLabel { get; init; }

    /// <inheritdoc cref="EnrollOptions.Label"/>
    public string Label { get; init; } = "";

    /// <inheritdoc cref="EnrollOptions.ContentType"/>
    public string ContentType { get; init; } = "application/octet-stream";

    internal TimeSpan ChosenWait => Wait ?? TimeSpan.FromDays(Kind == SheetKind.Drawer ? 7 : 30);

    internal string? ChosenLabel => SheetLabels.TryNormalize(SheetLabel ?? "", out string? label) && label.Length > 0 ? label : null;

    /// <exception cref="ArgumentException">No sheet can have these options, or keep a key of this length.</exception>
    internal void ThrowIfUnfit(int keyLength)
    {
        string? why =
            !Enum.IsDefined(Kind) ? $"{nameof(Kind)} must be {SheetKind.Drawer} or {SheetKind.Trusted}"
            : ChosenWait <= TimeSpan.Zero || ChosenWait > SheetFields.LongestWait || ChosenWait.Ticks % TimeSpan.TicksPerSecond != 0
                ? $"{nameof(Wait)} must be whole seconds, more than zero and at most {SheetFields.LongestWait.Days} days"
            : keyLength < ShortestKey ? $"a sheet takes only a key of at least {ShortestKey} bytes, and this one has {keyLength}"
            : !KeyIsRandom ? $"a sheet takes only a key that nobody can guess: set {nameof(KeyIsRandom)} if a program drew it at random"
            : Label is null || ContentType is null ? $"{nameof(Label)} and {nameof(ContentType)} must not be null"
            : !SheetLabels.TryNormalize(SheetLabel ?? "", out _)
                ? $"{nameof(SheetLabel)} must have at most {SheetLabels.Longest} bytes in UTF-8, and no control character"
            : null;
        if (why is not null)
        {
            throw new ArgumentException(why);
        }
    }
}
