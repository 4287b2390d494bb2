namespace Custodian.Server.Operating;

/// <summary>How well a shared database meets a need.</summary>
internal enum DatabaseFitness
{
    /// <summary>As it should be.</summary>
    Good,

    /// <summary>Replicas can serve, but a promise is weaker.</summary>
    Weaker,

    /// <summary>Replicas cannot serve, or a crash can destroy their data.</summary>
    Unfit,
}

/// <summary>One requirement of replicas for PostgreSQL, and what <c>doctor</c> found.</summary>
/// <param name="Meaning">What follows from it, and what to do; null if there is nothing to say.</param>
internal sealed record DatabaseFinding(string Needed, string Found, DatabaseFitness Fitness, string? Meaning = null)
{
    /// <summary>The fitness as <c>doctor</c> prints it.</summary>
    internal string Word =>
        Fitness switch
        {
            DatabaseFitness.Good => "ok",
            DatabaseFitness.Weaker => "weaker",
            _ => "UNFIT",
        };

    /// <summary>What was found, and what it means.</summary>
    internal string Text => Meaning is null ? Found : $"{Found}: {Meaning}";
}
