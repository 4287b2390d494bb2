namespace Custodian.Protocol.Tests;

/// <summary>
/// The Python implementation was written from docs/spec/protocol.md alone. It gives the values of the vectors, so the page is complete.
/// </summary>
[Trait("Stage", "client")]
public sealed class PythonTests
{
    [PythonFact]
    public void Vectors_ByPython_AreTheSame() => PythonScript.Run("check_vectors.py");

    [PythonFact]
    public void RetirementScenarios_ByPython_AreDecidedAsPublished() => PythonScript.Run("check_retirement.py");

    [PythonFact]
    public void SheetVectors_ByPython_AreTheSame() =>
        PythonScript.Run("check_sheets.py", "read", Path.Combine(AppContext.BaseDirectory, "vectors", "sheets-v1.json"));

    [PythonFact]
    public void SheetLabels_ByPython_AreTheSame() =>
        PythonScript.Run("check_sheets.py", "read", Path.Combine(AppContext.BaseDirectory, "vectors", "sheet-labels-v1.json"));
}
