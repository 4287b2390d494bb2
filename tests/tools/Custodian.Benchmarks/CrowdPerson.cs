using Custodian.Protocol.Wire;

namespace Custodian.Benchmarks;

/// <summary>A login with a record and claimed recovery sheets at one node. Its callers follow the node to a new address.</summary>
internal sealed class CrowdPerson(Realm realm, NodeProcess node) : IDisposable
{
    private readonly string _subject = realm.NewSubject();
    private readonly List<IDisposable> _owned = [];
    private readonly List<(SoloRecord Record, SigningKey ClaimKey)> _sheets = [];
    private SoloRecord? _record;

    /// <summary>A caller for the login, with the record.</summary>
    internal (RawCaller Caller, SoloRecord Record) Login() => Through(_record!, realm.Issuer.TokenFor(node.NodeId, _subject));

    /// <summary>A caller for each sheet's token, with that sheet.</summary>
    internal (RawCaller Caller, SoloRecord Record)[] Sheets() =>
        [
            .. _sheets.Select(sheet =>
                Through(sheet.Record, () => KeyToken.Sign(sheet.ClaimKey, node.NodeId, TimeProvider.System.GetUtcNow()))
            ),
        ];

    internal static SheetRequest RequestFor(SoloRecord sheet) => new() { SetId = sheet.Header.SetId.Value, RecordId = sheet.Id };

    internal async Task EnrolAsync(int sheets, TimeSpan wait)
    {
        using RawCaller login = realm.CallerFor(node, _subject);
        _owned.Add(_record = await SoloRecord.EnrolAsync(login, realm.SetId, node.NodeId, realm.Issuer.Name, _subject));
        for (int number = 1; number <= sheets; number++)
        {
            SetId set = SetId.Parse(realm.SetId).Sheet(number)!.Value;
            SigningKey claimKey = SigningKey.Create(SHA256.HashData(RandomNumberGenerator.GetBytes(16)));
            var draft = new SoloRecord.Draft(login, set, NodeId.Parse(node.NodeId), AccountId.Derive(set, realm.Issuer.Name, _subject))
            {
                Sheet = (claimKey, wait),
            };
            (SoloRecord sheet, DepositRequest deposit) = draft.Complete(await login.Client.PrepareAsync(draft.Prepare(), login.Headers));
            await login.Client.DepositAsync(deposit, login.Headers);
            _sheets.Add((sheet, claimKey));
            _owned.AddRange([sheet, claimKey]);
        }

        foreach ((RawCaller holder, SoloRecord sheet) in Sheets())
        {
            await holder.Client.ClaimAsync(RequestFor(sheet), holder.Headers);
        }
    }

    /// <summary>A Prepare of a record that is never deposited.</summary>
    internal PrepareRequest NewPrepare(RawCaller login) =>
        new SoloRecord.Draft(login, SetId.Parse(realm.SetId), NodeId.Parse(node.NodeId), _record!.Account).Prepare();

    public void Dispose() => _owned.ForEach(each => each.Dispose());

    private (RawCaller, SoloRecord) Through(SoloRecord record, string token) => Through(record, () => token);

    private (RawCaller, SoloRecord) Through(SoloRecord record, Func<string> token)
    {
        var caller = new RawCaller(node.Address, realm.CaFile, token);
        _owned.Add(caller);
        return (caller, record.Through(caller));
    }
}
