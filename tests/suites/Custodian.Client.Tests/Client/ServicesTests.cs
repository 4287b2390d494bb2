using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Client.Tests.Client;

/// <summary>Tests clients for one or several sets in an app's service collection. They never connect.</summary>
public sealed class ServicesTests
{
    private static readonly CustodianSet s_first = Custodians("first");
    private static readonly CustodianSet s_second = Custodians("second");

    [Fact]
    public async Task AddCustodianClient_Names_EachResolvesToItsSet()
    {
        await using ServiceProvider services = new ServiceCollection()
            .AddCustodianClient(s_first, Configure)
            .AddCustodianClient("backup", s_second, Configure)
            .AddCustodianClient("archive", s_first, (_, options) => Configure(options))
            .BuildServiceProvider();

        Assert.Same(s_first, services.GetRequiredService<CustodianClient>().Custodians);
        Assert.Same(s_second, services.GetRequiredKeyedService<CustodianClient>("backup").Custodians);
        Assert.Same(s_first, services.GetRequiredKeyedService<CustodianClient>("archive").Custodians);
    }

    [Fact]
    public void AddCustodianClient_AnotherSetWithoutAName_SaysToGiveItAName()
    {
        IServiceCollection services = new ServiceCollection().AddCustodianClient(s_first, Configure);

        InvalidOperationException refused = Assert.Throws<InvalidOperationException>(() =>
            services.AddCustodianClient(s_second, Configure)
        );

        Assert.Contains("AddCustodianClient(\"second\", ...)", refused.Message, StringComparison.Ordinal);
        Assert.Single(services);
    }

    [Fact]
    public void AddCustodianClient_AnotherSetUnderTheSameName_IsRefused()
    {
        IServiceCollection services = new ServiceCollection().AddCustodianClient("backup", s_first, Configure);

        Assert.Throws<InvalidOperationException>(() => services.AddCustodianClient("backup", s_second, Configure));
    }

    [Fact]
    public void AddCustodianClient_SameSetTwice_KeepsTheFirst()
    {
        IServiceCollection services = new ServiceCollection()
            .AddCustodianClient(s_first, Configure)
            .AddCustodianClient(Custodians("first"), Configure);

        Assert.Single(services);
    }

    private static void Configure(CustodianClientOptions options) =>
        options.Token = (node, _) => ValueTask.FromResult(TestTokens.For(node.Value, "user-1"));

    private static CustodianSet Custodians(string id) =>
        CustodianSet.Create(SetId.Parse(id), 1, [SampleSet.NodeAt(new Uri("https://127.0.0.1:9"))]);
}
