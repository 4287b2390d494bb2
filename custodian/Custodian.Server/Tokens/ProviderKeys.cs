using System.Security.Cryptography;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Server.Tokens;

/// <summary>An issuer's public keys from its OpenID provider, which is asked every 5 to 10 minutes.</summary>
/// <remarks>
/// Only a successful answer drops keys. While the provider gives none, the last ones count for one more hour. The library's own manager
/// would use them without end, and a dropped key for an hour.
/// Anybody can send tokens that name unknown keys. They bring about one request a second at most, and hold few calls for a short time.
/// </remarks>
internal sealed class ProviderKeys : IIssuerKeys, IDisposable
{
    private const int ShortestIntervalSeconds = 5 * 60;
    private const int LongestIntervalSeconds = 10 * 60;

    /// <summary>How long keys count after the provider should have given new ones.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromHours(1);

    /// <summary>The least time from one ask to the next.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long the address of the key set is used before the metadata is read again: less than from one regular ask to the next.
    /// </summary>
    private static readonly TimeSpan AddressLife = TimeSpan.FromSeconds(ShortestIntervalSeconds - 10);

    /// <summary>How long a call waits for the provider.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>How many calls wait for the provider at once.</summary>
    private const int MostWaiting = 32;

    /// <summary>The least time from one failure in the log to the next.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromMinutes(1);

    /// <summary>Drawn at each start, so that the nodes of a set do not all ask at once.</summary>
    private readonly TimeSpan _interval = TimeSpan.FromSeconds(
        RandomNumberGenerator.GetInt32(ShortestIntervalSeconds, LongestIntervalSeconds)
    );

    private readonly IssuerSettings _issuer;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ITimer _timer;
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _gate = new();
    private volatile Answer? _last;
    private KeySetAddress? _address;
    private int _waiting;
    private Task _ask = Task.CompletedTask;
    private long? _askedAt;
    private long? _failureLoggedAt;
    private bool _hasWarnedOfName;

    internal ProviderKeys(IssuerSettings issuer, TimeProvider time, ILogger logger)
    {
        (_issuer, _time, _logger) = (issuer, time, logger);
        _timer = time.CreateTimer(_ => AskAsync(), null, TimeSpan.Zero, _interval);
    }

    public TimeSpan? Age => _last is { } last ? _time.GetElapsedTime(last.AskedAt) : null;

    /// <summary>The provider's last answer, and the time when it was asked for.</summary>
    private sealed record Answer(string Text, IReadOnlyList<SecurityKey> Keys, long AskedAt);

    /// <summary>The address of the key set, from the provider's metadata, and the time when the metadata were read.</summary>
    private sealed record KeySetAddress(string Uri, long ReadAt);

    public IReadOnlyList<SecurityKey> Current => _last is { } last && TimeLeft(last) > TimeSpan.Zero ? last.Keys : [];

    /// <summary>
    /// If none of the keys at hand can be the token's, asks the provider first, so that the first token of a new key is taken. Null if too
    /// many calls wait already, or the provider takes too long.
    /// </summary>
    public async Task<IReadOnlyList<SecurityKey>?> FindAsync(string? keyId, CancellationToken cancellation)
    {
        IReadOnlyList<SecurityKey> keys = Current;
        return MayHold(keys, keyId) ? keys
            : await TryWaitAsync(AskAsync(), cancellation) ? Current
            : null;
    }

    /// <summary>Asks the provider, or joins the last ask if it still runs or began less than a second ago. Only logs a failure.</summary>
    internal Task AskAsync()
    {
        lock (_gate)
        {
            if (_ask.IsCompleted && (_askedAt is not { } last || _time.GetElapsedTime(last) >= Pause))
            {
                long now = _time.GetTimestamp();
                (_askedAt, _ask) = (now, Task.Run(() => ReadAsync(now)));
            }

            return _ask;
        }
    }

    /// <summary>Asks no more.</summary>
    public void Dispose()
    {
        _timer.Dispose();
        _stop.Cancel();
    }

    /// <summary>A key that the provider gave no name may be any.</summary>
    private static bool MayHold(IReadOnlyList<SecurityKey> keys, string? keyId) =>
        keys.Any(key => string.IsNullOrEmpty(keyId) || string.IsNullOrEmpty(key.KeyId) || key.KeyId == keyId);

    private async Task<bool> TryWaitAsync(Task ask, CancellationToken cancellation)
    {
        if (ask.IsCompleted)
        {
            return true;
        }

        try
        {
            if (Interlocked.Increment(ref _waiting) > MostWaiting)
            {
                return false;
            }

            await ask.WaitAsync(Patience, _time, cancellation);
            return true;
        }
        catch (Exception over) when (over is TimeoutException or OperationCanceledException)
        {
            // The provider takes too long, or the caller has gone.
            return false;
        }
        finally
        {
            Interlocked.Decrement(ref _waiting);
        }
    }

    private TimeSpan TimeLeft(Answer answer) => _interval + Grace - _time.GetElapsedTime(answer.AskedAt);

    private async Task ReadAsync(long now)
    {
        try
        {
            if (_address is null || _time.GetElapsedTime(_address.ReadAt) >= AddressLife)
            {
                (string address, string? otherName) = await OpenIdDiscovery.FindKeySetAsync(_issuer, _stop.Token);
                _address = new KeySetAddress(address, now);
                WarnOf(otherName);
            }

            string text = await OpenIdDiscovery.ReadAsync(_issuer, _address.Uri, _stop.Token);

            // Remembered tokens count as long as the keys are the same object.
            Take(new Answer(text, _last is { } last && last.Text == text ? last.Keys : Jwks.Parse(text), now));
        }
        catch (Exception failure) when (!_stop.IsCancellationRequested)
        {
            // The key set may have moved.
            _address = null;
            Log(failure);
        }
    }

    /// <summary>The keys still count, because some providers put the configured name into their access tokens.</summary>
    private void WarnOf(string? otherName)
    {
        if (otherName is not null && !_hasWarnedOfName)
        {
            _hasWarnedOfName = true;
            AccessLog.ProviderRenamed(_logger, _issuer.Issuer, SafeText.Quote(otherName));
        }
    }

    private void Take(Answer answer)
    {
        bool hadKeys = _last is not { Keys.Count: 0 };
        _last = answer;
        if (answer.Keys.Count == 0 && hadKeys)
        {
            AccessLog.ProviderEmpty(_logger, _issuer.Issuer);
        }

        if (_failureLoggedAt is not null)
        {
            _failureLoggedAt = null;
            AccessLog.ProviderBack(_logger, _issuer.Issuer);
        }
    }

    private void Log(Exception failure)
    {
        if (_failureLoggedAt is { } last && _time.GetElapsedTime(last) < Quiet)
        {
            return;
        }

        _failureLoggedAt = _time.GetTimestamp();
        if (_last is { } answer && TimeLeft(answer) is var left && left > TimeSpan.Zero)
        {
            AccessLog.ProviderSilent(_logger, _issuer.Issuer, (int)Math.Ceiling(left.TotalMinutes), failure);
        }
        else
        {
            AccessLog.ProviderFails(_logger, _issuer.Issuer, failure);
        }
    }
}
