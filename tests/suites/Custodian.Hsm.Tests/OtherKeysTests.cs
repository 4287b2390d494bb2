namespace Custodian.Hsm.Tests;

public sealed class OtherKeysTests
{
    /// <summary>One search that reads every label of a shared token again would take longer than an operation may.</summary>
    [Fact]
    public void Begin_ThousandHandles_ForgetsFewAtOnceAndAllWithinSixtySearches()
    {
        var others = new OtherKeys();
        others.Handles.UnionWith(Enumerable.Range(0, 1000).Select(i => 0x7f00_0000_0000UL + ((ulong)i * 64)));

        for (var i = 0; i < 60; i++)
        {
            var before = others.Handles.Count;
            others.Begin();
            Assert.InRange(before - others.Handles.Count, 0, 100);
        }

        Assert.Empty(others.Handles);
    }
}
