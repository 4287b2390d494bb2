using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Custodian.Platform.Connecting;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Custodian.Server.Delivery;

/// <summary>
/// Gives mails to the operator's mail server, many over one connection. No exception of the library leaves this type, because its text may
/// have an address. Not thread-safe.
/// </summary>
/// <param name="server">The sender's name as people know it.</param>
internal sealed class MailSender(MailSettings settings, string server, TimeProvider time) : IDisposable
{
    private const string Section = MailSettings.Section;

    private static readonly TimeSpan GoodbyePatience = TimeSpan.FromSeconds(2);

    private CheckingClient? _client;
    private Stream? _line;

    /// <summary>Connects and logs in, unless that is done. Each connection reads the password and the authorities again.</summary>
    /// <returns>Null if the mail server is ready.</returns>
    internal async Task<DeliveryFailure?> ConnectAsync(CancellationToken stop)
    {
        if (_client is not null)
        {
            return null;
        }

        using var patience = new CancellationTokenSource(settings.Patience, time);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(stop, patience.Token);
        try
        {
            string? password = settings.User is null ? null : settings.ReadPassword();
            _client = new CheckingClient(settings.Authorities?.Read()) { Timeout = Timeout.Infinite, LocalDomain = settings.GreetingName };
            SecureSocketOptions security = settings.StartsPlain ? SecureSocketOptions.StartTls : SecureSocketOptions.SslOnConnect;
            _line = await DirectConnection.OpenAsync(settings.Host, settings.Port, DeviceNetwork.OfProcess, new Traffic(), waiting.Token);
            await _client.ConnectAsync(_line, settings.Host, settings.Port, security, waiting.Token);
            if (password is not null)
            {
                await _client.AuthenticateAsync(settings.User!, password, waiting.Token);
            }

            return null;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            string why =
                failure is OperatorException
                    ? failure.Message
                    : $"the mail server {settings.Name} {WhyNotConnected(failure, patience.IsCancellationRequested)}";
            Dispose();
            return new DeliveryFailure(FailureStage.Before, why);
        }
    }

    /// <returns>Null if the mail server has taken the mail.</returns>
    internal async Task<DeliveryFailure?> SendAsync(OutgoingMail letter, CancellationToken stop)
    {
        if (await ConnectAsync(stop) is { } unconnected)
        {
            return unconnected;
        }

        using var patience = new CancellationTokenSource(settings.Patience, time);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(stop, patience.Token);
        try
        {
            using MimeMessage message = letter.ToMessage(server, settings.From, time.GetUtcNow());
            await _client!.SendAsync(message, waiting.Token);
            return null;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            DeliveryFailure unsent = WhyNotSent(failure);

            // The mail server may end a connection that is idle during a pause.
            if (unsent.Stage != FailureStage.Refused || unsent.Pause > TimeSpan.Zero || !_client!.IsConnected)
            {
                Dispose();
            }

            return unsent with
            {
                Why = $"the mail server {settings.Name} {unsent.Why}",
            };
        }
    }

    /// <summary>Ends the connection in good order, if there is one.</summary>
    internal async Task CloseAsync()
    {
        if (_client is not null)
        {
            using var patience = new CancellationTokenSource(GoodbyePatience, time);
            await _client.DisconnectAsync(quit: true, patience.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Dispose();
        }
    }

    /// <summary>Drops the connection. The next mail makes a new one.</summary>
    public void Dispose()
    {
        _client?.Dispose();
        _line?.Dispose();
        _client = null;
    }

    private string WhyNotConnected(Exception failure, bool isLate)
    {
        const string PortAndSecurity = $"check {Section}:port and {Section}:security";
        const string Login = $"check {Section}:user and {Section}:password_file";
        return _client?.CertificateProblem
            ?? failure switch
            {
                _ when isLate => $"does not answer in time; check {Section}:host, {Section}:port and {Section}:security",
                SocketException socket => $"{DeliveryFailure.Describe(socket)}; check {Section}:host and {Section}:port",
                SslHandshakeException => $"does not speak TLS 1.2 or 1.3 there; {PortAndSecurity}",
                AuthenticationException { InnerException: SmtpCommandException refusal } =>
                    $"refuses the login {new MailRefusal(refusal).Explain(Login)}",
                AuthenticationException => $"refuses the login; {Login}",
                NotSupportedException when _client is { IsSecure: true } => $"offers no login with a password; check {Section}:user",
                NotSupportedException => $"does not offer STARTTLS; {PortAndSecurity}",
                SmtpCommandException refusal =>
                    $"refuses the connection {new MailRefusal(refusal).Explain($"check {Section}:host and {Section}:greeting_name")}",
                _ => $"ends the connection, or does not speak SMTP; {PortAndSecurity}, and then {Section}:greeting_name",
            };
    }

    private static DeliveryFailure WhyNotSent(Exception failure)
    {
        const string SetLogin = $"set {Section}:user and {Section}:password_file";
        return failure switch
        {
            ServiceNotAuthenticatedException => new(
                FailureStage.Before,
                $"asks for a login {new MailRefusal(SmtpStatusCode.AuthenticationRequired, failure.Message).Explain(SetLogin)}"
            ),
            SmtpCommandException { ErrorCode: SmtpErrorCode.SenderNotAccepted } refusal => new(
                FailureStage.Before,
                $"refuses the sender {new MailRefusal(refusal).Explain($"check {Section}:from")}"
            ),
            SmtpCommandException { StatusCode: SmtpStatusCode.ServiceNotAvailable } refusal => new(
                FailureStage.During,
                $"ends the connection {new MailRefusal(refusal).Explain("its own log may say why")}"
            ),
            SmtpCommandException refusal => FailureOf(new MailRefusal(refusal)),
            OperationCanceledException => new(FailureStage.During, $"does not take a mail within {Section}:wait_s"),
            _ => new(FailureStage.During, $"did not take a mail ({failure.GetType().Name}); its own log may say why"),
        };
    }

    private static DeliveryFailure FailureOf(MailRefusal refusal)
    {
        const string Advice = "its own log says why. If it refuses many, check that your account there may send to every address";
        return new(FailureStage.Refused, $"refuses a mail {refusal.Explain(Advice)}")
        {
            Pause = refusal.AsksForPause ? DeliveryPace.Busy : TimeSpan.Zero,
            IsFinal = refusal.IsFinal,
            IsOfBadAddress = refusal.IsOfBadAddress,
        };
    }

    /// <summary>Takes only a certificate without any fault. The library's own check makes exceptions for some providers.</summary>
    private sealed class CheckingClient : SmtpClient
    {
        private readonly X509ChainPolicy? _authorities;

        internal CheckingClient(X509ChainPolicy? authorities)
        {
            _authorities = authorities;
            ServerCertificateValidationCallback = (_, _, chain, errors) =>
                (CertificateProblem = DeliveryFailure.OfCertificate(chain, errors, $"{Section}:host", $"{Section}:ca_file")) is null;
        }

        internal string? CertificateProblem { get; private set; }

        protected override SslClientAuthenticationOptions GetSslClientAuthenticationOptions(
            string host,
            RemoteCertificateValidationCallback remoteCertificateValidationCallback
        ) =>
            new()
            {
                TargetHost = host,
                EnabledSslProtocols = TlsRules.Versions,
                CertificateChainPolicy = _authorities,
                // The library's stream has this callback already, and refuses any other. It calls the one above.
                RemoteCertificateValidationCallback = remoteCertificateValidationCallback,
            };
    }
}
