using Custodian.Server.Calls;
using Custodian.Server.Log;

namespace Custodian.Node.Witnessing;

/// <summary>The addresses of a witness on the node's own port, within the limits of its calls.</summary>
internal static class WitnessEndpoints
{
    /// <summary>
    /// How long a request may take to arrive. It needs no token, so strangers could hold the places with unfinished ones.
    /// </summary>
    private static readonly TimeSpan LongestRequest = TimeSpan.FromSeconds(2);

    /// <summary>Maps them, if there are logs to witness.</summary>
    internal static void MapWitness(this WebApplication app)
    {
        WitnessSettings settings = app.Services.GetRequiredService<WitnessSettings>();
        TimeSpan longest = app.Services.GetRequiredService<ServiceProfile>().LongestWait;
        TimeProvider time = app.Services.GetRequiredService<TimeProvider>();
        if (settings.Witnessed.Any())
        {
            Witness witness = app.Services.GetRequiredService<Witness>();
            app.MapPost(WitnessRequests.Prefix + WitnessRequests.Add, context => AnswerAsync(context, witness.AddAsync, longest, time))
                .GuardPlainCalls(app.Services);
            app.MapPost(WitnessRequests.Prefix + WitnessRequests.Newest, context =>
                    AnswerAsync(context, witness.NewestAsync, longest, time)
                )
                .GuardPlainCalls(app.Services);
        }
    }

    /// <summary>Answers one request.</summary>
    /// <param name="answer">Makes the answer to its body.</param>
    /// <param name="longest">How long it may take in all. It has a place all that time.</param>
    internal static async Task AnswerAsync(
        HttpContext context,
        Func<byte[], CancellationToken, Task<WitnessReply>> answer,
        TimeSpan longest,
        TimeProvider time
    )
    {
        using var limit = new CancellationTokenSource(longest, time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, context.RequestAborted);
        using var late = new CancellationTokenSource(LongestRequest, time);
        using var arrival = CancellationTokenSource.CreateLinkedTokenSource(late.Token, end.Token);
        WitnessReply reply;
        try
        {
            reply = await ReadAsync(context.Request, arrival.Token) is { } body
                ? await answer(body, end.Token)
                : new WitnessReply(StatusCodes.Status413PayloadTooLarge, $"the body should have at most {WitnessRequest.MaxBytes} bytes\n");
        }
        catch (StorageException)
        {
            // The calls report the database.
            reply = new WitnessReply(StatusCodes.Status503ServiceUnavailable, "the database takes no writes\n");
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            reply = new WitnessReply(StatusCodes.Status408RequestTimeout, "the request took too long\n");
        }

        context.Response.StatusCode = reply.Status;
        context.Response.ContentType = reply.Type;
        await context.Response.WriteAsync(reply.Text, context.RequestAborted);
    }

    /// <summary>The whole body; null if it is too long.</summary>
    private static async Task<byte[]?> ReadAsync(HttpRequest request, CancellationToken end)
    {
        if (request.ContentLength > WitnessRequest.MaxBytes)
        {
            return null;
        }

        using var body = new MemoryStream();
        byte[] piece = new byte[8192];
        for (int read; (read = await request.Body.ReadAsync(piece, end)) > 0; )
        {
            if (body.Length + read > WitnessRequest.MaxBytes)
            {
                return null;
            }

            body.Write(piece, 0, read);
        }

        return body.ToArray();
    }
}
