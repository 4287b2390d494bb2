using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Custodian.Hsm.Pkcs11.Keys;
using Custodian.Server.Files;

namespace Custodian.Node.Hsm;

/// <summary>
/// Remembers over restarts that the HSM refused a PIN. A supervisor that starts the node again and again would otherwise use up the PIN's
/// tries. If logins fail without a reason, the PIN may be right and the HSM away. Then it is tried again after a pause, as <see
/// cref="UnexplainedLogins"/> says.
/// </summary>
/// <remarks>
/// A file in the data folder holds two bytes of a slow, salted digest of the PIN and of the token's name. After logins without a reason, it
/// also has their number and the time of the last one. If the node crashes after the refusal and before the file is there, the next start
/// spends one more try and leaves the file then. The token's last try is never spent.
/// </remarks>
/// <param name="configuration">Which token, and which data folder.</param>
/// <param name="serves">Whether logins without a reason count. Commands run beside a node that serves, and must not keep it from its next
/// start.</param>
internal sealed class RefusedPin(NodeConfiguration configuration, TimeProvider time, ILogger logger, bool serves)
{
    private const string FileName = "refused-pin";
    private const int SaltSize = 16;

    /// <summary>
    /// So few bytes tell the same PIN again, but fit many others. While the HSM is away, the file is about the right PIN. From a whole
    /// digest, whoever copies the file could compute a short PIN.
    /// </summary>
    private const int DigestSize = 2;

    private readonly Lock _turn = new();
    private string _digest = "";
    private int _unexplained;

    /// <summary>The iterations of PBKDF2. A file fits only if it was written with the same number. Default 600,000.</summary>
    internal int Iterations { get; init; } = 600_000;

    /// <summary>Opens the HSM, unless this PIN must not be tried now.</summary>
    /// <exception cref="OperatorException">The HSM refused this PIN before, or the last logins failed without a reason. It was not asked.
    /// </exception>
    /// <exception cref="HsmException">The token does not work, or refuses the PIN now.</exception>
    internal async Task<T> GuardAsync<T>(HsmPin pin, Func<Task<T>> open)
    {
        RequireTry(pin);
        try
        {
            T opened = await open();
            if (serves && configuration.Hsm.Device is Pkcs11Device)
            {
                // The PIN is gone when the HSM refuses it later. Only tokens count wrong PINs.
                DigestOnce(pin);
            }

            Succeeded();
            return opened;
        }
        catch (HsmException failure) when (failure.IsOfRefusedPin || failure.IsOfUnexplainedLogin)
        {
            DigestOnce(pin);
            Failed(failure);
            throw;
        }
    }

    /// <summary>Notes that the token takes the PIN.</summary>
    internal void Succeeded()
    {
        lock (_turn)
        {
            _unexplained = 0;
            try
            {
                Forget(configuration);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                ServerLog.RefusedPinStays(logger, PathOf(configuration), failure);
            }
        }
    }

    /// <summary>Notes a login that the HSM refused, for the PIN or without a reason.</summary>
    internal void Failed(HsmException failure)
    {
        lock (_turn)
        {
            if (failure.IsOfRefusedPin)
            {
                Write(_digest);
            }
            else if (serves)
            {
                _unexplained++;
                Write(string.Create(CultureInfo.InvariantCulture, $"{_digest} {_unexplained} {time.GetUtcNow().ToUnixTimeSeconds()}"));
            }
        }
    }

    /// <summary>Notes that the token takes the PIN.</summary>
    internal static void Forget(NodeConfiguration configuration)
    {
        if (File.Exists(PathOf(configuration)))
        {
            File.Delete(PathOf(configuration));
        }
    }

    private void RequireTry(HsmPin pin)
    {
        if (!File.Exists(PathOf(configuration)))
        {
            return;
        }

        // A file that was cut off or edited fits no PIN. A file may have the whole digest, and then its beginning counts.
        string[] noted = File.ReadAllText(PathOf(configuration)).Split(' ');
        if (
            noted[0].Length <= 2 * SaltSize
            || !noted[0].StartsWith(Digest(configuration.Hsm, pin, noted[0][..(2 * SaltSize)]), StringComparison.Ordinal)
        )
        {
            return;
        }

        if (
            noted is not [_, string count, string last]
            || !int.TryParse(count, CultureInfo.InvariantCulture, out int unexplained)
            || !long.TryParse(last, CultureInfo.InvariantCulture, out long seconds)
        )
        {
            throw new OperatorException(
                $"the HSM's {configuration.Hsm.Device.Name} refused this PIN before, and it is not tried again, since an HSM locks after a few "
                    + "wrong ones; correct the PIN and start again, or, if the token takes it now, run 'custodian doctor', which tries it once",
                ExitCode.PinRefused
            );
        }

        (_digest, _unexplained) = (noted[0][..(2 * (SaltSize + DigestSize))], unexplained);
        TimeSpan passed = time.GetUtcNow() - DateTimeOffset.FromUnixTimeSeconds(seconds);
        TimeSpan left = UnexplainedLogins.PauseAfter(_unexplained) - passed;

        // If the clock was set back, the pause has no end that can be trusted.
        if (passed >= TimeSpan.Zero && left > TimeSpan.Zero)
        {
            throw new OperatorException(
                $"the HSM's {configuration.Hsm.Device.Name} is not asked now. {UnexplainedLogins.Explain(left)} "
                    + "If the HSM is there and the PIN is right, run 'custodian doctor', which tries it once, and start again"
            );
        }
    }

    private void DigestOnce(HsmPin pin)
    {
        if (_digest.Length == 0)
        {
            _digest = Digest(configuration.Hsm, pin, Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(SaltSize)));
        }
    }

    private void Write(string note)
    {
        try
        {
            DurableFile.Replace(PathOf(configuration), note);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            ServerLog.RefusedPinForgotten(logger, configuration.DataFolder, failure);
        }
    }

    /// <summary>The salt, and the start of the digest of the PIN at this token under it.</summary>
    private string Digest(HsmSettings hsm, HsmPin pin, string salt)
    {
        byte[] place = Encoding.UTF8.GetBytes($"{salt} {hsm.Device.Identity}");
        byte[] digest = Rfc2898DeriveBytes.Pbkdf2(pin.Bytes, place, Iterations, HashAlgorithmName.SHA256, SHA256.HashSizeInBytes);
        return salt + Convert.ToHexStringLower(digest.AsSpan(0, DigestSize));
    }

    private static string PathOf(NodeConfiguration configuration) => Path.Combine(configuration.DataFolder, FileName);
}
