using Microsoft.Extensions.Configuration;

namespace Custodian.Client.Tests;

/// <summary>
/// A record that replaces another one keeps its attempts and its stretching only where they are stricter than the client's. Somebody who
/// knew the former secret may have chosen weak ones.
/// </summary>
public sealed class ClientOptionsTests
{
    /// <summary>The configuration binder also writes options that the section does not name. It writes their current value.</summary>
    [Theory]
    [InlineData("Client:MaxRetries", "1", 3, 3)]
    [InlineData("Client:MaxRetries", "1", 100, 10)]
    [InlineData("Client:MaxAttempts", "5", 3, 5)]
    [InlineData("Client:MaxAttempts", "20", 3, 20)]
    public void MaxAttemptsFor_OptionsBoundToASection_KeepsAStricterNumberUnlessOneIsNamed(
        string name,
        string value,
        int former,
        int expected
    )
    {
        IConfigurationRoot configuration = new ConfigurationBuilder().AddInMemoryCollection([new(name, value)]).Build();
        CustodianClientOptions options = new();

        configuration.GetSection("Client").Bind(options);

        Assert.Equal(expected, options.MaxAttemptsFor(SampleRecord.Create(generation: 1, maxAttempts: former).Header));
    }

    [Fact]
    public void StretchingFor_RecordHasLessThanTheDefault_IsTheDefault() =>
        Assert.Equal(StretchingCost.Default, new CustodianClientOptions().StretchingFor(Stretched(19456, 1, 1)));

    /// <summary>Another app, or an earlier version, may have enrolled the key with more. Only a cost of its own lowers that.</summary>
    [Fact]
    public void StretchingFor_RecordHasMoreThanTheDefault_IsLoweredOnlyByAnotherCost()
    {
        Header costly = Stretched(262144, 3, 4);
        CustodianClientOptions cheaper = new() { Stretching = new StretchingCost(19456, 2, 1) };

        Assert.Equal(new StretchingCost(262144, 3, 4), new CustodianClientOptions().StretchingFor(costly));
        Assert.Equal(new StretchingCost(19456, 2, 1), cheaper.StretchingFor(costly));
    }

    private static Header Stretched(int memoryKib, int iterations, int parallelism) =>
        SampleRecord.Create(generation: 1, kdf: new StretchParameters([.. new byte[16]], memoryKib, iterations, parallelism)).Header;
}
