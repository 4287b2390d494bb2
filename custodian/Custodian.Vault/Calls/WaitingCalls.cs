using Custodian.Server.Limits;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Limits the calls that wait for their caller, who sends data or takes in an answer, and the Changes. There is one limit for all calls,
/// and one for each account. Thread-safe.
/// </summary>
/// <remarks>
/// <para>A phone on a bad connection may need half a minute for one message, so the wait has no limit. But a caller who does nothing must
/// not lock others out. So if no place is free, a new call takes the oldest place of the access token that has most places in the account.
/// If the account has places left, but the server has none, it takes the oldest place of the account that has most.</para>
/// <para>So a thief who connects with one access token again and again takes no place from the owner's phone. One with several tokens can:
/// each refresh of a login gives another token. A call that lost its place ends as OVERLOADED. The device tries again, and its upload goes
/// on at the same byte.</para>
/// <para>An answer cannot go on: it begins again. If slow devices of one person took one another's places, none would ever get a whole
/// answer. So a call whose caller still takes in an answer keeps its place, unless its token has at least two places more than the new
/// one. The same goes for a Change that the account's key has signed.</para>
/// </remarks>
/// <param name="all">The limit for all calls.</param>
/// <param name="each">The limit for an account. One that may have several times the usual calls at once has as many times this.</param>
/// <param name="limits">Name such accounts.</param>
internal sealed class WaitingCalls(int all, int each, CallLimits limits)
{
    private readonly Dictionary<UInt128, long> _ofNamed = limits.Accounts.ToDictionary(
        named => named.Key,
        named => Math.Max(each, (long)each * named.CallsAtOnce / LimitSettings.UsualAccountCalls)
    );

    private readonly Lock _gate = new();

    // The oldest first.
    private readonly List<Place> _places = [];

    /// <summary>How many calls have a place now.</summary>
    internal int Count
    {
        get
        {
            lock (_gate)
            {
                return _places.Count;
            }
        }
    }

    /// <summary>Runs the part of a call that waits for the caller. The call has a place meanwhile.</summary>
    /// <param name="work">Gets a token that ends with the wait, or when the place is lost.</param>
    /// <param name="goesOn">Whether the call keeps its place as described above; null for one that can lose it at any time.</param>
    /// <exception cref="RefusedException">OVERLOADED: there is no place, or it was lost.</exception>
    internal async Task<T> RunAsync<T>(
        CallScope scope,
        Func<CancellationToken, Task<T>> work,
        CancellationToken waiting,
        Func<bool>? goesOn = null
    )
    {
        var place = new Place(
            CallRates.KeyOf(scope.Caller),
            Convert.ToHexString(scope.Login.Span),
            CancellationTokenSource.CreateLinkedTokenSource(waiting),
            goesOn ?? (() => false)
        );
        Place? lost = Enter(place);
        try
        {
            await (lost?.End.CancelAsync() ?? Task.CompletedTask);
            return await work(place.End.Token);
        }
        catch (OperationCanceledException) when (place.End.IsCancellationRequested && !waiting.IsCancellationRequested)
        {
            throw new RefusedException(Overload.Refusal);
        }
        finally
        {
            Leave(place);
        }
    }

    /// <summary>Takes a place.</summary>
    /// <returns>The place that another call loses for it; null if there was a free one.</returns>
    private Place? Enter(Place place)
    {
        lock (_gate)
        {
            Place? lost = null;
            List<Place> own = _places.FindAll(held => held.Caller == place.Caller);
            if (own.Count >= _ofNamed.GetValueOrDefault(place.Caller, each))
            {
                List<Place> most = MostHeld(own, held => held.Login);
                bool isFair = most.Count > own.Count(held => held.Login == place.Login) + 1;
                List<Place> open = isFair ? most : own.FindAll(held => !held.GoesOn());
                lost = open.Count > 0 ? MostHeld(open, held => held.Login)[0] : throw new RefusedException(Overload.Refusal);
            }
            else if (_places.Count >= all)
            {
                List<Place> most = MostHeld(_places, held => held.Caller);
                lost = most.Count > own.Count + 1 ? most[0] : throw new RefusedException(Overload.Refusal);
            }

            _places.RemoveAll(held => held == lost);
            _places.Add(place);
            return lost;
        }
    }

    private void Leave(Place place)
    {
        lock (_gate)
        {
            _places.Remove(place);
        }
    }

    /// <summary>The places of the caller or login that holds most.</summary>
    private static List<Place> MostHeld<T>(IEnumerable<Place> places, Func<Place, T> keyOf) =>
        [.. places.GroupBy(keyOf).MaxBy(held => held.Count())!];

    private sealed record Place(UInt128 Caller, string Login, CancellationTokenSource End, Func<bool> GoesOn);
}
