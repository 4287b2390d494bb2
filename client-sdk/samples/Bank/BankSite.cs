using Custodian.Client;

namespace ExampleBank;

/// <summary>Puts the site together.</summary>
public static class BankSite
{
    public static WebApplication Build(string[] args)
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder(
            new WebApplicationOptions
            {
                Args = args,
                ApplicationName = typeof(BankSite).Assembly.GetName().Name,
                ContentRootPath = AppContext.BaseDirectory,
            }
        );
        var settings = BankSettings.Read(builder.Configuration.GetSection("Bank"));
        builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
        builder.Services.AddSingleton(settings).AddSingleton(TimeProvider.System).AddSingleton(Ledger.Open(settings.Folder));
        AddVault(builder.Services, settings, builder.Configuration);
        builder.Services.AddSingleton<Inbox>().AddSingleton<Onboarding>();
        builder.Services.AddHostedService(services => services.GetRequiredService<Inbox>()).AddHostedService<ReceiptRenewal>();
        builder.Services.AddProtectedPages(settings);

        WebApplication site = builder.Build();

        // A wrong root or login setting ends the start, and not the first visit.
        site.Services.GetRequiredService<BusinessClient>();
        site.UseProtection(settings);
        site.MapGet(BusinessSite.ContactFilePath, ServeContactFileAsync);
        site.MapRazorPages();
        return site;
    }

    private static void AddVault(IServiceCollection services, BankSettings settings, ConfigurationManager configuration)
    {
        var vault = VaultPlace.Load(settings.VaultFile);
        IConfiguration bank = configuration.GetSection("Bank");
        services.AddSingleton(_ => new ClientCredentialsTokens(
            BankSettings.Required(bank, "Issuer"),
            BankSettings.Required(bank, "ClientId"),
            BankSettings.Required(bank, "ClientSecret")
        )
        {
            Continues = bank["Continues:Issuer"] is { Length: > 0 } former
                ? new(former, BankSettings.Required(bank, "Continues:SubjectClaim"))
                : null,
        });
        services.AddBusinessClient(
            settings.Site,
            _ => File.ReadAllBytes(settings.RootFile),
            provider =>
            {
                VaultOptions options = vault.ToOptions(
                    bank["TokenFile"] is { Length: > 0 } file ? FromFile(file) : FromLogin(provider, vault)
                );
                configuration.GetSection("Vault").Bind(options);
                return options with { LogKeys = CustodianLogKeys.Load(settings.KeysFile), PublishHybridKey = true };
            }
        );
    }

    private static Func<CancellationToken, ValueTask<string>> FromLogin(IServiceProvider provider, VaultPlace vault)
    {
        var tokens = provider.GetRequiredService<ClientCredentialsTokens>();
        return cancellation => tokens.GetAsync(vault.Login, cancellation);
    }

    /// <summary>For a trial without a login server.</summary>
    /// <exception cref="FormatException">There is no such file.</exception>
    private static Func<CancellationToken, ValueTask<string>> FromFile(string file) =>
        File.Exists(file)
            ? cancellation => new(File.ReadAllTextAsync(file, cancellation))
            : throw new FormatException(
                $"Bank:TokenFile should name a file with a token, but {file} {(Directory.Exists(file) ? "is a folder" : "does not exist")}"
            );

    /// <summary>A person's app fetches this from another origin, for every request that it opens.</summary>
    private static async Task<IResult> ServeContactFileAsync(BusinessClient vault, HttpContext context)
    {
        context.Response.Headers.AccessControlAllowOrigin = "*";
        return Results.Text(await vault.GetContactFileAsync(context.RequestAborted), "application/json");
    }
}
