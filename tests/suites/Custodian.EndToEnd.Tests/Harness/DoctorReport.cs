namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Reads what <c>custodian doctor --json</c> writes.</summary>
internal static class DoctorReport
{
    internal static JsonNode Parse(ProcessOutcome outcome) => JsonNode.Parse(outcome.Output)!;

    /// <summary>The finding about one requirement for a token.</summary>
    internal static JsonNode Part(JsonNode report, string needed) =>
        report["parts"]!.AsArray().Single(part => part!["needed"]!.ToString() == needed)!;
}
