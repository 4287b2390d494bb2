using System.Diagnostics.Metrics;
using Custodian.Server.Log;
using Custodian.Server.Replicas;

namespace Custodian.Server.Delivery;

/// <summary>Adds the delivery of notices to a server.</summary>
internal static class DeliveryServices
{
    /// <summary>Registers a loop for each way that is on. If none is, it registers nothing.</summary>
    internal static void AddDelivery(this IServiceCollection services, NoticeSettings settings)
    {
        if (settings is { Mail: null, Webhooks: [] })
        {
            return;
        }

        services.AddSingleton(ContextOf);
        if (settings.Mail is not null)
        {
            services.AddWay(MailSettings.Section, context => new MailLoop(settings, context));
        }

        foreach (WebhookSettings webhook in settings.Webhooks)
        {
            services.AddWay(webhook.Section, context => new WebhookLoop(webhook, context));
        }

        services.AddLoop<BacklogWatch>();
    }

    /// <summary><see cref="LoopServices.AddLoop"/> takes only one loop of each type.</summary>
    private static void AddWay(this IServiceCollection services, string key, Func<DeliveryContext, DeliveryLoop> make)
    {
        services.AddKeyedSingleton(key, (provider, _) => make(provider.GetRequiredService<DeliveryContext>()));
        services.AddSingleton(provider => provider.GetRequiredKeyedService<DeliveryLoop>(key));
        services.AddSingleton<IHostedService>(provider => provider.GetRequiredKeyedService<DeliveryLoop>(key));
    }

    private static DeliveryContext ContextOf(IServiceProvider provider)
    {
        ServerStore store = provider.GetRequiredService<ServerStore>();
        return new DeliveryContext(
            store,
            provider.GetRequiredService<Leadership>(),
            provider.GetRequiredService<IMeterFactory>().Create(provider.GetRequiredService<ServiceProfile>().MeterName),
            store.Database.Options.Clock,
            provider.GetRequiredService<ILogger<DeliveryLoop>>()
        );
    }
}
