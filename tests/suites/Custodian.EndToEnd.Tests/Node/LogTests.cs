using System.Globalization;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// The log must explain every refusal under the request id that the caller got. It must not contain anything from the request itself.
/// </summary>
[Collection(SingleNode.Collection)]
public sealed class LogTests(SingleNode one)
{
    [Fact]
    public async Task Refusal_ByRule_IsInTheLogUnderItsRequestId()
    {
        (SoloRecord record, RawCaller caller) = await one.EnrolAsync();
        using (caller)
        using (record)
        {
            await record.DeleteAsync(RecordState.Active);

            JsonNode line = await LineOfAsync(await WireRefusal.OfAsync(record.EvaluateAsync(record.NewAttempt())));

            Assert.Equal("Evaluate", (string?)line["State"]!["Method"]);
            Assert.Equal("RECORD_DESTROYED", (string?)line["State"]!["Reason"]);
            Assert.True(
                DateTimeOffset.TryParseExact(
                    (string?)line["Timestamp"],
                    "yyyy-MM-dd'T'HH:mm:ss.fff'Z'",
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.AssumeUniversal,
                    out _
                )
            );
        }
    }

    [Fact]
    public async Task Refusal_OfAField_NamesTheFieldInTheLog()
    {
        using RawCaller caller = one.CallerFor(one.NewSubject());

        JsonNode line = await LineOfAsync(
            await WireRefusal.OfAsync(
                caller.Client.PrepareAsync(
                    new PrepareRequest { SetId = one.Realm.SetId, RecordId = ByteString.CopyFrom(new byte[15]) },
                    caller.Headers
                )
            )
        );

        Assert.Equal("INVALID_REQUEST", (string?)line["State"]!["Reason"]);
        Assert.Contains("record_id", (string?)line["State"]!["Field"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Log_AfterBadTokensAndMalformedRequests_HoldsNothingOfThem()
    {
        byte[] secret = RandomNumberGenerator.GetBytes(32);
        string word = Convert.ToHexStringLower(secret);
        string token = one.Realm.Issuer.TokenFor(one.Node.NodeId, word);
        using RawCaller good = one.CallerWith(() => token);
        using RawCaller altered = one.CallerWith(() => token[..^8] + "AAAAAAAA");
        using RawCaller garbage = one.CallerWith(() => word);
        using RawCaller scopeless = one.CallerWith(() => one.Realm.Issuer.TokenFor(one.Node.NodeId, word, c => c["scope"] = word));
        var bytes = ByteString.CopyFrom([.. secret, .. secret]);
        AsyncUnaryCall<DescribeResponse> Describe(RawCaller caller, string set) =>
            caller.Client.DescribeAsync(new DescribeRequest { SetId = set }, caller.Headers);

        await RepeatUntilLoggedAsync(() => Describe(altered, one.Realm.SetId));
        await RepeatUntilLoggedAsync(() => Describe(garbage, one.Realm.SetId));
        await RepeatUntilLoggedAsync(() => Describe(scopeless, one.Realm.SetId));
        WireRefusal[] refusals =
        [
            await WireRefusal.OfAsync(Describe(good, word)),
            await WireRefusal.OfAsync(
                good.Client.PrepareAsync(
                    new PrepareRequest
                    {
                        SetId = one.Realm.SetId,
                        RecordId = bytes,
                        Blinded = bytes,
                    },
                    good.Headers
                )
            ),
            await WireRefusal.OfAsync(
                good.Client.EvaluateAsync(
                    new EvaluateRequest
                    {
                        SetId = one.Realm.SetId,
                        RecordId = bytes,
                        AttemptId = bytes,
                        Blinded = bytes,
                    },
                    good.Headers
                )
            ),
            await WireRefusal.OfAsync(
                good.Client.DepositAsync(
                    new DepositRequest
                    {
                        SetId = one.Realm.SetId,
                        SealedKey = bytes,
                        Header = bytes,
                        MaskedShare = bytes,
                        Envelope = bytes,
                        DepositSignature = bytes,
                        ReplaceSignature = bytes,
                        ReplacesRecordId = bytes,
                        ReplacesPending = bytes,
                    },
                    good.Headers
                )
            ),
        ];

        foreach (WireRefusal refusal in refusals)
        {
            await LineOfAsync(refusal);
        }

        string log = one.Node.Logs;
        string[] forms = [word, word.ToUpperInvariant(), Convert.ToBase64String(secret)[..40], .. token.Split('.')];
        Assert.All(forms, form => Assert.DoesNotContain(form, log, StringComparison.Ordinal));
        string pin = await File.ReadAllTextAsync(Path.Combine(one.Node.Folder, "pin"));
        Assert.DoesNotContain(pin, log, StringComparison.Ordinal);
    }

    /// <summary>The log has at most one line a second for bad tokens, and an earlier call or test may have used that line.</summary>
    private Task RepeatUntilLoggedAsync(Func<AsyncUnaryCall<DescribeResponse>> call)
    {
        List<string> ids = [];
        return WitnessedNodes.UntilAsync(
            async () =>
            {
                ids.Add((await WireRefusal.OfAsync(call())).RequestId!);
                return ids.Exists(id => one.Node.Logs.Contains(id, StringComparison.Ordinal));
            },
            () => "none of the refusals is in the log"
        );
    }

    /// <summary>The single line of the node's log with the refusal's request id.</summary>
    private async Task<JsonNode> LineOfAsync(WireRefusal refusal)
    {
        string id = refusal.RequestId ?? throw new InvalidOperationException($"{refusal} has no request id");
        string[] Lines(string log) => [.. log.Split('\n')[..^1].Where(l => l.Contains(id, StringComparison.Ordinal))];
        string log = await one.Node.Process.Output.UntilAsync(text => Lines(text).Length > 0);
        return JsonNode.Parse(Assert.Single(Lines(log)))!;
    }
}
