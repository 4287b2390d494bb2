using Custodian.Server.Data;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>Sends the webhooks of one set. Each set has its own loop, so a receiver that hangs delays no other.</summary>
internal sealed class WebhookLoop(WebhookSettings settings, DeliveryContext context) : DeliveryLoop(context, "webhook", settings.Place)
{
    private WebhookSender? _sender;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _sender?.Dispose();
    }

    protected override Backlog Measure(Sql sql) => WebhookQueue.Measure(sql, settings.Place, NowMs);

    protected override async Task<PageEnd> SendPageAsync(CancellationToken stop)
    {
        List<DueWebhook> page = await ReadDueAsync((sql, due) => WebhookQueue.Read(sql, settings.Place, due), stop);
        if (page.Count == 0)
        {
            return PageEnd.Idle;
        }

        try
        {
            _sender ??= new WebhookSender(settings, Time);
            if (await TrySendAsync(page, _sender, settings.ReadKeys(), stop))
            {
                return PageEnd.Advanced;
            }
        }
        catch (OperatorException unusable)
        {
            Report(new DeliveryFailure(FailureStage.Before, unusable.Message));
        }

        // The next sender reads the authorities again.
        _sender?.Dispose();
        _sender = null;
        return PageEnd.Stuck;
    }

    /// <summary>Sends a page at once. Returns false if no row of it is done.</summary>
    private async Task<bool> TrySendAsync(List<DueWebhook> page, WebhookSender sender, List<byte[]> keys, CancellationToken stop)
    {
        List<(DueWebhook Row, Task<DeliveryFailure?> Sending)> sent = [];
        foreach (DueWebhook row in page)
        {
            if (IsName(row.Name) && Store.OpenWebhook(settings.Place, row.Name, row.Body) is { } body)
            {
                sent.Add((row, sender.SendAsync(keys, row.Name, body, stop)));
            }
            else
            {
                ReportDamaged("notice_webhooks", row.Id);
                Note(sql => WebhookQueue.Drop(sql, row));
            }
        }

        bool isAnyDone = sent.Count < page.Count;
        foreach ((DueWebhook row, Task<DeliveryFailure?> sending) in sent)
        {
            DeliveryFailure? failure = await sending;
            Report(failure);
            if (failure is null)
            {
                isAnyDone = true;
                Note(sql => WebhookQueue.Drop(sql, row));
            }
            else if (failure.Stage != FailureStage.Before)
            {
                long next = After(DeliveryPace.OfWebhook(row.Tries, failure));
                Note(sql => WebhookQueue.Postpone(sql, row, next));
            }
        }

        return isAnyDone;
    }

    /// <summary>A vault's rows are not sealed, and the name goes into a header.</summary>
    private static bool IsName(string name) => name.Length is > 0 and <= 256 && !name.AsSpan().ContainsAnyExceptInRange('!', '~');
}
