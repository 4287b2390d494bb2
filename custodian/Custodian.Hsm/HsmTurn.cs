namespace Custodian.Hsm;

/// <summary>A call's priority in the queue for an admission. The default is the highest.</summary>
/// <param name="Rank">Calls with a lower rank are admitted first, and those of one rank in the order of their arrival.</param>
/// <param name="Places">
/// The call is admitted only while fewer admissions than this exist; 0 sets no such limit. The HSM serves admitted calls in their order, so
/// this keeps its own queue short for calls of a lower rank. A higher rank must not have more places than a lower one.
/// </param>
internal readonly record struct HsmTurn(int Rank, int Places = 0);
